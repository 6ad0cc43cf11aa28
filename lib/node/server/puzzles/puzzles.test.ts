// Wins are stored for guests and accounts, the better result stays, and no learner sees another's.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { listPuzzlesWon } from '#lib/node/store/puzzle-results.ts';
import { mergeGuest } from '../account/merge-guest.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storePuzzle } from './puzzles.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

test('a better result replaces the number and keeps the date; a worse one changes nothing', async () => {
  const user = await site.newUser();
  await storePuzzle(user, 'paused-holder', 35, 1000);
  await storePuzzle(user, 'paused-holder', 40, 2000);
  expect(await listPuzzlesWon(user)).toEqual([{ puzzle: 'paused-holder', best: 35 }]);
  await storePuzzle(user, 'paused-holder', 29, 3000);
  expect(await listPuzzlesWon(user)).toEqual([{ puzzle: 'paused-holder', best: 29 }]);
  const rows = await site.db.levelResult.findMany({ where: { userId: user } });
  expect(rows.map(({ at }) => at.getTime())).toEqual([1000]);
});

test('two wins of one puzzle at the same moment leave one row with the better of them', async () => {
  const user = await site.newUser();
  await Promise.all([31, 30, 33].map((best) => storePuzzle(user, 'open-seat', best, 1000)));
  expect(await listPuzzlesWon(user)).toEqual([{ puzzle: 'open-seat', best: 30 }]);
});

test('puzzles are listed in the order in which they were won, without those of other learners', async () => {
  const ada = await site.newUser();
  const bob = await site.newUser();
  await storePuzzle(ada, 'late-packet', 3, 2000);
  await storePuzzle(ada, 'open-seat', 2, 1000);
  await storePuzzle(bob, 'sealed', 0, 1000);
  expect((await listPuzzlesWon(ada)).map(({ puzzle }) => puzzle)).toEqual(['open-seat', 'late-packet']);
  expect((await listPuzzlesWon(bob)).map(({ puzzle }) => puzzle)).toEqual(['sealed']);
});

test('a guest who signs in keeps their wins: the better of two results stays', async () => {
  const guest = await site.newUser();
  const account = await site.newUser();
  await site.db.user.update({ where: { id: account }, data: { email: 'puzzles@example.org' } });
  await storePuzzle(account, 'open-seat', 15, 1000);
  await storePuzzle(account, 'sealed', 0, 1000);
  await storePuzzle(guest, 'open-seat', 13, 2000);
  await storePuzzle(guest, 'late-packet', 29, 3000);
  await mergeGuest(guest, account);
  const won = [...(await listPuzzlesWon(account))].sort((a, b) => (a.puzzle < b.puzzle ? -1 : 1));
  expect(won).toEqual([
    { puzzle: 'late-packet', best: 29 },
    { puzzle: 'open-seat', best: 13 },
    { puzzle: 'sealed', best: 0 },
  ]);
  expect(await listPuzzlesWon(guest)).toEqual([]);
});
