// A press in a live demo restyles only what it changes. Chromium keeps one list of what to restyle for all rules like
// `a:has(b) c`, so a single such rule whose `a` surrounds the demo makes every press restyle all of `a`.
import { expect, type Locator, type Page } from '@playwright/test';
import { demoOfChapter } from '#content/live/index.ts';
import { lessonBar } from '../../support/lesson-page.ts';
import { liveDemoOn } from '../../support/live-demo.ts';
import { hydrated } from '../../support/scripts.ts';
import { beginEveningWith } from '../../support/site/shown-evening.ts';
import { test } from '../../support/test.ts';

const maxRestyled = 100;

type TraceEvent = { readonly name: string; readonly args: { readonly elementCount?: number } };

/** Chromium restyles before it draws a frame, so that work is done when the frame after it begins. */
const drawn = (page: Page): Promise<unknown> =>
  page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));

/**
 * How many elements Chromium restyles from the press until `answered` has passed and its result is drawn. The trace
 * leaves out those that are restyled during layout, as the contents of a changed size container are.
 */
async function restyledBy(control: Locator, answered: () => Promise<void>): Promise<number> {
  const page = control.page();
  const browser = page.context().browser()!;
  // Scrolling and the arrival of the mouse are no part of the press.
  await control.hover();
  await drawn(page);
  await browser.startTracing(page, { categories: ['devtools.timeline'] });
  let trace: Buffer;
  try {
    await page.mouse.down();
    await page.mouse.up();
    await answered();
    await drawn(page);
  } finally {
    trace = await browser.stopTracing();
  }
  const events: readonly TraceEvent[] = JSON.parse(trace.toString()).traceEvents;
  const restyles = events.filter(({ name }) => name === 'UpdateLayoutTree');
  return restyles.reduce((sum, { args }) => sum + (args.elementCount ?? 0), 0);
}

const cases = [
  { slug: 'fencing', width: 1280 },
  { slug: 'trade-offs', width: 390 },
  { slug: 'trade-offs', width: 1280, passages: ['five-locks-one-fault'] },
];

for (const { slug, width, passages } of cases) {
  const form = passages ? 'in an evening' : 'as one page';
  test(`${slug}, ${form}: a press in the demo restyles fewer than ${maxRestyled} elements`, async ({ page }) => {
    const href = `/lessons/${slug}`;
    if (passages) await beginEveningWith(page, { kind: 'lesson', id: slug, title: 'Read', name: slug, href, passages });
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`${href}#demo`);
    const { demo, time, button } = liveDemoOn(page);
    await hydrated(time);
    if (passages) await expect(lessonBar(page)).toBeAttached();
    // A font that arrives restyles the whole page.
    await page.evaluate(() => Promise.allSettled([...document.fonts].map((font) => font.load())));

    const fault = demoOfChapter(slug).buttons[0]!.name;
    const counts = new Map([[fault, await restyledBy(button(fault), () => expect(button('Share')).toBeVisible())]]);
    for (const toggle of await demo.getByRole('switch').all()) {
      const checked = !(await toggle.isChecked());
      counts.set(await toggle.innerText(), await restyledBy(toggle, () => expect(toggle).toBeChecked({ checked })));
    }

    expect(counts.size).toBeGreaterThan(1);
    for (const [name, count] of counts) {
      // Zero would mean that the trace has changed its format.
      expect.soft(count, name).toBeGreaterThan(0);
      expect.soft(count, name).toBeLessThan(maxRestyled);
    }
  });
}
