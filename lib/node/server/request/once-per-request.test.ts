import { expect, test } from 'vitest';
import type { Owner, Transaction } from '#lib/node/store/database.ts';
import { oncePerRequest } from './once-per-request.ts';
import { withRequest } from './this-request.ts';

function counting(): (owner: Owner, day: string) => Promise<number> {
  let reads = 0;
  return oncePerRequest(async (_owner: Owner, _day: string) => ++reads);
}
const inRequest = <Result>(isReadOnly: boolean, work: () => Promise<Result>[]): Promise<Result[]> =>
  Promise.all(withRequest({ address: '', isReadOnly }, work));

test('a GET reads once for each user and argument, and the next one reads again', async () => {
  const read = counting();
  const work = () => [read('ada', 'mon'), read('ada', 'mon'), read('bob', 'mon'), read('ada', 'tue')];
  expect(await inRequest(true, work)).toEqual([1, 1, 2, 3]);
  expect(await inRequest(true, work)).toEqual([4, 4, 5, 6]);
});

test('a POST and a transaction read each time', async () => {
  const [read, tx] = [counting(), { userId: 'ada' } as Transaction];
  expect(await inRequest(false, () => [read('ada', 'mon'), read('ada', 'mon')])).toEqual([1, 2]);
  expect(await inRequest(true, () => [read(tx, 'mon'), read(tx, 'mon')])).toEqual([3, 4]);
});
