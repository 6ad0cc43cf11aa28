import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Owner, type Transaction, transact } from '#lib/node/store/database.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { areReadsCurrent, sharedRead } from './shared-read.ts';
import { withRequest } from './this-request.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

/** Answers how often it has read for this user. */
function counting(): (owner: Owner, day: string) => Promise<number> {
  const reads: Owner[] = [];
  return sharedRead(async (owner: Owner, _day: string) => {
    reads.push(owner);
    return reads.filter((one) => one === owner).length;
  });
}
const inRequest = <Result>(isReadOnly: boolean, work: () => Promise<Result>[]): Promise<Result[]> =>
  Promise.all(withRequest({ address: '', isReadOnly }, work));

test('a GET reads once for each user and argument, and the next one reads what may have changed', async () => {
  await site.db.user.createMany({ data: [{ id: 'ada' }, { id: 'bob' }] });
  const read = counting();
  const work = () => [read('ada', 'mon'), read('ada', 'mon'), read('bob', 'mon'), read('ada', 'tue')];
  expect(await inRequest(true, work)).toEqual([1, 1, 1, 2]);
  await transact('ada', async () => {});
  expect(await inRequest(true, work)).toEqual([3, 3, 1, 4]);
});

test('a POST and a transaction read each time', async () => {
  const [read, tx] = [counting(), { userId: 'ada' } as Transaction];
  expect(await inRequest(false, () => [read('ada', 'mon'), read('ada', 'mon')])).toEqual([1, 2]);
  expect(await inRequest(true, () => [read(tx, 'mon'), read(tx, 'mon')])).toEqual([1, 2]);
});

test('a GET can tell that its user has saved since its first read', async () => {
  const userId = await site.newUser();
  const work = async () => {
    await counting()(userId, 'mon');
    const before = await areReadsCurrent(userId);
    await transact(userId, async () => {});
    return [before, await areReadsCurrent(userId)];
  };
  expect(await inRequest(true, () => [work()])).toEqual([[true, false]]);
});
