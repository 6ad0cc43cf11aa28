// Demos in a real browser: run, step, go back, scrub, take another move, search in a worker, stop the search, and open
// a state from its address.
import { expect, type Page } from '@playwright/test';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import { isCrowd } from '#lib/demo/story.ts';
import { firstTrace } from '#lib/demo/trace-of.ts';
import { apply, compile, ended, moves, natural, replay, type Scenario, traceHash } from '#lib/lock/index.ts';
import { barButton, caption, moment, momentOf, movesGroup, openFolds, ready } from '../../support/demo-page.ts';
import { collectErrors } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';

test('the search finds the counterexample in a worker, and shows it at once', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/demos/playground');
  await expect(caption(page)).toHaveText('Nothing broke in this run, which had no fault.');
  await ready(page);
  await page.getByRole('button', { name: 'Find a run that breaks it' }).click();
  await expect(page.getByText(/Broken with one fault/i)).toBeVisible({ timeout: 30_000 });
  await expect(caption(page)).toHaveAttribute('data-said', 'broken');
  await expect(page.locator('[data-story]')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('[data-store=harmed]')).toBeVisible();
});

test('any prepared run is one choice away, and Back returns to it from its lesson', async ({ page }) => {
  await page.goto('/demos/playground');
  await ready(page);
  const prepared = page.getByLabel('Prepared run');
  await expect(prepared.locator('optgroup option')).toHaveCount(scenarios.length);
  await prepared.selectOption('seat-14a-paused');
  await expect(caption(page)).toHaveText(scenarioById('seat-14a-paused').point);
  await expect(page).toHaveTitle(/^Seat 14A, the holder pauses/);
  await page.getByRole('link', { name: /^Lesson: / }).click();
  await expect(page).toHaveURL(/lessons/);
  await page.goBack();
  await expect(prepared).toHaveValue('seat-14a-paused');
  await expect(caption(page)).toHaveAttribute('data-said', 'broken');
});

test('“holds” names a fault without room, and what the model leaves out', async ({ page }) => {
  await page.goto('/demos/playground?lock=etcd&network=1-1&faults=partition:1&property=one-believer', {
    waitUntil: 'networkidle',
  });
  await ready(page);
  await page.getByRole('button', { name: 'Find a run that breaks it' }).click();
  await expect(page.getByRole('list', { name: 'What this result rests on' }).getByRole('listitem')).toHaveText([
    /^The partition had no room to strike/,
    /Threads that share one all get the lock/,
  ]);
});

test('a search can be stopped', async ({ page }) => {
  // Large enough that it is still running.
  await page.goto('/demos/pause-fence-seal?clients=4');
  await openFolds(page, 'settings');
  await page.getByLabel('Guarantee').selectOption('no-lost-update');
  await page.getByRole('button', { name: 'Find a run that breaks it' }).click();
  await page.getByRole('button', { name: 'Stop searching' }).click();
  await expect(page.getByText(/Stopped/).first()).toBeVisible();
  await expect(page.getByRole('button', { name: 'Find a run that breaks it' })).toBeVisible();
});

test('47 requests sell 47 tickets without a lock and one with it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (const [id, sold] of [
    ['seat-14a', /One seat, 47 tickets/],
    ['seat-14a-locked', /One seat, one ticket/],
  ] as const) {
    await page.goto(`/demos/${id}?at=0`);
    await expect(page.getByText('One seat, no ticket')).toBeVisible();
    await ready(page);
    await barButton(page, 'Next').click();
    await page.keyboard.press('End');
    await expect(page.getByText(sold).first()).toBeVisible();
  }
});

test('a run in which the fix works says so, and its table describes the same run', async ({ page }) => {
  await page.goto('/demos/seat-14a-fenced');
  await openFolds(page, 'log');
  await expect(page.getByRole('table').getByRole('row').nth(3)).toBeVisible();
  await expect(page.getByRole('table')).toContainText(/refused/);
  await expect(page.locator('[data-ending]')).toHaveText('refused: 34 < 35');
  await expect(caption(page)).toHaveAttribute('data-said', 'held');
  await expect(caption(page)).toHaveText(/^One ticket is sold/);
});

test('a hostile address gives the demo in its usual state', async ({ page }) => {
  for (const query of [
    '?at=999999',
    '?script=%00%FF',
    '?at=-5',
    `?script=${'z'.repeat(5000)}`,
    '?s=<script>alert(1)</script>',
  ]) {
    expect((await page.goto(`/demos/pause-no-fence${query}`)).status(), query).toBe(200);
    await ready(page);
    await expect(page.getByRole('button', { name: 'Replay', exact: true })).toBeVisible();
  }
});

test('the page opens with the run that Node computes: the script, then natural moves', async ({ page }) => {
  const scenario = scenarioById('pause-no-fence');
  if (!scenario?.script) throw new Error('the scenario has a script');
  const system = compile(scenario);
  const scripted = replay(system, scenario.script);
  expect(scripted.stuck).toBeUndefined();
  let steps = scripted.steps.length;
  let world = scripted.steps.at(-1)?.world ?? scripted.start;
  for (;;) {
    const choice = ended(world) ? null : natural().pick(moves(system, world), world);
    if (!choice) break;
    world = apply(system, world, choice.move, choice.at).world;
    steps += 1;
  }
  await page.goto('/demos/pause-no-fence');
  await expect(moment(page)).toHaveAttribute('max', String(steps));
});

/** The rows of the table that describes the run, and the current moment. */
async function shown(page: Page): Promise<{ readonly rows: readonly string[]; readonly moment: number }> {
  const inTable = page.getByRole('table').getByRole('row');
  await expect(inTable.first()).toBeVisible();
  const rows = await inTable.allInnerTexts();
  return { rows, moment: await momentOf(page) };
}

/** Collects the hash of the run with which each search from now on begins. */
async function hearSearches(page: Page): Promise<() => Promise<readonly string[]>> {
  await page.evaluate(() => {
    const heard: string[] = [];
    Object.assign(globalThis, { heard });
    globalThis.Worker = class extends Worker {
      constructor(...made: ConstructorParameters<typeof Worker>) {
        super(...made);
        this.addEventListener('message', ({ data }) => {
          if (data.kind === 'begun') heard.push(data.hash);
        });
      }
    };
  });
  return () => page.evaluate(() => (globalThis as unknown as { heard: string[] }).heard);
}

test('the server leaves a long run to the browser', async ({ page }) => {
  const errors = collectErrors(page);
  const response = await page.goto('/demos/playground?lock=etcd&hold=900&renew=third&at=130');
  expect(await response.text()).not.toContain('data-demo');
  await expect(moment(page)).toHaveValue('130');
  expect(errors).toEqual([]);
});

// lessons/stories.e2e.ts measures the others' pictures, and components/demo/one-scale.test.ts renders their pages.
test('a demo with a crowd has a page with its picture', async ({ request }) => {
  for (const { id } of scenarios.filter(isCrowd))
    expect(await (await request.get(`/demos/${id}`)).text(), id).toContain('role="img"');
});

/** A crowd that is searched on a smaller model, and a lock with several servers. */
const searched = ['seat-14a-locked', 'redlock-clock-jump'].map(scenarioById);

for (const { id, searchOn = id } of searched) {
  test(`${id} fits a phone, and is searched from the run that Node computes`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    const errors = collectErrors(page);
    await page.goto(`/demos/${id}`);
    await openFolds(page, 'settings', 'moves', 'code', 'log');
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
    const heard = await hearSearches(page);
    await page.getByRole('button', { name: 'Find a run that breaks it' }).click();
    await expect.poll(heard).toEqual([traceHash(firstTrace(compile(scenarioById(searchOn) as Scenario)))]);
    // The page has compared it with its own hash, and would show a message here if they differed.
    await expect(page.getByText('This page is out of date')).toHaveCount(0);
    expect(errors).toEqual([]);
  });
}

for (const address of [
  '/demos/pause-no-fence?ttl=20&faults=pause:2&at=9',
  '/demos/playground?lock=etcd&clients=3&faults=pause:1@A,failover:1&property=one-believer&at=7',
  '/demos/seat-14a-locked?at=40',
]) {
  test(`${address} shows the same in a browser that has never been here`, async ({ page, browser }) => {
    const otherPage = await browser.newPage();
    await page.goto(address);
    await openFolds(page, 'moves', 'log');
    // Make another move, so that the address has to describe a changed run.
    await movesGroup(page).getByRole('button').last().click();
    await expect(page).toHaveURL(/moves=/);
    const before = await shown(page);
    await otherPage.goto(page.url());
    await openFolds(otherPage, 'log');
    expect(await shown(otherPage)).toEqual(before);
    await otherPage.close();
  });
}

test('the copied link and the copied text both open the same run', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('/demos/pause-no-fence?ttl=20');
  await openFolds(page, 'log');
  await page.getByRole('button', { name: 'Copy link' }).press('Enter');
  await expect(page.getByText('Copied a link to this moment')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toContain('/demos/pause-no-fence?ttl=20');
  await page.getByRole('button', { name: 'Copy as text' }).press('Enter');
  await expect(page.getByText('Copied the demo as text.')).toBeVisible();
  const lines = (await page.evaluate(() => navigator.clipboard.readText())).split('\n');
  expect(lines[0]).toBe('A paused holder, no fencing');
  expect(lines.some((line) => /^ *\d+ s {2}A is paused until \d+ s and does not notice/.test(line))).toBe(true);
  expect(lines).toContain(link);
});

test('a whole demo by keyboard: another move, undone, made again, and played to its end', async ({ page }) => {
  await page.goto('/demos/pause-no-fence');
  await openFolds(page, 'moves');
  const group = movesGroup(page);
  await moment(page).fill('6');
  const length = await moment(page).getAttribute('max');
  await group.getByRole('button').last().press('Enter');
  await expect(group).toBeFocused();
  await expect(moment(page)).toHaveValue('7');
  await expect(moment(page)).not.toHaveAttribute('max', length);
  await page.getByRole('button', { name: 'Undo' }).press('Enter');
  await expect(moment(page)).toHaveAttribute('max', length);
  await page.getByRole('button', { name: 'Redo' }).press('Enter');
  await moment(page).press('End');
  await expect(page.getByText('The run is over.', { exact: false })).toBeVisible();
});

test('a search whose worker does not load says so, and runs at the next press', async ({ page }) => {
  await page.goto('/demos/seat-14a');
  await ready(page);
  await page.evaluate(() => {
    const { Worker: Real } = globalThis;
    globalThis.Worker = class extends Real {
      constructor() {
        super('/no-such-worker.js');
        globalThis.Worker = Real;
      }
    };
  });
  const search = page.getByRole('button', { name: 'Find a run that breaks it' });
  const failure = page.getByText('The search could not be run in this browser.');
  await search.click();
  await expect(failure).toBeVisible();
  const heard = await hearSearches(page);
  await search.click();
  await expect.poll(heard).toHaveLength(1);
  await expect(failure).toBeHidden();
});
