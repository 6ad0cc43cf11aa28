// The parts of a live demo.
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

/** Texts that overlap each other, or reach beyond the evening's bars or the screen. The closing hint may. */
export const misplacedIn = (demo: Locator): Promise<string[]> =>
  demo.evaluate((section) => {
    const bottom = document.querySelector('[data-bottom-bar]')!.getBoundingClientRect().top;
    const parts = '[data-label], section p > span:last-child, button:not([data-hint] *), [data-said]';
    const boxes = [...section.querySelectorAll(parts)].map((one) => ({
      text: one.textContent,
      isButton: one.matches('button'),
      ...one.getBoundingClientRect().toJSON(),
    }));
    const meet = (a: DOMRect, b: DOMRect): boolean =>
      a.left + 1 < b.right && b.left + 1 < a.right && a.top + 1 < b.bottom && b.top + 1 < a.bottom;
    const texts = boxes.filter(({ isButton }) => !isButton);
    return [
      ...boxes.filter((box) => box.top < 50 || box.bottom > bottom || box.right > innerWidth),
      ...texts.filter((box) => texts.some((other) => other !== box && meet(box, other))),
    ].map(({ text }) => text);
  });
