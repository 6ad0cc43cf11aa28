// Lays out the pictures of lessons, demos, puzzles and stored runs in a browser, and measures what it has drawn.

import { expect, type Page } from '@playwright/test';
import { histories } from '#content/histories.ts';
import { breakPuzzles } from '#content/puzzles/index.ts';
import { asToldOnItsPage } from '#content/scenarios/catalogue/page-scenes.ts';
import { scenarios } from '#content/scenarios/index.ts';
import { questions } from '#lib/demo/matrix-cell.ts';
import { isCrowd } from '#lib/demo/story.ts';
import { wholeStoryOf } from '#lib/demo/text/replay.fixture.ts';
import { firstTrace } from '#lib/demo/trace-of.ts';
import { compile } from '#lib/lock/index.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { rowsFor } from '#lib/node/course/matrix/answers.ts';
import { unlabelledIn } from '#lib/story/story.fixture.ts';
import { test } from '../../support/test.ts';

const phone = { width: 390, height: 844 };
/** A phone's screen without the bars of the browser and of the evening. */
const maxHeight = 620;

const pages = allLessons().map(({ slug, runs }) => ({ address: `/lessons/${slug}`, count: runs.length }));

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
    const faults = [
      ...(parts.length < 4 ? ['has no labels'] : []),
      ...(whole.height > limit ? [`is ${whole.height} px high`] : []),
      ...(whole.left < 0 || whole.right > innerWidth ? ['is wider than the screen'] : []),
      ...parts.flatMap(({ text, box }) =>
        box.left < whole.left - 1 || box.right > whole.right + 1 ? `cuts off “${text}”` : [],
      ),
      ...labels.flatMap(({ text, box, px }, at) => [
        ...(px < 12 ? [`has “${text}” in ${px} px`] : []),
        ...labels.slice(0, at).flatMap((other) => (overlap(box, other.box) ? `has “${text}” on “${other.text}”` : [])),
      ]),
    ];
    return faults.map((fault) => `${story.closest<HTMLElement>('[data-demo]')?.dataset.demo ?? ''} ${fault}`);
  });
}

// The server draws the stories, so one page can show the others in turn, without scripts.
test.beforeEach(async ({ page }) => {
  await page.setViewportSize(phone);
  await page.route('**/*.js', (route) => route.abort());
  await page.goto(pages[0].address);
  await page.evaluate(() => Promise.all([...document.fonts].map((font) => font.load().catch(() => null))));
});

/** The server leaves a long run to the browser. */
async function expectWholeWithScript(page: Page, address: string): Promise<void> {
  const other = await page.context().newPage();
  await other.setViewportSize(phone);
  await other.goto(address);
  const story = other.locator('[data-story]');
  await expect(story).toBeVisible();
  expect.soft(await story.evaluateAll(faultsOf, maxHeight), address).toEqual([]);
  await other.close();
}

async function expectWhole(page: Page, address: string, selector: string, count: number): Promise<void> {
  const html = await (await page.request.get(address)).text();
  if (html.includes('Computing the run')) return expectWholeWithScript(page, address);
  const isWide = await page.evaluate((html) => {
    document
      .querySelector('main')
      .replaceWith(new DOMParser().parseFromString(html, 'text/html').querySelector('main'));
    for (const fold of document.querySelectorAll('details')) fold.open = true;
    return document.documentElement.scrollWidth > innerWidth;
  }, html);
  const stories = page.locator(selector);
  expect.soft(await stories.count(), address).toBe(count);
  expect.soft(await stories.evaluateAll(faultsOf, maxHeight), address).toEqual([]);
  expect.soft(isWide, `${address} scrolls sideways`).toBe(false);
}

test('at 390 px every demo is whole on one screen, no labels overlap, and nothing scrolls sideways', async ({
  page,
}) => {
  for (const { address, count } of pages) await expectWhole(page, address, '[data-demo-story]', count);
});

for (const width of [390, 1280]) {
  test(`at ${width} px every prepared run has a label for each mark, none overlaps, and each broken run has red`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 844 });
    for (const demo of scenarios) {
      await expectWhole(page, `/demos/${demo.id}`, '[data-story]', 1);
      const system = compile(asToldOnItsPage(demo));
      const trace = firstTrace(system);
      const story = wholeStoryOf(system, trace);
      // A crowd's lanes count their arrows instead.
      if (!isCrowd(demo)) expect.soft(unlabelledIn(story), demo.id).toEqual([]);
      const drawn = await page.locator('[data-story] [data-label]:visible').allTextContents();
      expect.soft(drawn.sort(), demo.id).toEqual(story.labels.map(({ text }) => text).sort());
      // Two believers do no harm if the store refuses one of them.
      const isBroken = trace.broken.some((property) => property !== 'one-believer') || story.ending.isBroken;
      const red = await page.locator(':is([data-store=harmed], [data-overlap]):visible').count();
      if (isBroken) expect.soft(red, demo.id).toBeGreaterThan(0);
      else await expect.soft(page.locator('[data-store=harmed]'), demo.id).toHaveCount(0);
    }
  });
}

test('so is the picture with which each puzzle opens', async ({ page }) => {
  for (const { id } of breakPuzzles) await expectWhole(page, `/demos/break/${id}`, '[data-story]', 1);
});

test('so is the picture of a history', async ({ page }) => {
  for (const { id } of histories.slice(0, 8))
    await expectWhole(page, `/quiz/history?q=${id}&seed=2`, '[data-story]', 1);
});

// lib/demo/text/replay-layout.test.ts lays out every broken run of the matrix and of the puzzles, at every step.
test('so is a broken run of each lock in the matrix, for each property', async ({ page }) => {
  test.slow();
  for (const [at, { off, on }] of questions.flatMap(({ id }) => rowsFor(id)).entries()) {
    const broken = [...off, ...on].filter(({ kind }) => kind === 'broken');
    if (broken.length > 0) await expectWhole(page, broken[at % broken.length].href, '[data-story]', 1);
  }
});
