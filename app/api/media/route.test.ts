import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { maxMegabytes, megabyte } from '#lib/cards/import.ts';
import { maxPictureBytes } from '#lib/cards/picture.ts';
import { loadMedia } from '#lib/node/server/cards/media.ts';
import { storeText } from '#lib/node/server/cards/texts.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { startSession } from '#lib/node/server/session/session.ts';
import { findMediaSizes } from '#lib/node/store/media.ts';
import { POST } from './route.ts';

let site: Site;
let userId: string;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());
beforeEach(async () => {
  userId = await site.newUser();
  await startSession(userId);
});

const png = (size: number): Buffer => Buffer.concat([Buffer.from('\x89PNG\r\n', 'latin1')], size);

async function post(bytes: Buffer | string, viewerId = userId): Promise<Record<string, string>> {
  const body = new Blob([bytes as BlobPart]);
  const address = `http://localhost/api/media?viewerId=${viewerId}`;
  return (await POST(new Request(address, { method: 'POST', body }))).json();
}

test('a picture is stored once, for its owner only', async () => {
  const { address = '' } = await post(png(20));
  expect(await post(png(20))).toEqual({ kind: 'saved', address });
  const name = address.replace('/api/media/', '');
  expect([...(await findMediaSizes(userId))]).toEqual([[name, 20]]);
  expect(await loadMedia(userId, name)).toMatchObject({ type: 'image/png' });
  expect(await loadMedia(await site.newUser(), name)).toBeNull();
});

test('what is no picture, too large, or from the page of another user or site is refused', async () => {
  const results = [
    await post('<svg xmlns="http://www.w3.org/2000/svg"/>'),
    await post('OggS'),
    await post(''),
    await post(png(maxPictureBytes + 1)),
    await post(png(20), 'another'),
  ];
  expect(results.map(({ kind }) => kind).join(' ')).toBe('no-picture no-picture no-picture too-large wrong-user');
  expect((await findMediaSizes(userId)).size).toBe(0);
});

test('when room is short, only files that no card shows make way', async () => {
  // Filling the real allowance takes seconds.
  const real = { ...maxMegabytes };
  Object.assign(maxMegabytes, { allMedia: 1 / 1024 });
  onTestFinished(() => void Object.assign(maxMegabytes, real));
  const store = (name: string, size: number): Promise<unknown> =>
    site.db.media.create({ data: { userId, name, bytes: new Uint8Array(size) } });
  await store('shown.png', maxMegabytes.allMedia * megabyte - 30);
  await store('unused.png', 30);
  const text = { guid: 'g', front: '![](/api/media/shown.png)', back: 'A', tags: [], lesson: null, changedAt: null };
  await storeText(userId, text, Date.now());
  expect([(await post(png(31))).kind, (await post(png(29))).kind]).toEqual(['full', 'saved']);
  expect([...(await findMediaSizes(userId)).values()].filter((size) => size < 100)).toEqual([29]);
});
