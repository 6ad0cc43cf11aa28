// A first-time visitor imports an Anki package and a spreadsheet.
import { expect, type Page } from '@playwright/test';
import { zipSync } from 'fflate';
import { ankiPackage, png, studied, zstdBlock, zstdFrame } from '#lib/node/anki/read/package.fixture.ts';
import { cardButton } from '../../support/answers/card.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { hydrated } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';

async function choose(page: Page, buffer: Buffer): Promise<void> {
  await page.getByLabel('Choose a file').setInputFiles({ name: 'cards.bin', mimeType: '', buffer });
}

const expectStatus = (page: Page, text: string): Promise<void> =>
  expect(page.getByRole('article').getByRole('status')).toContainText(text);

test('a package is previewed, imported once and studied, and only its owner gets its picture', async ({
  page,
  request,
}) => {
  const notes = [
    { fields: ['What is <code>NX</code>?<img src=p alt=Plot>', 'Only if absent'], cards: [studied([1, 5])] },
    { fields: ['Alone'] },
  ];
  const file = ankiPackage(notes, { generation: 'anki21b', media: { p: png } });
  await page.goto('/review/import');
  await hydrated(page.getByLabel('Choose a file'));
  await page.getByText('Limits', { exact: true }).click();
  await expect(page.getByText('300 MB', { exact: true })).toBeVisible();
  await choose(page, file);
  await expectStatus(page, 'Ready: 1 card, 2 grades, 1 media file.');
  await expect(page.getByRole('region', { name: 'First cards' }).locator('code')).toHaveText('NX');
  await expect(page.getByRole('region', { name: 'Skipped cards' })).toContainText('No answer: 1 Alone');
  expect(await (await page.request.get('/api/me')).json()).toMatchObject({ who: null });
  await page.getByRole('button', { name: 'Import 1 card' }).dblclick();
  await expect(page.getByRole('link', { name: 'Review them now' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(cardButton(page, 'show')).toBeVisible();
  const picture = page.getByRole('img', { name: 'Plot' });
  await expect(picture).toHaveJSProperty('naturalWidth', 1);

  const address = (await picture.getAttribute('src'))!;
  expect(await (await page.request.get(address, { headers: { Range: 'bytes=1-3' } })).text()).toBe('PNG');
  expect((await request.get(address)).status()).toBe(404);
  await expect(await request.post('/api/import?write=true', { data: 'another,learner' })).toBeOK();
  expect((await request.get(address)).status()).toBe(404);

  await page.goBack();
  await choose(page, file);
  await expectStatus(page, 'Nothing new in this file.');
});

test('a sheet chosen before hydration is read, and the preview corrects its separator, encoding and columns', async ({
  page,
}) => {
  let hydrate = (): void => {};
  const chosen = new Promise<void>((resolve) => {
    hydrate = resolve;
  });
  await page.route('**/_next/**/*.js', (route) => chosen.then(() => route.continue()));
  await page.goto('/review/import', { waitUntil: 'commit' });
  await choose(page, Buffer.from('\xe1=>alpha\r\n', 'latin1'));
  hydrate();
  await expectStatus(page, 'No cards were found');
  await page.getByLabel('Separator').selectOption('Other');
  await page.getByLabel('Text between the columns').fill('=>');
  await page.keyboard.press('Enter');
  await page.getByLabel('Column 1').selectOption('Answer');
  await page.getByLabel('Column 2').selectOption('Question');
  await page.getByLabel('Encoding').selectOption('Greek');
  await expect(page.getByRole('region', { name: 'First cards' })).toContainText('α');
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await page.getByRole('button', { name: 'Import 1 card' }).click();
  await page.getByRole('link', { name: 'See cards' }).click();
  await expect(page).toHaveURL(/tag=file%3A%3Acards/);
  await expect(page.getByRole('listitem').filter({ hasText: 'alpha' })).toBeVisible();
});

test('prose is refused with an example, which is read as a note', async ({ page }) => {
  await page.goto('/review/import');
  await hydrated(page.getByLabel('Choose a file'));
  await choose(page, Buffer.from('# Locks\n\nLeases matter, as clients pause.\n'));
  await expectStatus(page, 'No cards were found');
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await choose(page, Buffer.from(await page.getByRole('article').locator('pre').innerText()));
  await expect(page.getByRole('region', { name: 'First cards' })).toContainText('A lock that ends, unless');
  await page.getByRole('button', { name: 'Import 1 card' }).click();
  await expectStatus(page, 'Imported 1 card.');
});

test('files that would take minutes or gigabytes are stopped even if padded, other sites are refused, and no guest is made', async ({
  request,
}) => {
  // One block with 32,512 copies of 131,074 bytes each.
  const slow = zstdBlock(2, Buffer.from(`00ff000054000034${'ffff'.repeat(32_512)}01`, 'hex'));
  const hugeWindow = zstdFrame([zstdBlock(0, png)], 'a0');
  for (const frame of [zstdFrame([slow]), hugeWindow]) {
    const padded = zipSync({ 'collection.anki21b': frame, padding: Buffer.alloc(20_000_000) }, { level: 0 });
    const response = await request.post('/api/import?write=true', { data: Buffer.from(padded) });
    expect(await response.text()).toContain('too much time or memory');
  }
  const headers = { Origin: 'https://example.org' };
  expect((await request.post('/api/import?write=true', { data: 'x,y', headers })).status()).toBe(403);
  expect((await request.post('/api/import?write=true&encoding=x', { data: 'x,y' })).status()).toBe(400);
  expect((await request.storageState()).cookies).toEqual([]);
});

test('“Review them now” deals all imported cards, also in an evening that has begun', async ({ page }) => {
  await page.goto('/plan');
  for (const name of [/^Plan my evenings/, /^Start/]) {
    await hydrated(page.getByRole('button', { name }));
    await page.getByRole('button', { name }).click();
  }
  await page.waitForURL(/lessons/);
  await page.goto('/review');
  await expect(page.getByText('Card 1 of 8')).toBeVisible();
  await page.goto('/review/import');
  await hydrated(page.getByLabel('Choose a file'));
  await choose(page, Buffer.from(Array.from({ length: 15 }, (_, at) => `Why ${at}?\tBecause ${at}.`).join('\n')));
  await page.getByRole('button', { name: 'Import 15 cards' }).click();
  await page.getByRole('link', { name: 'Review them now' }).click();
  await expect(page.getByText('Card 1 of 15')).toBeVisible();
});
