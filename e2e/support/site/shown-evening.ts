// Shows a browser an evening that the test has made up, without a plan on the server.
import type { Page } from '@playwright/test';
import { tonightKey } from '#lib/browser/storage/evening-script.ts';
import type { ShownEvening, ShownStep } from '#lib/plan/shown.ts';

type FirstStep = Pick<ShownStep, 'kind' | 'id' | 'title' | 'name' | 'href' | 'passages'>;

/** The evening has this step, and two cards after it, under the title `next`. */
export async function beginEveningWith(page: Page, first: FirstStep, next = 'Learn 2 cards'): Promise<void> {
  const common = { about: '', until: null, minutes: 5, state: 'open', done: 0 } as const;
  const steps: readonly ShownStep[] = [
    { ...common, ...first },
    { ...common, kind: 'cards', id: '', title: next, name: 'Cards', href: '/review' },
  ];
  const evening: ShownEvening = { date: '2026-12-18', ends: Date.now() + 3_600_000, steps };
  // After an empty reply, the browser keeps its own state.
  await page.route('**/api/tonight', (route) => route.fulfill({ body: '' }));
  await page.goto('/icon.svg');
  await page.evaluate(([key, value]) => localStorage.setItem(key, value), [
    tonightKey,
    JSON.stringify({ evening }),
  ] as const);
}
