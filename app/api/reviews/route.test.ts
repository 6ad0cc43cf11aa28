import { randomUUID } from 'node:crypto';
import * as fc from 'fast-check';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { mergeGuest } from '#lib/node/server/account/merge-guest.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { withRequest } from '#lib/node/server/request/this-request.ts';
import { startSession } from '#lib/node/server/session/session.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { database } from '#lib/node/store/database.ts';
import { dayMs } from '#lib/time.ts';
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

const cardId = lessonBySlug('fencing')!.cards[0]!.id;
const grade = (fields: object = {}): object => ({
  reviewId: randomUUID(),
  cardId,
  seenVersion: 0,
  kind: 'grade',
  grade: 4,
  waited: true,
  ...fields,
});
const post = (body: string): Promise<Response> =>
  POST(new Request('http://localhost/api/reviews', { method: 'POST', body }));

async function send(operations: readonly unknown[], viewerId = userId): Promise<string[] | string> {
  const { kind, answers } = await (await post(JSON.stringify({ viewerId, operations }))).json();
  return answers?.map((answer: { kind: string }) => answer.kind) ?? kind;
}

test('a batch of a guest who signs in meanwhile stays in the browser', async () => {
  const db = await database();
  const account = await site.newUser();
  const { transact } = db;
  const spy = vi.spyOn(db, 'transact').mockImplementationOnce(async (...given) => {
    await mergeGuest(userId, account);
    return transact(...given);
  });
  onTestFinished(() => spy.mockRestore());
  expect(await send([grade({ cardId: 'own_moved-0' })])).toBe('somebody-else');
});

test('a note with characters that PostgreSQL cannot store is safe to repeat', async () => {
  const note = {
    reviewId: randomUUID(),
    kind: 'note',
    input: { about: 'lesson:fencing', text: 'a\0b\ud800', seen: [] },
  };
  expect(await send([note, note])).toEqual(['saved', 'saved']);
  expect(await site.db.note.findMany({ where: { userId } })).toMatchObject([{ text: 'a\uFFFDb\uFFFD' }]);
});

test('grades that waited are merged once at their time, and an outdated live one is refused', async () => {
  const now = Date.now();
  const times = [now - 3 * dayMs, now + 9 * dayMs, 0, 1e300, null, undefined];
  const batch = [...times.map((at) => grade({ at })), grade({ waited: false })];
  for (const _ of [1, 2]) expect(await send(batch)).toEqual([...times.map(() => 'saved'), 'stale']);
  const rows = await site.db.reviewLog.findMany({ where: { userId }, orderBy: { version: 'asc' } });
  expect(rows.map(({ at }) => Math.round((at.getTime() - now) / dayMs))).toEqual([-3, 0, 0, 0, 0, 0]);
});

test('a damaged operation does not block the next one', async () => {
  const junk = (await fc.sample(fc.jsonValue(), { numRuns: 12 })).flatMap((value) => [
    value,
    grade({ reviewId: value }),
    grade({ kind: 'answer', input: value }),
  ]);
  junk.push(grade({ grade: 5 }), grade({ seenVersion: 2 ** 40 }), grade({ kind: 'set' }));
  expect(await send([...junk, grade({ cardId: 'nowhere' }), grade()])).toEqual([
    ...junk.map(() => 'bad-input'),
    'no-such-card',
    'saved',
  ]);
});

test('nothing is written for another user, or for a body that is too large', async () => {
  const before = await site.everything();
  const body = (count: number): string => JSON.stringify({ viewerId: userId, operations: Array(count).fill(grade()) });
  const refused = [post(body(5_000)), post(body(51)), post('{')];
  expect((await Promise.all(refused)).map(({ status }) => status)).toEqual([413, 400, 400]);
  expect(await send([grade()], randomUUID())).toBe('somebody-else');
  site.cookies.clear();
  expect(await send([grade()])).toBe('somebody-else');
  expect(await send([grade({ cardId: 'nowhere' })], 'visitor')).toEqual(['no-such-card']);
  expect(await site.everything()).toEqual(before);
});

test('a visitor’s work makes one guest, and a card kept before its grade is not due again', async () => {
  site.cookies.clear();
  const at = Date.now() - dayMs;
  const users = await site.db.user.count();
  const work = (kind: string, input: object): object => ({ reviewId: randomUUID(), kind, input, at });
  await send(
    [work('read', { slug: 'fencing' }), grade({ at: at + 1 }), work('keep', { id: randomUUID(), cardId })],
    'visitor',
  );
  expect(await site.db.user.count()).toBe(users + 1);
  const read = await site.db.lessonRead.findFirstOrThrow({ where: { at: new Date(at) } });
  const state = await site.db.cardState.findFirstOrThrow({ where: { userId: read.userId, version: 2 } });
  expect(state.due.getTime()).toBeGreaterThan(Date.now());
});

test('a visitor whose first answer was lost stays one guest, but the key does not open an account', async () => {
  const body = JSON.stringify({ viewerId: 'visitor', guestKey: randomUUID(), operations: [grade()] });
  async function userAfterPost(): Promise<string> {
    site.cookies.clear();
    await withRequest({ address: 'here' }, () => post(body));
    return (await viewer())!.id;
  }
  const id = await userAfterPost();
  expect(await userAfterPost()).toBe(id);
  expect(await site.db.reviewLog.count({ where: { userId: id } })).toBe(1);
  await site.db.user.update({ where: { id }, data: { email: 'ada@example.org', passwordHash: 'hash' } });
  expect(await userAfterPost()).not.toBe(id);
});

test('every kind of work that is sent twice is stored once', async () => {
  const work = (kind: string, input: object) => ({ kind, input, reviewId: randomUUID(), waited: true });
  const batch = [
    grade(),
    work('read', { slug: 'clocks' }),
    work('keep', { id: randomUUID(), cardId: 'clocks-wall' }),
    work('answer', { id: randomUUID(), quizId: 'fencing-quiz-source', given: [0] }),
    work('prediction', {
      id: randomUUID(),
      demo: 'crash-holder',
      question: 'after-crash',
      given: 'after-lease',
      sureness: 3,
    }),
    work('miss', { kind: 'quiz', id: 'fencing-quiz-source', isShared: true }),
    work('miss', { kind: 'quiz', id: 'fencing-quiz-source', isShared: true }),
    work('miss', { kind: 'point', id: 'conditional-update', of: 'booking' }),
  ];
  expect(await send(batch)).toEqual(batch.map(() => 'saved'));
  const stored = await site.everything();
  expect(await send(batch)).toEqual(batch.map(() => 'saved'));
  expect(await site.everything()).toEqual(stored);
});
