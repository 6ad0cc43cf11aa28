// `npm run bench -- --page`: how responsive a demo's page is while it works, in a real Chromium with the production
// build. It measures how long the next frame takes after a knob is turned, and whether the main thread is ever busy for
// long while the worker searches. All figures come from the browser's own records (Event Timing, Long Tasks). There are
// no limits.

import { chromium, type Page } from '@playwright/test';
import { moment, openFolds, ready } from '../support/demo-page.ts';
import { findProgram } from '../support/programs.ts';
import { flags } from '../support/settings.ts';
import { buildSite, withServer } from './measure/server.ts';

const demos = ['pause-no-fence', 'pause-fence-seal', 'seat-14a'];
/** Some 250,000 states: the search takes so long that a reader would go on working meanwhile. */
const longSearch = '/demos/playground?lock=redis&clients=3&fence=writes&faults=pause:1&property=no-stale-write';

type Spread = { readonly median: number; readonly worst: number; readonly count: number };

/**
 * Collects every main-thread task of 50 ms or more, and every event with its next frame. It starts before the page's
 * own script runs.
 */
async function watched(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const seen = { tasks: [] as number[], events: [] as number[] };
    Object.assign(globalThis, { seen });
    new PerformanceObserver((list) => {
      for (const { duration } of list.getEntries()) seen.tasks.push(duration);
    }).observe({ type: 'longtask', buffered: true });
    new PerformanceObserver((list) => {
      for (const { name, duration } of list.getEntries()) if (name === 'keydown') seen.events.push(duration);
    }).observe({ type: 'event', durationThreshold: 16, buffered: true } as PerformanceObserverInit);
  });
}

type Seen = { tasks: number[]; events: number[] };
const takeSeen = (page: Page) =>
  page.evaluate(() => {
    const { seen } = globalThis as unknown as { seen: Seen };
    const taken = { tasks: [...seen.tasks], events: [...seen.events] };
    seen.tasks.length = 0;
    seen.events.length = 0;
    return taken;
  });
/** The browser records an event after the frame that follows it. */
const twoFrames = (page: Page) =>
  page.evaluate(
    () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => resolve(null)))),
  );

function spreadOf(values: readonly number[]): Spread {
  const sorted = [...values].sort((a, b) => a - b);
  return { median: sorted[Math.floor(sorted.length / 2)] ?? 0, worst: sorted.at(-1) ?? 0, count: sorted.length };
}

type PageRow = { readonly what: string; readonly presses: Spread; readonly longTasks: Spread };

async function turningKnobs(page: Page, address: string, id: string): Promise<PageRow> {
  await page.goto(`${address}/demos/${id}`);
  await openFolds(page, 'settings');
  const knob = page.getByRole('region', { name: 'Settings' }).getByRole('slider').first();
  await knob.focus();
  await page.keyboard.press('ArrowRight');
  await twoFrames(page);
  await takeSeen(page);
  for (let press = 0; press < 12; press += 1) {
    await page.keyboard.press(press % 2 === 0 ? 'ArrowRight' : 'ArrowLeft');
    await twoFrames(page);
  }
  const { tasks, events } = await takeSeen(page);
  return { what: `${id}: a knob turned by key`, presses: spreadOf(events), longTasks: spreadOf(tasks) };
}

async function searching(page: Page, address: string): Promise<PageRow> {
  await page.goto(`${address}${longSearch}`);
  await ready(page);
  await page.getByRole('button', { name: 'Find a run that breaks it' }).click();
  const stop = page.getByRole('button', { name: 'Stop searching' });
  await stop.waitFor();
  await moment(page).focus();
  await twoFrames(page);
  await takeSeen(page);
  while ((await stop.count()) > 0) {
    await page.keyboard.press('ArrowLeft');
    await twoFrames(page);
  }
  const { tasks, events } = await takeSeen(page);
  const states = await page
    .getByText(/[\d,]+ states/)
    .last()
    .textContent();
  const found = /[\d,]+ states/.exec(states ?? '')?.[0] ?? 'no verdict';
  return { what: `stepping while a search visits ${found}`, presses: spreadOf(events), longTasks: spreadOf(tasks) };
}

export async function benchOfPages(): Promise<readonly PageRow[]> {
  buildSite();
  return withServer(async ({ address }) => {
    const browser = await chromium.launch({
      executablePath: findProgram('chromium'),
      args: flags,
    });
    try {
      const page = await browser.newPage({ serviceWorkers: 'block' });
      await watched(page);
      const rows: PageRow[] = [];
      for (const id of demos) rows.push(await turningKnobs(page, address, id));
      rows.push(await searching(page, address));
      return rows;
    } finally {
      await browser.close();
    }
  });
}

/** The browser does not record key presses that it answers within 16 ms, so they are not counted. */
export function pageTable(rows: readonly PageRow[]): string {
  const whole = (ms: number) => `${Math.round(ms)} ms`;
  return rows
    .map(({ what, presses, longTasks }) =>
      [
        what,
        `  key press to next frame: median ${whole(presses.median)}, worst ${whole(presses.worst)} (${presses.count} of 16 ms and more)`,
        `  main-thread tasks of 50 ms and more: ${longTasks.count}${longTasks.count > 0 ? `, the longest ${whole(longTasks.worst)}` : ''}`,
      ].join('\n'),
    )
    .join('\n');
}
