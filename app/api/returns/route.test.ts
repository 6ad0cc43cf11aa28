import { afterAll, beforeAll, expect, test } from 'vitest';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { GET } from './route.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const get = (id: string): Promise<Response> => GET(new Request(`http://localhost/api/returns?card=${id}`));

test('a visitor learns when a card of the course returns, and does not become a guest', async () => {
  expect(await (await get('recall-safest')).json()).toEqual({ returns: { missed: 'due today', knew: 'due tomorrow' } });
  for (const id of ['', 'nothing', 'own_a-0', '%00']) expect((await get(id)).status).toBe(400);
  expect(await site.db.user.count()).toBe(0);
});
