// What static pages learn about the viewer. A request never creates a guest, and returns only the viewer's own data.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { allLessons } from '#lib/node/course/lessons.ts';
import { appendEvent } from '#lib/node/server/cards/reviews.ts';
import { openSite, type Site, sessionCookie } from '#lib/node/server/fresh-site.fixture.ts';
import { storeLessonRead } from '#lib/node/server/lessons/reading.ts';
import { storePuzzle } from '#lib/node/server/puzzles/puzzles.ts';
import { storeAnswer } from '#lib/node/server/quiz/save-answer.ts';
import { startSession } from '#lib/node/server/session/session.ts';
import { GET } from './route.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());
beforeEach(() => site.cookies.clear());

const lesson = allLessons().find((one) => one.quizzes.some((quiz) => quiz.kind === 'single'))!;
/** Reading a chapter adds only its core cards to the deck. */
const cards = lesson.cards.filter(({ core }) => core);
const quiz = lesson.quizzes.find((one) => one.kind === 'single')!;

async function ask(query = '') {
  const response = await GET(new Request(`http://localhost:3000/api/me${query}`));
  return { status: response.status, body: await response.json() };
}
const nobody = {
  now: expect.any(Number),
  who: null,
  due: 0,
  read: [],
  changed: {},
  kept: [],
  answers: [],
  levels: [],
  exercises: [],
};

async function learner(): Promise<string> {
  const user = await site.newUser();
  await storeLessonRead(user, lesson.slug, Date.now());
  await storeAnswer(user, { id: randomUUID(), quizId: quiz.id, given: [0] }, Date.now());
  await storePuzzle(user, 'open-seat', 13, Date.now());
  const bring = { id: randomUUID(), cardId: cards[0]!.id, seenVersion: 'any', kind: 'bring' } as const;
  await appendEvent(user, bring, Date.now());
  return user;
}

test('a newcomer has no user, and the request does not make them a guest', async () => {
  const before = await site.everything();
  expect(await ask()).toEqual({ status: 200, body: nobody });
  expect(await ask(`?lesson=${lesson.slug}`)).toMatchObject({ body: nobody });
  expect(await site.everything()).toEqual(before);
  expect(site.cookies.size).toBe(0);
});

test('a learner gets the lessons they read, the cards they kept, and the answers of the requested lesson', async () => {
  await startSession(await learner());
  const { body } = await ask(`?lesson=${lesson.slug}`);
  expect(body).toMatchObject({
    viewerId: expect.any(String),
    who: { name: null, guest: true },
    due: cards.length,
    read: [lesson.slug],
    kept: cards.map(({ id }) => id),
    answers: [{ quizId: quiz.id, given: [0] }],
    levels: [{ level: 'open-seat', best: 13 }],
  });
  expect((await ask()).body).toMatchObject({ read: [lesson.slug], kept: [cards[0]!.id], answers: [] });
});

test('a card that was set aside does not count as kept, so that its lesson can keep it again', async () => {
  const user = await learner();
  const [first, second, ...others] = cards.map(({ id }) => id) as [string, string];
  for (const cardId of [first, second]) {
    await appendEvent(user, { id: randomUUID(), cardId, seenVersion: 'any', kind: 'aside' }, Date.now());
  }
  await startSession(user);
  const { body } = await ask(`?lesson=${lesson.slug}`);
  expect(body).toMatchObject({ due: cards.length - 2, kept: others });
  await appendEvent(user, { id: randomUUID(), cardId: first, seenVersion: 'any', kind: 'bring' }, Date.now());
  expect((await ask(`?lesson=${lesson.slug}`)).body.kept).toEqual([first, ...others]);
});

test('a learner learns which lessons changed since they read them, and a lesson just read has not changed', async () => {
  const user = await learner();
  const revised = allLessons().filter(({ slug, revised: list }) => list.length > 0 && slug !== lesson.slug);
  const before = revised[0]!;
  const after = revised[1]!;
  await storeLessonRead(user, before.slug, Date.parse(before.revised[0]!.at) - 1);
  await storeLessonRead(user, after.slug, Date.parse(after.revised.at(-1)!.at));
  await startSession(user);
  expect((await ask()).body.changed).toEqual({ [before.slug]: before.revised.length });
  await storeLessonRead(user, before.slug, Date.now());
  expect((await ask()).body.changed).toEqual({});
});

test('a viewer never gets data of another user', async () => {
  await learner();
  await startSession(await site.newUser());
  expect((await ask(`?lesson=${lesson.slug}`)).body).toEqual({
    ...nobody,
    viewerId: expect.any(String),
    who: { name: null, guest: true },
  });
});

test('an invalid cookie names no user', async () => {
  site.cookies.set(sessionCookie, 'garbage');
  expect(await ask()).toMatchObject({ status: 200, body: nobody });
});

test.each([
  '?lesson=nowhere',
  '?lesson=',
  '?lesson=__proto__',
  '?lesson=a&lesson=b',
  '?other=1',
  '?lesson=%00',
  '?__proto__=1',
])('%s is no lesson: no answers, and no error', async (query) => {
  await startSession(await learner());
  expect(await ask(query)).toMatchObject({ status: 200, body: { answers: [] } });
});

test('a lesson’s name that is far too long is refused', async () => {
  await startSession(await learner());
  expect(await ask(`?lesson=${'x'.repeat(81)}`)).toEqual({
    status: 400,
    body: { kind: 'bad-input' },
  });
});

test('the answer never contains the e-mail address of a user with a name, and never a hash', async () => {
  const user = await learner();
  await site.db.user.update({
    where: { id: user },
    data: { email: 'ada@example.org', name: 'Ada', passwordHash: 'scrypt$secret' },
  });
  await startSession(user);
  const { body } = await ask();
  expect(body.who).toEqual({ name: 'Ada', guest: false });
  expect(JSON.stringify(body)).not.toMatch(/scrypt|example\.org/);
});
