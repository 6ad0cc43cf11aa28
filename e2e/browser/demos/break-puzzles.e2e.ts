// “Break it” in a real browser: puzzles are won with their choices, with single moves or with a claim, each fits a
// phone, and a guest without an account keeps their results.

import { expect, type Locator, type Page } from '@playwright/test';
import { breakPuzzleById, breakPuzzles } from '#content/puzzles/index.ts';
import { allPuzzles } from '#content/puzzles/list.ts';
import { moveWords } from '#lib/demo/move-words.ts';
import { worldAt } from '#lib/demo/trace-of.ts';
import { toldTrace } from '#lib/demo/wording.ts';
import { compile, replay } from '#lib/lock/index.ts';
import { choicesAfter } from '#lib/puzzles/choices.ts';
import { verdictOn } from '#lib/puzzles/judgement.ts';
import { barButton, moment, movesGroup, openFolds } from '../../support/demo-page.ts';
import { byKeyboard } from '../../support/input-methods.ts';
import { choice, choices, listening, tableOf, winningLabels } from '../../support/puzzle-page.ts';
import { collectErrors } from '../../support/scripts.ts';
import { beginEveningWith } from '../../support/site/shown-evening.ts';
import { test } from '../../support/test.ts';

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const report = (page: Page): Locator => page.locator('[data-report]');
const nextPuzzle = (page: Page): Locator => page.getByRole('link', { name: 'Next puzzle' });
const saved = (page: Page): Promise<unknown> => page.waitForResponse('**/api/reviews');

async function open(page: Page, id: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`/demos/break/${id}`);
  await listening(page);
}

async function choose(page: Page, ...labels: readonly string[]): Promise<void> {
  // The first test reaches the choices with the Tab key.
  for (const label of labels) await choice(page, label).press('Enter');
}

const pausedHolder = ['A takes the lock', 'A reads the total', 'Freeze A', 'Let the rest play out'];

test('a guest solves the first puzzle by keyboard, and the list and the lesson show it', async ({ page }) => {
  const errors = collectErrors(page);
  await page.goto('/demos/puzzles');
  await byKeyboard(page, page.getByRole('link', { name: 'Start: The unlocked seat' }));
  await listening(page);
  for (const label of ['A reads the seat', 'B reads the seat', 'A sells the seat']) {
    await byKeyboard(page, choice(page, label));
  }
  await expect(report(page)).toContainText('A sells the seat.');
  const kept = saved(page);
  await byKeyboard(page, choice(page, 'B sells the seat'));
  await expect(report(page)).toContainText('Solved');
  await expect(choices(page)).toBeFocused();
  await kept;
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('The paused holder');
  await page.getByRole('link', { name: 'Leave' }).click();
  await expect(page.getByText(`1 of ${allPuzzles.length} solved`)).toBeVisible();
  await expect(page.getByRole('link', { name: /The unlocked seat/ })).toContainText('Solved');
  await expect(page.getByRole('link', { name: 'Next: The paused holder' })).toBeVisible();
  await page.goto('/lessons/seat-14a');
  await page.getByRole('heading', { name: 'Puzzles' }).click();
  await expect(page.getByRole('link', { name: /The unlocked seat/ })).toContainText('Solved');
  expect(errors).toEqual([]);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  async function expectOneScreen(page: Page, where: string): Promise<void> {
    const overflow = await page.evaluate(() => [document.documentElement.scrollWidth - innerWidth, scrollY]);
    expect.soft(overflow, where).toEqual([0, 0]);
    await expect.soft(choices(page), where).toBeInViewport({ ratio: 1 });
  }

  test('every puzzle fits the screen at every turn of its solution, with a hint, and at its end', async ({ page }) => {
    test.setTimeout(300_000);
    for (const puzzle of breakPuzzles) {
      await open(page, puzzle.id);
      await button(page, 'Hint').tap();
      await expectOneScreen(page, `${puzzle.id} with a hint`);
      await button(page, 'Next hint').tap();
      const system = compile(puzzle.scenario);
      // The first button never wins, so without labels the run ends with nothing broken.
      const win = winningLabels(puzzle);
      let offered = choicesAfter(system, replay(system, []));
      for (let turn = 0; offered.length > 0; turn += 1) {
        await expect(choices(page).locator('[data-option]')).toHaveText(offered.map(({ label }) => label));
        await expectOneScreen(page, `${puzzle.id} at turn ${turn}`);
        const { label, trace } = offered.find((one) => one.label === win?.[turn]) ?? offered[0]!;
        await choose(page, label);
        offered = choicesAfter(system, trace);
      }
      await expect(report(page)).toContainText(win ? 'Solved' : 'Nothing broke');
      await expectOneScreen(page, `${puzzle.id} at its end`);
    }
  });

  test('on a low phone, the choices never cover the picture', async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    for (const puzzle of breakPuzzles.filter(({ id }) => ['paused-holder', 'failover', 'clock-jump'].includes(id))) {
      await open(page, puzzle.id);
      for (const label of winningLabels(puzzle)!) {
        await choose(page, label);
        await expect(choices(page), label).toBeInViewport({ ratio: 0.99 });
        await expect(page.locator('[data-story]'), label).toBeInViewport({ ratio: 0.99 });
        const picture = await page.locator('[data-story]').boundingBox();
        const below = await choices(page).boundingBox();
        expect(below.y, `${puzzle.id}: ${label}`).toBeGreaterThan(picture.y + picture.height);
      }
    }
  });

  test('as a step of an evening, it fits the screen and leads to the next step once it is solved', async ({ page }) => {
    const id = 'paused-holder';
    const name = 'The paused holder';
    await beginEveningWith(page, { kind: 'level', id, title: name, name, href: `/demos/break/${id}`, passages: [] });
    await open(page, id);
    await expect(page.getByRole('region', { name: 'Tonight' })).toContainText(name);
    await expectOneScreen(page, 'at the start');
    for (const label of pausedHolder) await choice(page, label).tap();
    await expect(choices(page).getByRole('button', { name: 'Next: Learn 2 cards' })).toBeInViewport({ ratio: 1 });
    await expect(nextPuzzle(page)).toBeHidden();
    await expectOneScreen(page, 'solved');
  });
});

test('a run that breaks nothing says so, and a lock that holds is solved with that claim', async ({ page }) => {
  const verdict = verdictOn(breakPuzzleById('locked-seat')!);
  await open(page, 'locked-seat');
  await choose(page, 'A takes the lock', 'B tries the lock', 'Let the rest play out');
  await expect(report(page)).toContainText('Nothing broke.');
  await choose(page, 'It holds');
  await expect(report(page)).toContainText('Solved: it holds.', { timeout: 30_000 });
  await expect(nextPuzzle(page)).toBeVisible();
  await expect(page.getByText(/^No failure found /)).toContainText(`${verdict.states.toLocaleString('en-US')} states`);
});

test('a wrong claim reveals that a break exists, and not which', async ({ page }) => {
  await open(page, 'paused-holder');
  await choose(page, 'Freeze B', 'A takes the lock', 'Let the rest play out', 'It holds');
  await expect(report(page)).toContainText('It does not hold: you can break it with the faults allowed. Keep looking.');
  await expect(nextPuzzle(page)).toHaveCount(0);
  await choose(page, 'Start over');
  await expect(report(page)).toContainText('This run goes well.');
  await expect(choices(page)).toBeFocused();
});

test('single moves win at par', async ({ page }) => {
  const puzzle = breakPuzzleById('failover')!;
  const verdict = verdictOn(puzzle);
  if (verdict.kind !== 'violated') throw new Error('this puzzle can be broken');
  await open(page, puzzle.id);
  await openFolds(page, 'moves');
  await button(page, 'Show par').press('Enter');
  await expect(page.getByText(`Par is ${verdict.script.length} moves`)).toBeVisible();
  const system = compile(puzzle.scenario);
  const trace = toldTrace(system, replay(system, verdict.script));
  for (const [index, { move, at }] of trace.steps.entries()) {
    const named = movesGroup(page).getByRole('button', {
      name: moveWords(system, worldAt({ trace, cursor: index }), move),
    });
    await named.filter({ hasText: ` ${at.$at} s` }).press('Enter');
    await expect(moment(page)).toHaveValue(String(index + 1));
  }
  await expect(page.getByText(`Broken in ${verdict.script.length} moves. That is par`)).toBeVisible();
  await expect(report(page)).toContainText(verdict.words);
  await expect(choices(page)).toBeFocused();
  await expect(page).toHaveURL(new RegExp(`&at=${verdict.script.length}$`));
});

test('a reload keeps the run; a link opens it elsewhere, and counts only after its reader makes a move', async ({
  page,
  browser,
}) => {
  await open(page, 'paused-holder');
  await choose(page, ...pausedHolder);
  await expect(page).toHaveURL(/\?moves=[\w.~]+&sum=\w+&at=29$/);
  const address = page.url();
  await openFolds(page, 'log');
  await expect(page.getByRole('table')).toBeVisible();
  const table = await tableOf(page);
  await page.reload();
  await expect(report(page)).toContainText('Broken.');
  await openFolds(page, 'log');
  await expect.poll(() => tableOf(page)).toEqual(table);

  const other = await (await browser.newContext()).newPage();
  const sent: string[] = [];
  other.on('request', (request) => request.method() === 'POST' && sent.push(request.url()));
  await other.goto(address);
  await expect(report(other)).toContainText('These moves came from a link, so they do not count as your win.');
  await openFolds(other, 'moves', 'log');
  await expect(moment(other)).toHaveValue('29');
  await expect.poll(() => tableOf(other)).toEqual(table);
  expect(other.url()).toBe(address);
  // Stepping back and forth is not a move.
  await button(other, 'Back').press('Enter');
  await button(other, 'Next').press('Enter');
  await expect(report(other)).toContainText('These moves came from a link');
  expect(sent).toEqual([]);
  await moment(other).press('Shift+ArrowLeft');
  await expect(moment(other)).toHaveValue('28');
  const mine = saved(other);
  await movesGroup(other)
    .getByRole('button', { name: /comes next/ })
    .press('Enter');
  await expect(report(other)).toContainText('Solved');
  await mine;
  await other.goto('/demos/puzzles');
  await expect(other.getByText(`1 of ${allPuzzles.length} solved`)).toBeVisible();
  await other.context().close();
});

test('a released link opens its run', async ({ page }) => {
  await page.goto('/demos/break/paused-holder?moves=8n.1.20n&sum=12txc1e1&at=29');
  await expect(report(page)).toContainText('Broken.');
});

test('a broken puzzle is over: hints and moves are gone, and a replay keeps the win', async ({ page }) => {
  await open(page, 'paused-holder');
  await choose(page, ...pausedHolder);
  await openFolds(page, 'moves');
  await expect(page.getByText('Broken in 29 moves.')).toBeVisible();
  for (const name of ['Hint', 'It holds']) await expect(button(page, name)).toBeHidden();
  await expect(movesGroup(page)).toHaveCount(0);
  await expect(moment(page)).toHaveAttribute('max', '29');
  await barButton(page, 'Replay').click();
  await expect(moment(page)).toHaveValue('0');
  await expect(nextPuzzle(page)).toBeVisible();
  await choose(page, 'Start over');
  await expect(button(page, 'Hint')).toBeVisible();
});

test('a digit makes a choice, and “comes next” marks the move that would follow by itself', async ({ page }) => {
  await open(page, 'paused-holder');
  await page.keyboard.press('3');
  await expect(report(page)).toContainText('A is frozen');
  await openFolds(page, 'moves');
  await movesGroup(page)
    .getByRole('button', { name: /^Let B run.*comes next/ })
    .press('Enter');
  await expect(page.getByRole('note')).toHaveText(/^B /);
});

test('three hints lead from a nudge to the next choice, say when to undo, and keep the focus', async ({ page }) => {
  await open(page, 'paused-holder');
  await button(page, 'Hint').press('Enter');
  await expect(report(page)).toContainText('When would a freeze do the most damage?');
  await page.keyboard.press('Enter');
  await expect(report(page)).toContainText('Freeze A after it reads');
  await page.keyboard.press('Enter');
  await expect(report(page)).toContainText('Choose “A takes the lock”.');
  await expect(button(page, 'Hide hint')).toBeFocused();
  await choose(page, 'Freeze A');
  await expect(report(page)).toContainText('Undo');
  await button(page, 'Undo').press('Enter');
  await expect(report(page)).toContainText('Choose “A takes the lock”.');
  await expect(button(page, 'Undo')).toHaveAttribute('aria-disabled', 'true');
  await expect(button(page, 'Undo')).toBeFocused();
});
