// Lays out the demos of every lesson and use case on a phone, and measures what the browser has drawn.
import { expect } from '@playwright/test';
import { allLessons } from '#lib/node/course/lessons.ts';
import { allUseCases } from '#lib/node/course/use-cases.ts';
import { test } from '../../support/test.ts';

const phone = { width: 390, height: 844 };
/** A phone's screen without the bars of the browser and of the evening. */
const maxHeight = 620;

const pages = [
  ...allLessons().map(({ slug, demos }) => ({ address: `/lessons/${slug}`, demos })),
  ...allUseCases().map(({ id, demos }) => ({ address: `/use-cases/${id}`, demos })),
];

/** Runs in the page. */
function faultsOf(stories: Element[], limit: number): string[] {
  const overlap = (a: DOMRect, b: DOMRect) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 2;
  return stories.flatMap((story) => {
    const whole = story.getBoundingClientRect();
    const walker = document.createTreeWalker(story, NodeFilter.SHOW_TEXT);
    const parts: { text: string; box: DOMRect; px: number }[] = [];
    while (walker.nextNode()) {
      const { textContent, parentElement } = walker.currentNode;
      if (!textContent.trim() || !parentElement.closest('[data-story]')) continue;
      const range = document.createRange();
      range.selectNode(walker.currentNode);
      const px = Number.parseFloat(getComputedStyle(parentElement).fontSize);
      for (const box of range.getClientRects()) parts.push({ text: textContent, box, px });
    }
    const labels = parts.filter(({ px }) => px < 20);
    const mark = story.querySelector('[data-ending]')?.getBoundingClientRect();
    const faults = [
      ...(parts.length < 4 ? ['has no labels'] : []),
      ...(whole.height > limit ? [`is ${whole.height} px high`] : []),
      ...(whole.left < 0 || whole.right > innerWidth ? ['is wider than the screen'] : []),
      ...parts.flatMap(({ text, box }) =>
        box.left < whole.left - 1 || box.right > whole.right + 1 ? `cuts off “${text}”` : [],
      ),
      ...labels.flatMap(({ text, box, px }, at) => [
        ...(px < 12 ? [`has “${text}” in ${px} px`] : []),
        ...(mark && overlap(box, mark) ? [`has “${text}” on its ending`] : []),
        ...labels.slice(0, at).flatMap((other) => (overlap(box, other.box) ? `has “${text}” on “${other.text}”` : [])),
      ]),
    ];
    return faults.map((fault) => `${story.closest<HTMLElement>('[data-demo]').dataset.demo} ${fault}`);
  });
}

// The server draws the stories, so one page can show the others in turn, without scripts.
test('at 390 px every demo is whole on one screen, no labels overlap, and nothing scrolls sideways', async ({
  page,
}) => {
  await page.setViewportSize(phone);
  await page.route('**/*.js', (route) => route.abort());
  await page.goto(pages[0].address);
  await page.evaluate(() => Promise.all([...document.fonts].map((font) => font.load().catch(() => null))));
  for (const { address, demos } of pages) {
    const isWide = await page.evaluate(
      (html) => {
        document
          .querySelector('main')
          .replaceWith(new DOMParser().parseFromString(html, 'text/html').querySelector('main'));
        for (const fold of document.querySelectorAll('details')) fold.open = true;
        return document.documentElement.scrollWidth > innerWidth;
      },
      await (await page.request.get(address)).text(),
    );
    const stories = page.locator('[data-demo-story]');
    expect(await stories.count(), address).toBe(demos.length);
    expect.soft(await stories.evaluateAll(faultsOf, maxHeight), address).toEqual([]);
    expect.soft(isWide, `${address} scrolls sideways`).toBe(false);
  }
});
