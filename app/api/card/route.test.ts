import { expect, onTestFinished, test } from 'vitest';
import { storeText } from '#lib/node/server/cards/texts.ts';
import { openSite } from '#lib/node/server/fresh-site.fixture.ts';
import { viewerOrGuest } from '#lib/node/server/session/viewer.ts';
import { GET } from './route.ts';

const read = async (id: string) => (await GET(new Request(`http://localhost/api/card?id=${id}`))).json();

test('only its owner reads the text of a card', async () => {
  const site = await openSite();
  onTestFinished(() => site.close());
  const text = { guid: 'g', front: 'Q', back: 'A', tags: [], lesson: null, changedAt: null };
  const { ids } = await storeText((await viewerOrGuest()).id, text, Date.now());
  expect((await read(ids[0])).text).toEqual({ ...text, changedAt: expect.any(Number) });
  expect(await read('own_%00')).toEqual({ kind: 'bad-input' });
  site.cookies.clear();
  expect(await read(ids[0])).toEqual({ viewerId: 'visitor', text: null });
  await viewerOrGuest();
  expect((await read(ids[0])).text).toBeNull();
});
