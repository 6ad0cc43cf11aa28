// Demos in a real browser: run, step, go back, scrub, take another move, search in a worker, stop the search, and open
// a state from its address.
import { expect, type Page } from '@playwright/test';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import { isCrowd } from '#lib/demo/story.ts';
import { firstTrace } from '#lib/demo/trace-of.ts';
import { apply, compile, ended, moves, natural, replay, type Scenario, traceHash } from '#lib/lock/index.ts';
import { caption, moment, momentOf, movesGroup, openMore, ready } from '../../support/demo-page.ts';
import { collectErrors } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';

for (const width of [390, 1280]) {
  test(`at ${width} px a demo opens at its outcome, with five controls under a picture as wide as the page`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 664 });
    await page.goto('/demos/seat-14a-paused');
    await expect(caption(page)).toContainText(scenarioById('seat-14a-paused').point);
    await expect(page.locator('[data-demo] :is(button, input, select, a):visible')).toHaveCount(5);
    await expect(page.getByRole('button', { name: 'Replay', exact: true })).toBeInViewport({ ratio: 1 });
    expect((await page.locator('[data-story]').boundingBox()).width).toBeGreaterThan(0.75 * width);
  });
}

test('Step and Back go from sentence to sentence, and an arrow key makes one move', async ({ page }) => {
  await page.goto('/demos/pause-no-fence?at=0');
  await ready(page);
  for (const [name, words] of [
    ['Step', 'A has the lock.'],
    ['Step', 'A reads €100.'],
    ['Back', 'A has the lock.'],
  ]) {
    await page.getByRole('button', { name, exact: true }).press('Enter');
    await expect(caption(page)).toHaveText(words);
  }
  await page.keyboard.press('ArrowRight');
  await expect(page).toHaveURL(/at=4$/);
});

test('at the outcome, Replay plays the whole run again, up to the sentence of the lesson', async ({ page }) => {
  await page.goto('/demos/seat-14a-paused?at=26');
  await ready(page);
  await page.getByRole('button', { name: 'Replay', exact: true }).click();
  await expect(caption(page)).toHaveText('A has the lock.');
  await expect(caption(page)).toContainText(scenarioById('seat-14a-paused').point, { timeout: 30_000 });
});

test('the search finds the counterexample in a worker, and shows it', async ({ page }) => {
  await page.goto('/demos/pause-no-fence');
  await openMore(page);
  await page.getByRole('button', { name: 'Search for a counterexample' }).click();
  await expect(page.getByText(/Broken with one fault/i)).toBeVisible({ timeout: 30_000 });
  await page.getByRole('button', { name: 'Show me' }).click();
  await expect(page.getByText(/This run: broken/).first()).toBeVisible({ timeout: 30_000 });
  // The run plays where the reader can see it.
  await expect(page.locator('[data-story]')).toBeInViewport({ ratio: 0.9 });
});

test('“holds” names a fault without room, and what the model leaves out', async ({ page }) => {
  await page.goto('/demos/experiment?lock=etcd&network=1-1&faults=partition:1&property=one-believer', {
    waitUntil: 'networkidle',
  });
  await openMore(page);
  await page.getByRole('button', { name: 'Search for a counterexample' }).click();
  await expect(page.getByRole('list', { name: 'What this result rests on' }).getByRole('listitem')).toHaveText([
    /^The partition had no room to strike/,
    /Threads that share one all get the lock/,
  ]);
});

test('a search can be stopped', async ({ page }) => {
  // Large enough that it is still running.
  await page.goto('/demos/pause-fence-seal?clients=4');
  await openMore(page);
  await page.getByRole('radio', { name: /accepted update/ }).check();
  await page.getByRole('button', { name: 'Search for a counterexample' }).click();
  await page.getByRole('button', { name: 'Stop' }).click();
  await expect(page.getByText(/Stopped/).first()).toBeVisible();
  await expect(page.getByRole('button', { name: 'Search for a counterexample' })).toBeVisible();
});

test('47 requests sell 47 tickets without a lock and one with it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (const [id, sold] of [
    ['seat-14a', /One seat, 47 tickets/],
    ['seat-14a-locked', /One seat, one ticket/],
  ] as const) {
    await page.goto(`/demos/${id}?at=0`);
    await expect(page.getByText('One seat, no ticket')).toBeVisible();
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await expect(page.getByText(sold).first()).toBeVisible();
  }
});

test('a run in which the fix works says so, and its table describes the same run', async ({ page }) => {
  await page.goto('/demos/seat-14a-fenced');
  await openMore(page);
  await expect(page.getByRole('table').getByRole('row').nth(3)).toBeVisible();
  await expect(page.getByRole('table')).toContainText(/refused/);
  await page.keyboard.press('End');
  await expect(page.locator('[data-ending=held]')).toBeVisible();
  await expect(page.getByText(/^It works. One ticket is sold/)).toBeVisible();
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
  const response = await page.goto('/demos/experiment?lock=etcd&hold=900&renew=third&at=130');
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
    await openMore(page);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
    const heard = await hearSearches(page);
    await page.getByRole('button', { name: 'Search for a counterexample' }).click();
    await expect.poll(heard).toEqual([traceHash(firstTrace(compile(scenarioById(searchOn) as Scenario)))]);
    // The page has compared it with its own hash, and would show a message here if they differed.
    await expect(page.getByText('This page is out of date')).toHaveCount(0);
    expect(errors).toEqual([]);
  });
}

for (const address of [
  '/demos/pause-no-fence?ttl=20&faults=pause:2&at=9',
  '/demos/experiment?lock=etcd&clients=3&faults=pause:1@A,failover:1&property=one-believer&at=7',
  '/demos/seat-14a-locked?at=40',
]) {
  test(`${address} shows the same in a browser that has never been here`, async ({ page, browser }) => {
    const otherPage = await browser.newPage();
    await page.goto(address);
    await openMore(page);
    // Make another move, so that the address has to describe a changed run.
    await movesGroup(page).getByRole('button').last().click();
    await expect(page).toHaveURL(/moves=/);
    const before = await shown(page);
    await otherPage.goto(page.url());
    await openMore(otherPage);
    expect(await shown(otherPage)).toEqual(before);
    await otherPage.close();
  });
}

test('the copied link and the copied text both open the same run', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('/demos/pause-no-fence?ttl=20');
  await openMore(page);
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

test('a whole demo by keyboard: to the break, back, another move, undone, run', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/demos/pause-no-fence');
  await openMore(page);
  await page.keyboard.press('End');
  await expect(page.getByText(/This run: broken/).first()).toBeVisible();
  await page.getByRole('button', { name: 'Reset' }).press('Enter');
  expect(await momentOf(page)).toBe(0);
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
  await page.getByRole('button', { name: 'Play', exact: true }).press('Enter');
  await expect(page.getByText('The demo is over.', { exact: false })).toBeVisible();
});

test('a search whose worker does not load says so, and runs at the next press', async ({ page }) => {
  await page.goto('/demos/seat-14a');
  await openMore(page);
  await page.evaluate(() => {
    const { Worker: Real } = globalThis;
    globalThis.Worker = class extends Real {
      constructor() {
        super('/no-such-worker.js');
        globalThis.Worker = Real;
      }
    };
  });
  const search = page.getByRole('button', { name: 'Search for a counterexample' });
  const failure = page.getByText('The search could not be run in this browser.');
  await search.click();
  await expect(failure).toBeVisible();
  const heard = await hearSearches(page);
  await search.click();
  await expect.poll(heard).toHaveLength(1);
  await expect(failure).toBeHidden();
});
