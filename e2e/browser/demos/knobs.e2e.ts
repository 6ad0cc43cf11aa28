// The knobs of demos and experiments in a real browser: each turn makes another run, has an address, and can be undone.
import { expect } from '@playwright/test';
import { momentOf, openMore } from '../../support/demo-page.ts';
import { alertsAt, holdScripts } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';

test('a knob turned by keyboard runs the demo again at once, and changes the address', async ({ page }) => {
  await page.goto('/demos/pause-no-fence');
  await openMore(page);
  const lease = page.getByRole('slider', { name: 'Lease (TTL)' });
  await lease.focus();
  for (let turns = 0; turns < 8; turns += 1) await page.keyboard.press('ArrowRight');
  await expect(lease).toHaveAttribute('aria-valuetext', '100 s');
  await expect(lease).toBeFocused();
  await expect(page.getByText('This run: not broken.').first()).toBeVisible();
  await expect(page.getByText('const lease = await lock.acquire({ ttl: 100_000 });').first()).toBeVisible();
  await expect(page).toHaveURL(/ttl=100/);
  await page.getByRole('button', { name: 'Restore the demo’s settings' }).press('Enter');
  await expect(page.getByText(/This run: broken/).first()).toBeVisible();
  await expect(page).not.toHaveURL(/ttl=/);
});

test('if turning one knob changes another, the page says so', async ({ page }) => {
  await page.goto('/demos/pause-fence-writes');
  await openMore(page);
  await page
    .getByLabel('Lock', { exact: true })
    .selectOption({ label: 'Redlock: a majority of independent Redis servers' });
  await expect(page.getByText(/There are no tokens here that a store could compare/)).toBeVisible();
  await expect(page.getByLabel('The store checks')).toHaveValue('none');
  await expect(page).toHaveURL(/lock=redlock/);
});

test('an address that names locks to compare leads to the same demo with each', async ({ page }) => {
  await page.goto('/demos/pause-no-fence?compare=zookeeper,etcd&at=17');
  await page.getByRole('link', { name: 'etcd', exact: true }).click();
  await page.waitForURL(/lock=etcd/);
  await openMore(page);
  await expect(page.getByLabel('Lock', { exact: true })).toHaveValue('etcd');
});

test('an experiment opens from its address, is broken by the search, and held by fencing', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/demos/experiment?lock=redis&faults=pause:1@A&property=no-lost-update&network=1-1&timing=corners');
  await openMore(page);
  await page.getByRole('button', { name: 'Search for a counterexample' }).click();
  await expect(page.getByText(/Broken with one fault\. This is the shortest failing run: \d+ moves/)).toBeVisible({
    timeout: 30_000,
  });
  await page.getByRole('button', { name: 'Show me' }).click();
  await expect(page.getByText(/This run: broken/).first()).toBeVisible();
  await page.getByLabel('The store checks').selectOption({ label: 'The token on reads and writes' });
  await page.getByRole('button', { name: 'Search for a counterexample' }).click();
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
    ['/demos/experiment?lock=constructor', /The link asks for a lock called “constructor”, which does not exist\./],
    ['/demos/experiment?faults=pause:999', /The link’s “faults” must be a list/],
    ['/demos/experiment?lock=mutex&property=rising-tokens', /settings conflict/],
  ] as const) {
    expect(await alertsAt(page, address)).toMatch(sentence);
  }
  await page.goto('/demos/pause-no-fence?lock=paxos');
  await page
    .getByRole('alert')
    .getByRole('link', { name: /^Continue with/ })
    .click();
  await expect(page).toHaveURL('/demos/pause-no-fence');
  await openMore(page);
  await expect(page.getByRole('alert').filter({ hasText: /The link/ })).toHaveCount(0);
});

test('a press on “More” before the page’s scripts have loaded is not lost', async ({ page }) => {
  const open = await holdScripts(page);
  await page.goto('/demos/experiment?lock=redis&faults=pause:1', { waitUntil: 'commit' });
  await page.getByRole('button', { name: 'More', exact: true }).click();
  open();
  await expect(page.getByRole('button', { name: 'Undo' })).toBeVisible();
});

test('an experiment whose quiet run breaks nothing opens on that run, with its settings in sight', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/demos/experiment?lock=redis&faults=pause:1');
  expect(await momentOf(page)).toBeGreaterThan(0);
  await expect(page.getByLabel('Lock', { exact: true })).toBeVisible();
  await openMore(page);
  await page.getByRole('button', { name: 'Reset' }).press('Enter');
  await expect(page.getByText(/^No fault has happened yet\./)).toBeVisible();
  await expect(page.locator('[data-ending]')).toHaveCount(0);
  await page.getByRole('button', { name: /^Pause A for 60 s/ }).press('Enter');
  await expect(page.getByText('What goes wrong in this demo: pause A for 60 s.')).toBeVisible();
});

test('the length of a pause can be chosen, changes the address, and decides what breaks', async ({ page }) => {
  await page.goto('/demos/experiment?lock=redis&faults=pause:1&network=1-1&timing=corners');
  await openMore(page);
  const length = page.getByRole('group', { name: 'How long it lasts' }).getByLabel(/Pause/);
  await length.selectOption({ label: '5 s' });
  await expect(page).toHaveURL(/faults=pause:1=5/);
  await expect(page.getByText(/Allowed: pause \(5 s\) once/)).toBeVisible();
  const search = page.getByRole('button', { name: 'Search for a counterexample' });
  await search.press('Enter');
  await expect(page.getByText(/No failure found with up to one fault/)).toBeVisible({ timeout: 30_000 });
  await length.selectOption({ label: '60 s, twice the lease' });
  await search.press('Enter');
  await expect(page.getByText(/Broken with one fault/)).toBeVisible({ timeout: 30_000 });
});

test('undo works for knobs and moves alike, and takes back the whole movement of a slider', async ({ page }) => {
  await page.goto('/demos/experiment?lock=redis&faults=pause:1&at=0');
  await openMore(page);
  await page.getByRole('button', { name: /^Pause A for 60 s/ }).press('Enter');
  const lease = page.getByRole('slider', { name: 'Lease (TTL)' });
  await lease.focus();
  for (let turns = 0; turns < 3; turns += 1) await page.keyboard.press('ArrowRight');
  await expect(lease).toHaveAttribute('aria-valuetext', '45 s');
  const undo = page.getByRole('button', { name: 'Undo' });
  await undo.press('Enter');
  await expect(lease).toHaveAttribute('aria-valuetext', '30 s');
  await expect(page.getByText('What goes wrong in this demo: pause A for 60 s.')).toBeVisible();
  await undo.press('Enter');
  await expect(page.getByText(/^(No fault has happened yet|This demo allows no faults)/)).toBeVisible();
  const redo = page.getByRole('button', { name: 'Redo' });
  await redo.press('Enter');
  await redo.press('Enter');
  await expect(lease).toHaveAttribute('aria-valuetext', '45 s');
  // Nothing is left to redo, and the focus stays on the button.
  await expect(redo).toHaveAttribute('aria-disabled', 'true');
  await expect(redo).toBeFocused();
});

test('a search that does not finish offers a coarser one, which does', async ({ page }) => {
  await page.goto('/demos/experiment?lock=redis&faults=pause:1&fence=reads-and-writes&network=1-1&maxStates=600');
  await openMore(page);
  await page.getByRole('button', { name: 'Search for a counterexample' }).press('Enter');
  await expect(page.getByText(/Stopped after .* at the state limit: unknown/)).toBeVisible({ timeout: 30_000 });
  await expect(page.getByText('The search may finish with clients that give up or shorter work.')).toBeVisible();
  await page.getByRole('button', { name: /^Search faster/ }).press('Enter');
  await expect(page.getByText(/No failure found .*trying each move at its earliest and latest time/)).toBeVisible({
    timeout: 30_000,
  });
  await expect(page.getByRole('button', { name: 'Search for a counterexample' })).toBeFocused();
});
