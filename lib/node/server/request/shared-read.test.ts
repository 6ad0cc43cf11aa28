import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Owner, type Transaction, transact } from '#lib/node/store/database.ts';
import { isOnPostgres } from '#lib/node/store/postgres/schema.fixture.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { sharedRead } from './shared-read.ts';
import { withRequest } from './this-request.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

function counting(): (owner: Owner, day: string) => Promise<number> {
  let reads = 0;
  return sharedRead(async (_owner: Owner, _day: string) => ++reads);
}
const inRequest = <Result>(isReadOnly: boolean, work: () => Promise<Result>[]): Promise<Result[]> =>
  Promise.all(withRequest({ address: '', isReadOnly }, work));

test('a GET reads once for each user and argument, and the next one reads what may have changed', async () => {
  const read = counting();
  const work = () => [read('ada', 'mon'), read('ada', 'mon'), read('bob', 'mon'), read('ada', 'tue')];
  expect(await inRequest(true, work)).toEqual([1, 1, 2, 3]);
  await transact('ada', async () => {});
  expect(await inRequest(true, work)).toEqual(isOnPostgres ? [4, 4, 5, 6] : [4, 4, 2, 5]);
});

test('a POST and a transaction read each time', async () => {
  const [read, tx] = [counting(), { userId: 'ada' } as Transaction];
  expect(await inRequest(false, () => [read('ada', 'mon'), read('ada', 'mon')])).toEqual([1, 2]);
  expect(await inRequest(true, () => [read(tx, 'mon'), read(tx, 'mon')])).toEqual([3, 4]);
});
