// The knobs of demos and experiments in a real browser: each turn makes another run, has an address, and can be undone.
import { expect } from '@playwright/test';
import { caption, momentOf, openFolds, ready } from '../../support/demo-page.ts';
import { alertsAt, holdScripts } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';

const fault = (page, name) => page.getByRole('group', { name: 'Fault in A' }).getByRole('radio', { name });

test('a knob turned by keyboard runs the demo again at once, and changes the address', async ({ page }) => {
  await page.goto('/demos/pause-no-fence');
  await openFolds(page, 'settings', 'code');
  const lease = page.getByRole('slider', { name: 'TTL' });
  await lease.focus();
  for (let turns = 0; turns < 8; turns += 1) await page.keyboard.press('ArrowRight');
  await expect(lease).toHaveAttribute('aria-valuetext', '100 s');
  await expect(lease).toBeFocused();
  await expect(caption(page)).toHaveText(/^Nothing broke in this run/);
  await expect(page.getByText('const lease = await lock.acquire({ ttl: 100_000 });').first()).toBeVisible();
  await expect(page).toHaveURL(/ttl=100/);
  await page.getByRole('button', { name: 'Restore the demo’s settings' }).press('Enter');
  await expect(caption(page)).toHaveAttribute('data-said', 'broken');
  await expect(page).not.toHaveURL(/ttl=/);
});

test('if turning one knob changes another, the page says so', async ({ page }) => {
  await page.goto('/demos/pause-fence-writes');
  await ready(page);
  await page
    .getByLabel('Lock', { exact: true })
    .selectOption({ label: 'Redlock: a majority of independent Redis servers' });
  await expect(page.getByText(/There are no tokens here that a store could compare/)).toBeVisible();
  await expect(page.getByLabel('Store checks')).toHaveValue('none');
  await expect(page).toHaveURL(/lock=redlock/);
});

test('an address that names locks to compare leads to the same demo with each', async ({ page }) => {
  await page.goto('/demos/pause-no-fence?compare=zookeeper,etcd&at=17');
  await page.getByRole('link', { name: /^Compare with etcd/ }).click();
  await page.waitForURL(/lock=etcd/);
  await ready(page);
  await expect(page.getByLabel('Lock', { exact: true })).toHaveValue('etcd');
});

test('an experiment opens from its address, is broken by the search, and held by fencing', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/demos/playground?lock=redis&faults=pause:1@A&property=no-lost-update&network=1-1&timing=corners');
  await ready(page);
  await page.getByRole('button', { name: 'Find a run that breaks it' }).click();
  await expect(page.getByText(/Broken with one fault\. The shortest failing run has \d+ moves/)).toBeVisible({
    timeout: 30_000,
  });
  await expect(caption(page)).toHaveAttribute('data-said', 'broken');
  await page.getByLabel('Store checks').selectOption({ label: 'The token on reads and writes' });
  await page.getByRole('button', { name: 'Find a run that breaks it' }).click();
  await expect(page.getByText(/No failure found with up to one fault \([\d,]+ states/)).toBeVisible({
    timeout: 45_000,
  });
  await expect(page).toHaveURL(/fence=reads-and-writes/);
});

test('a bad knob or experiment in the address gives a message and a way back', async ({ page }) => {
  for (const [address, sentence] of [
    ['/demos/pause-no-fence?lock=paxos', /The link asks for a lock called “paxos”, which does not exist\./],
    ['/demos/pause-no-fence?ttl=99999999', /The link’s “ttl” must be/],
    ['/demos/pause-no-fence?lock=redlock&fence=writes', /settings conflict/],
    ['/demos/pause-no-fence?ttl=20&moves=99999&sum=x&at=3', /The moves in the link cannot be read/],
    ['/demos/playground?lock=constructor', /The link asks for a lock called “constructor”, which does not exist\./],
    ['/demos/playground?faults=pause:999', /The link’s “faults” must be a list/],
    ['/demos/playground?lock=mutex&property=rising-tokens', /settings conflict/],
  ] as const) {
    expect(await alertsAt(page, address)).toMatch(sentence);
  }
  await page.goto('/demos/pause-no-fence?lock=paxos');
  await page
    .getByRole('alert')
    .getByRole('link', { name: /^Continue with/ })
    .click();
  await expect(page).toHaveURL('/demos/pause-no-fence');
  await ready(page);
  await expect(page.getByRole('alert').filter({ hasText: /The link/ })).toHaveCount(0);
});

test('a fault and a fold that are pressed before the page’s scripts have loaded are not lost', async ({ page }) => {
  const open = await holdScripts(page);
  await page.goto('/demos/playground', { waitUntil: 'commit' });
  await fault(page, 'Freeze').check();
  await page.locator('summary', { hasText: 'Choose the next move' }).click();
  open();
  await expect(page.getByRole('button', { name: 'Undo' })).toBeVisible();
  await expect(caption(page)).toHaveAttribute('data-said', 'broken');
});

test('the playground opens on a good day, a fault in A breaks it, a token fixes it, and a reload keeps that', async ({
  page,
}) => {
  await page.goto('/demos/playground');
  expect(await momentOf(page)).toBeGreaterThan(0);
  await expect(fault(page, 'None')).toBeChecked();
  await expect(page.locator('[data-store=harmed], [data-overlap]')).toHaveCount(0);
  await ready(page);
  await fault(page, 'Delay').check();
  await expect(page.locator('[data-ending]')).toHaveText('B’s €50 is lost');
  await page.getByLabel('Store checks').selectOption('reads-and-writes');
  await expect(page).toHaveURL(/fence=reads-and-writes/);
  await page.reload();
  await expect(fault(page, 'Delay')).toBeChecked();
  await expect(page.locator('[data-ending]')).toHaveText('refused: 34 < 35');
});

test('with work that outlasts every lock, no client finishes, and nothing is green', async ({ page }) => {
  await page.goto('/demos/experiment');
  await openFolds(page, 'settings');
  await page.getByRole('slider', { name: 'Work' }).press('End');
  await expect(caption(page)).toHaveText(/^No client finishes/);
  await expect(page.locator('[data-ending]')).toHaveText('no client finishes');
  await expect(page.locator('[data-demo] :is([data-said=held], [class*=text-held])')).toHaveCount(0);
});

test('the length of a pause can be chosen, changes the address, and decides what breaks', async ({ page }) => {
  await page.goto('/demos/playground?lock=redis&faults=pause:1&network=1-1&timing=corners');
  await openFolds(page, 'settings');
  const length = page.getByRole('group', { name: 'How long it lasts' }).getByLabel(/Pause/);
  await length.selectOption({ label: '5 s' });
  await expect(page).toHaveURL(/faults=pause:1=5/);
  const search = page.getByRole('button', { name: 'Find a run that breaks it' });
  await search.press('Enter');
  await expect(page.getByText(/No failure found with up to one fault/)).toBeVisible({ timeout: 30_000 });
  await length.selectOption({ label: '60 s, twice the lease' });
  await search.press('Enter');
  await expect(page.getByText(/Broken with one fault/)).toBeVisible({ timeout: 30_000 });
});

test('undo works for knobs and moves alike, and takes back the whole movement of a slider', async ({ page }) => {
  await page.goto('/demos/playground?lock=redis&faults=pause:1&at=0');
  await openFolds(page, 'moves');
  await page.getByRole('button', { name: /^Pause A for 60 s/ }).press('Enter');
  const lease = page.getByRole('slider', { name: 'TTL' });
  await lease.focus();
  for (let turns = 0; turns < 3; turns += 1) await page.keyboard.press('ArrowRight');
  await expect(lease).toHaveAttribute('aria-valuetext', '45 s');
  const undo = page.getByRole('button', { name: 'Undo' });
  await undo.press('Enter');
  await expect(lease).toHaveAttribute('aria-valuetext', '30 s');
  await expect(fault(page, 'Freeze')).toBeChecked();
  await undo.press('Enter');
  await expect(fault(page, 'None')).toBeChecked();
  const redo = page.getByRole('button', { name: 'Redo' });
  await redo.press('Enter');
  await redo.press('Enter');
  await expect(lease).toHaveAttribute('aria-valuetext', '45 s');
  // Nothing is left to redo, and the focus stays on the button.
  await expect(redo).toHaveAttribute('aria-disabled', 'true');
  await expect(redo).toBeFocused();
});

test('a search that does not finish offers a coarser one, which does', async ({ page }) => {
  await page.goto('/demos/playground?lock=redis&faults=pause:1&fence=reads-and-writes&network=1-1&maxStates=600');
  await ready(page);
  await page.getByRole('button', { name: 'Find a run that breaks it' }).press('Enter');
  await expect(page.getByText(/Stopped after .* at the state limit: unknown/)).toBeVisible({ timeout: 30_000 });
  await expect(page.getByText('The search may finish with clients that give up or shorter work.')).toBeVisible();
  await page.getByRole('button', { name: /^Search faster/ }).press('Enter');
  await expect(page.getByText(/No failure found .*trying each move at its earliest and latest time/)).toBeVisible({
    timeout: 30_000,
  });
  await expect(page.getByRole('button', { name: 'Find a run that breaks it' })).toBeFocused();
});
