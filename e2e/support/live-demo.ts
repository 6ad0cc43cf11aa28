// The parts of a chapter's live demo.
import type { Locator, Page } from '@playwright/test';

export type LiveParts = {
  readonly demo: Locator;
  readonly heading: Locator;
  readonly sentence: Locator;
  readonly time: Locator;
  button(name: string): Locator;
  toggle(name: string): Locator;
};

export function liveDemoOn(page: Page): LiveParts {
  const demo = page.getByRole('region', { name: 'Live demo' });
  return {
    demo,
    heading: demo.getByRole('status'),
    sentence: demo.locator('[data-said]'),
    time: demo.getByRole('slider', { name: 'Time' }),
    button: (name) => demo.getByRole('button', { name, exact: true }),
    toggle: (name) => demo.getByRole('switch', { name, exact: true }),
  };
}
