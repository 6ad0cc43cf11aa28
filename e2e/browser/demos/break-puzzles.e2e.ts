// “Break it” in a real browser: puzzles are won by keyboard alone, with moves or with a claim, and a guest without an
// account keeps their results.
import { expect, type Page } from '@playwright/test';
import { breakPuzzles } from '#content/puzzles/index.ts';
import { apply, compile, type Move, moves, replay, start } from '#lib/lock/index.ts';
import { verdictOn } from '#lib/puzzles/judgement.ts';
import { moveWords } from '#lib/timeline/words.ts';
import { moment, movesGroup } from '../../support/demo-page.ts';
import { listening, tableOf } from '../../support/puzzle-page.ts';
import { collectErrors } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';

/** The moves that Tab reaches: each at its earliest instant, and also at its latest if that is another one. */
function stopsOf(
  offered: readonly Move[],
): readonly { readonly move: Move; readonly at: number; readonly text: string }[] {
  const inOrder = [...offered.filter(({ kind }) => kind === 'take'), ...offered.filter(({ kind }) => kind === 'fault')];
  return inOrder.flatMap((move) => {
    const [soon, late] = move.window.map(({ $at }) => $at) as [number, number];
    const first = { move, at: soon, text: moveWords(move) };
    return soon === late ? [first] : [first, { move, at: late, text: `or ${late} ms` }];
  });
}

/** Presses Tab until the element with this text has the focus. */
async function tabTo(page: Page, name: string): Promise<void> {
  for (let presses = 0; presses < 80; presses += 1) {
    if ((await page.evaluate(() => document.activeElement?.textContent?.trim())) === name) return;
    await page.keyboard.press('Tab');
  }
  throw new Error(`Tab does not lead to “${name}”`);
}

test('a puzzle opens with the moves that Node computes', async ({ page }) => {
  const errors = collectErrors(page);
  for (const { id, scenario } of breakPuzzles.slice(0, 3)) {
    await page.goto(`/demos/break/${id}`);
    const system = compile(scenario);
    await expect(movesGroup(page).getByRole('button'), id).toHaveCount(stopsOf(moves(system, start(system))).length);
  }
  expect(errors).toEqual([]);
});

test('a puzzle whose lock holds is won by keyboard with that claim', async ({ page }) => {
  const puzzle = breakPuzzles.find(({ id }) => id === 'locked-seat');
  const verdict = puzzle && verdictOn(puzzle);
  if (verdict?.kind !== 'holds') throw new Error('the lock of this puzzle holds');
  await page.goto(`/demos/break/${puzzle?.id}`);
  await listening(page);
  await page.getByRole('button', { name: 'Reset' }).focus();
  await tabTo(page, 'It holds');
  await page.keyboard.press('Enter');
  await expect(page.getByText(/^No failure found .*\([\d,]+ states?, /)).toContainText(
    `${verdict.states.toLocaleString('en-US')} states`,
    { timeout: 30_000 },
  );
  await expect(page.getByRole('link', { name: /^Next: |^All puzzles/ })).toBeVisible();
});

/** content/puzzles tests without a browser that all puzzles can be won. */
const played = ['failover', 'paused-holder'];

for (const puzzle of breakPuzzles.filter(({ id }) => played.includes(id))) {
  test(`${puzzle.id} is won by keyboard at par`, async ({ page }) => {
    const verdict = verdictOn(puzzle);
    if (verdict.kind !== 'violated') throw new Error('this puzzle can be broken');
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`/demos/break/${puzzle.id}`);
    await listening(page);
    const system = compile(puzzle.scenario);
    const way = replay(system, verdict.script);
    let world = start(system);
    await movesGroup(page).focus();
    for (const [index, { move, at }] of way.steps.entries()) {
      const stops = stopsOf(moves(system, world));
      const place = stops.findIndex((stop) => stop.move.label === move.label && stop.at === at.$at);
      expect(place, `${move.label} at ${at.$at} ms is on offer`).toBeGreaterThanOrEqual(0);
      // The list may change a moment after the picture, and the focus would be lost with an old button.
      const buttons = movesGroup(page).getByRole('button');
      await expect(buttons).toContainText(stops.map(({ text }) => text));
      await expect(buttons.nth(place)).toContainText(`${at.$at} ms`);
      for (let press = 0; press <= place; press += 1) await page.keyboard.press('Tab');
      await expect(buttons.nth(place)).toBeFocused();
      await page.keyboard.press('Enter');
      world = apply(system, world, move, at).world;
      await expect(moment(page)).toHaveValue(String(index + 1));
    }
    await expect(page.getByText(`Broken in ${verdict.script.length} moves. That is par`)).toBeVisible();
    await expect(page.getByRole('status').filter({ hasText: verdict.words })).toBeVisible();
    await expect(page.getByRole('link', { name: /^Next: |^All puzzles/ })).toBeVisible();
    // The moves are gone, and the focus has moved to what replaced them.
    await expect(page.getByRole('region', { name: 'How it ended' })).toBeFocused();
    await expect(page).toHaveURL(new RegExp(`&at=${verdict.script.length}$`));
  });
}

/** Breaks the paused holder: go on to the answer of A's read, pause A, then run to the end. */
async function breakPausedHolder(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/demos/break/paused-holder');
  await listening(page);
  for (let moved = 0; moved < 8; moved += 1) await page.getByRole('button', { name: 'Step' }).press('Enter');
  await movesGroup(page)
    .getByRole('button', { name: /^Pause A for 60 ms/ })
    .first()
    .press('Enter');
  await page.getByRole('button', { name: 'Run', exact: true }).press('Enter');
  await expect(page.getByText('Broken in 29 moves. That is par')).toBeVisible();
}

test('a reload keeps the run and the moment; a link opens both elsewhere, and counts only after its reader makes a move', async ({
  page,
  browser,
}) => {
  const kept = page.waitForResponse((response) => response.url().includes('/api/me'));
  await breakPausedHolder(page);
  await kept;
  await expect(page).toHaveURL(/\?moves=[\w.~]+&sum=\w+&at=29$/);
  const address = page.url();
  const table = await tableOf(page);
  await page.reload();
  await expect(moment(page)).toHaveValue('29');
  expect(await tableOf(page)).toEqual(table);

  const other = await (await browser.newContext()).newPage();
  const sent: string[] = [];
  other.on('request', (request) => request.method() === 'POST' && sent.push(request.url()));
  await other.goto(address);
  await expect(other.getByText('This run came from a link, so it does not count as your win.')).toBeVisible();
  await expect(moment(other)).toHaveValue('29');
  expect(await tableOf(other)).toEqual(table);
  expect(other.url()).toBe(address);
  // Stepping back and forth is not a move.
  await other.getByRole('button', { name: 'Back', exact: true }).press('Enter');
  await other.getByRole('button', { name: 'Step' }).press('Enter');
  await expect(other.getByText('This run came from a link')).toBeVisible();
  expect(sent).toEqual([]);
  await other.getByRole('button', { name: 'Back', exact: true }).press('Enter');
  await expect(moment(other)).toHaveValue('28');
  const mine = other.waitForResponse((response) => response.url().includes('/api/me'));
  await movesGroup(other)
    .getByRole('button', { name: /comes next/ })
    .press('Enter');
  await expect(other.getByText('Broken in 29 moves. That is par')).toBeVisible();
  await expect(other.getByText('This run came from a link')).toHaveCount(0);
  await mine;
  await other.goto('/progress');
  await expect(other.getByText(`1 of ${breakPuzzles.length} broken, or shown to hold`)).toBeVisible();
  await other.context().close();
});

test('a broken puzzle is over: hints and moves are gone, and the run does not continue past the break', async ({
  page,
}) => {
  await breakPausedHolder(page);
  await expect(page.getByRole('region', { name: 'Hints' })).toBeHidden();
  await expect(page.getByRole('button', { name: 'It holds' })).toBeHidden();
  await expect(movesGroup(page)).toHaveCount(0);
  await page.getByRole('button', { name: 'Step' }).press('Enter');
  await page.keyboard.press('End');
  await expect(moment(page)).toHaveValue('29');
  await expect(moment(page)).toHaveAttribute('max', '29');
  await page.getByRole('button', { name: 'Watch it again' }).press('Enter');
  await expect(page.getByText('Broken in 29 moves.')).toBeVisible();
  await page.getByRole('button', { name: 'Start over' }).press('Enter');
  await expect(moment(page)).toHaveValue('0');
  await expect(page.getByRole('region', { name: 'Your move' })).toBeFocused();
  await expect(page.getByRole('region', { name: 'Hints' })).toBeVisible();
});

test('“comes next” marks the move that Step makes, also after the learner’s own move', async ({ page }) => {
  await page.goto('/demos/break/paused-holder');
  await listening(page);
  await movesGroup(page)
    .getByRole('button', { name: /^Pause A for 60 ms/ })
    .first()
    .press('Enter');
  await expect(page.getByText('comes next', { exact: true })).toHaveCount(1);
  const next = movesGroup(page).getByRole('button', { name: /comes next/ });
  await expect(next).toHaveText(/^Let B run/);
  await page.getByRole('button', { name: 'Step' }).press('Enter');
  await expect(page.getByRole('note')).toHaveText(/^B /);
});

test('asking for hints never loses the focus', async ({ page }) => {
  await page.goto('/demos/break/paused-holder');
  await listening(page);
  await page.getByRole('button', { name: 'Show par' }).press('Enter');
  await expect(page.getByText('Par is 29 moves')).toBeFocused();
  await page.getByRole('button', { name: 'Give me a hint' }).press('Enter');
  await page.getByRole('button', { name: 'Another hint' }).press('Enter');
  const exact = page.getByRole('button', { name: 'Show the exact next move' });
  await exact.press('Enter');
  await expect(exact).toBeFocused();
  await expect(page.getByText(/^Next: /)).toBeVisible();
  await expect(exact).toBeFocused();
  await movesGroup(page)
    .getByRole('button', { name: /^Pause A for 60 ms/ })
    .first()
    .press('Enter');
  await exact.press('Enter');
  await page.getByRole('button', { name: 'Go back there' }).press('Enter');
  await expect(exact).toBeFocused();
  const undo = page.getByRole('button', { name: 'Undo' });
  await undo.press('Enter');
  await expect(undo).toHaveAttribute('aria-disabled', 'true');
  await expect(undo).toBeFocused();
});

test('on a phone a newcomer sees the goal, the picture and a move at once, and keeps picture and player in sight', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/demos/break/paused-holder');
  await expect(page.getByText('Your goal:')).toBeInViewport();
  // Time scrolls sideways, so check all lanes from the first to the last instead.
  const lanes = page.locator('[data-names] > span');
  const seesPicture = async () => {
    for (const name of ['redis', 'store']) await expect(lanes.filter({ hasText: name })).toBeInViewport({ ratio: 0.9 });
  };
  await seesPicture();
  const first = movesGroup(page).getByRole('button').first();
  const onTop = () =>
    first.evaluate((button) => {
      const { left, top, width, height } = button.getBoundingClientRect();
      return button.contains(document.elementFromPoint(left + width / 2, top + height / 2));
    });
  expect(await onTop()).toBe(true);
  await expect(page.getByRole('button', { name: 'Step' })).toBeInViewport();
  await movesGroup(page).getByRole('button').last().scrollIntoViewIfNeeded();
  // A wheel would scroll whatever the test before has left the mouse over.
  await page.evaluate(() => scrollBy(0, 250));
  await expect(page.getByText('Your goal:')).not.toBeInViewport();
  await seesPicture();
  await expect(movesGroup(page).getByRole('button').last()).toBeInViewport();
  await expect(page.getByRole('button', { name: 'Step' })).toBeInViewport();
});

test('a wrong claim reveals that a break exists, and not which', async ({ page }) => {
  await page.goto('/demos/break/paused-holder');
  await listening(page);
  await page.getByRole('button', { name: 'It holds' }).press('Enter');
  await expect(page.getByText(/you can break it with the faults allowed/)).toBeVisible();
  await expect(page.getByRole('region', { name: 'Claim that it holds' })).not.toContainText(/Pause [AB]|in \d+ moves/);
  await expect(page.getByRole('link', { name: /^Next: / })).toHaveCount(0);
});

test('three hints lead from a nudge to the exact next move, and back to the way for a learner who has left it', async ({
  page,
}) => {
  await page.goto('/demos/break/paused-holder');
  await listening(page);
  await page.getByRole('button', { name: 'Give me a hint' }).click();
  await page.getByRole('button', { name: 'Another hint' }).click();
  await page.getByRole('button', { name: 'Show the exact next move' }).click();
  await expect(page.getByText('Next: Let A run: acquire.')).toBeVisible();
  await movesGroup(page)
    .getByRole('button', { name: /^Pause A for 60 ms/ })
    .first()
    .click();
  await page.getByRole('button', { name: 'Show the exact next move' }).click();
  await page.getByRole('button', { name: 'Go back there' }).click();
  await expect(moment(page)).toHaveValue('0');
});

test('a guest’s win is kept: the index, the puzzle and its lesson show it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/demos/break/careful-holder');
  await listening(page);
  const step = page.getByRole('button', { name: 'Step' });
  for (let moved = 0; moved < 11; moved += 1) await step.press('Enter');
  await movesGroup(page)
    .getByRole('button', { name: /^Pause A for 60 ms/ })
    .first()
    .press('Enter');
  const kept = page.waitForResponse((response) => response.url().includes('/api/me'));
  await page.getByRole('button', { name: 'Run', exact: true }).press('Enter');
  await expect(page.getByText(/^Broken in 28 moves\. That is par/)).toBeVisible();
  await kept;
  await page.goto('/demos/break');
  await expect(page.getByText(`1 of ${breakPuzzles.length} won`)).toBeVisible();
  await expect(page.getByRole('link', { name: /The careful holder/ })).toContainText('Won at par, 28');
  await page.goto('/lessons/leases');
  await expect(page.getByRole('link', { name: /Break it: The careful holder/ })).toContainText('Won');
});
