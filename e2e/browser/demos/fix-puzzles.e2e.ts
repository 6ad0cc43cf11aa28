// “Fix it” in a real browser: systems are repaired by keyboard alone, and a guest without an account keeps their
// results.

import { expect, type Page } from '@playwright/test';
import { repairPuzzles } from '#content/puzzles/index.ts';
import { toQuery } from '#lib/demo/demo-url.ts';
import { check, compile, replay } from '#lib/lock/index.ts';
import { repaired as repairedWith } from '#lib/puzzles/repair.ts';
import { bestRepair } from '#lib/puzzles/repair-judgement.ts';
import { caption } from '../../support/demo-page.ts';
import { hydrated } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';

test('every puzzle opens with its own price, and keeps the cheapest repair to itself', async ({ page }) => {
  for (const { id } of repairPuzzles) {
    const html = await (await page.request.get(`/demos/fix/${id}`)).text();
    expect(html, id).toMatch(/Yours.*<td>\d+ s</);
    expect(html, id).not.toContain('Cheapest repair');
  }
});

/** content/puzzles tests without a browser that all can be repaired. */
const repaired = ['fix-paused-holder', 'fix-double-job'];

for (const puzzle of repairPuzzles.filter(({ id }) => repaired.includes(id))) {
  test(`${puzzle.id} is won by keyboard with the cheapest repair`, async ({ page }) => {
    const best = bestRepair(puzzle);
    if (!best) throw new Error('there is a repair');
    await page.goto(`/demos/fix/${puzzle.id}`);
    for (const [at, { name, settings }] of puzzle.knobs.entries()) {
      const wanted = best.picks[at] ?? 0;
      const radios = page.getByRole('group', { name, exact: true }).getByRole('radio');
      const label = settings[wanted]?.label ?? '';
      await radios.nth(puzzle.broken[at] ?? 0).focus();
      for (let from = puzzle.broken[at] ?? 0; from < wanted; from += 1) await page.keyboard.press('ArrowDown');
      for (let from = puzzle.broken[at] ?? 0; from > wanted; from -= 1) await page.keyboard.press('ArrowUp');
      await expect(
        page.getByRole('group', { name, exact: true }).getByRole('radio', { name: label, exact: true }),
      ).toBeChecked();
    }
    await hydrated(page.getByRole('button', { name: 'Test this design' }));
    await page.getByRole('button', { name: 'Test this design' }).press('Enter');
    await expect(page.getByRole('heading', { name: 'Solved' })).toBeFocused({ timeout: 40_000 });
    await expect(page.getByText('That is the cheapest repair.')).toBeVisible();
    await expect(page.getByRole('columnheader', { name: 'Cheapest repair' })).toBeVisible();
    await expect(page.getByRole('region', { name: 'Cost' }).getByRole('cell').last()).toHaveText(
      `${best.cost.deadSeconds} s`,
    );
    await expect(page.getByRole('link', { name: /^(Next puzzle|All puzzles)/ })).toBeVisible();
  });
}

test('a failed repair shows how it breaks', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/demos/fix/fix-paused-holder');
  await hydrated(page.getByRole('button', { name: 'Test this design' }));
  await page.getByRole('button', { name: 'Test this design' }).click();
  await expect(page.getByRole('figure')).toContainText(/frozen 60.s.*€50 is lost.*A overwrote B/s);
  await page.goto((await page.getByRole('link', { name: /^Open it in the playground/ }).getAttribute('href')) ?? '');
  await expect(caption(page)).toHaveText(/overwrote/);
});

test('on a laptop, the run that breaks a repair fills the width, and comes into view', async ({ page }) => {
  await page.goto('/demos/fix/fix-dead-holder');
  await hydrated(page.getByRole('button', { name: 'Test this design' }));
  await page.getByRole('button', { name: 'Test this design' }).click();
  const picture = page.locator('[data-story]');
  await expect(picture).toBeInViewport({ ratio: 0.99 });
  expect((await picture.boundingBox())?.width).toBeGreaterThan(1000);
});

test('a link to a broken run opens, and leads to that run', async ({ page }) => {
  const [puzzle] = repairPuzzles;
  const made = repairedWith(puzzle, puzzle.broken, 'no-lost-update');
  if (made.kind === 'refused') throw new Error(made.why);
  const verdict = check(made.scenario, 'no-lost-update');
  if (verdict.kind !== 'violated') throw new Error('the opening settings break');
  const system = compile({ ...made.scenario, expect: { 'no-lost-update': 'holds' } });
  const trace = replay(system, verdict.script);
  await page.goto(`/demos/fix/${puzzle.id}${toQuery(system, trace, trace.steps.length)}`);
  await page.getByRole('link', { name: 'Open the link’s run in the playground' }).click();
  await expect(caption(page)).toHaveText(/overwrote/);
});

test('turned knobs have an address; a repair from a link counts once its reader turns a knob', async ({
  page,
  browser,
}) => {
  const puzzle = repairPuzzles.find(({ id }) => id === 'fix-bare-delete');
  const best = puzzle && bestRepair(puzzle);
  if (!puzzle || !best) throw new Error('there is a repair');
  const labels = puzzle.knobs.map(({ settings }, at) => settings[best.picks[at] ?? 0]?.label ?? '');
  const radio = (on: Page, at: number, label = labels[at] ?? '') =>
    on.getByRole('group', { name: puzzle.knobs[at]?.name }).getByRole('radio', { name: label, exact: true });
  await page.goto(`/demos/fix/${puzzle.id}`);
  for (const at of labels.keys()) {
    await hydrated(radio(page, at));
    await radio(page, at).click();
    await expect(radio(page, at)).toBeChecked();
  }
  await expect(page).toHaveURL(/\?release=delete-if-the-value-is-mine&/);
  const address = page.url();
  await page.reload();
  for (const at of labels.keys()) await expect(radio(page, at)).toBeChecked();

  const other = await (await browser.newContext()).newPage();
  const sent: string[] = [];
  other.on('request', (request) => request.method() === 'POST' && sent.push(request.url()));
  await other.goto(address);
  for (const at of labels.keys()) await expect(radio(other, at)).toBeChecked();
  const search = other.getByRole('button', { name: 'Test this design' });
  await search.press('Enter');
  await expect(other.getByText('These settings came from a link')).toBeVisible({ timeout: 30_000 });
  expect(sent).toEqual([]);
  await radio(other, 0, puzzle.knobs[0]?.settings[0]?.label).click();
  await radio(other, 0).click();
  const kept = other.waitForResponse('**/api/reviews');
  await search.press('Enter');
  await expect(other.getByText('That is the cheapest repair.')).toBeVisible({ timeout: 30_000 });
  await expect(other.getByText('These settings came from a link')).toHaveCount(0);
  await kept;
  await other.reload();
  await expect(other.getByText('You have found the cheapest repair.')).toBeVisible();
  await other.context().close();
});
