// Attempts in a real SQLite file: each id is saved once, and no learner reads another's answers.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { templateOf } from '#lib/node/course/practice/templates.ts';
import { rowSchemas } from '#lib/node/data-file/schemas.ts';
import { findAttempt, listAttempts } from '#lib/node/store/attempts.ts';
import { completed } from '#lib/practice/template/template.fixture.ts';
import { choicesIn, fillingOf } from '#lib/practice/template/template.ts';
import { blanksIn, textOfAnswer } from '#lib/practice/template/whole-answer.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { resultsByQuestion, storeAttempt, storeTicks } from './attempts.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const newUser = () => site.newUser();

const booking = questionById('booking');
const template = templateOf(booking, 'senior');
const holdBlank = blanksIn(booking.answers[0]).find(({ name }) => name === 'expiring-hold');
const choices = choicesIn(fillingOf(template, completed(template, { 'expiring-hold': holdBlank.wrong[0].id })));
type Filled = Parameters<typeof storeAttempt>[1];
const answer = (more: Partial<Filled> = {}): Filled => ({
  id: randomUUID(),
  questionId: 'booking',
  level: 'senior',
  choices,
  seconds: 61,
  ...more,
});

test('an attempt is stored with its paragraph and score, and its missed blank becomes a card once', async () => {
  const userId = await newUser();
  const input = answer({ choices: { ...choices, unknown: 'dropped' } });
  for (const now of [1, 2]) expect(await storeAttempt(userId, input, now)).toMatchObject({ kind: 'saved' });
  expect(await findAttempt(userId, 'booking', input.id)).toMatchObject({
    isSpoken: false,
    blanks: { level: 'senior', choices: String(new URLSearchParams(choices)) },
    paragraph: textOfAnswer(booking.answers[0]),
    seconds: 61,
    ticked: [0, 1, 2, 4],
    mistakes: 1,
    at: new Date(1),
  });
  const cards = (await site.db.reviewLog.findMany({ where: { userId } })).map(({ cardId }) => cardId);
  expect(cards).toEqual(['missed-blank-booking-none-expiring-hold']);
});

test('recalled words join their attempt in any order of saves, and a second text is kept too', async () => {
  for (const order of [
    [undefined, 'One.', undefined, 'One.', 'Two.', 'Two.'],
    ['One.', undefined, 'Two.', 'One.'],
  ]) {
    const userId = await newUser();
    const input = answer();
    for (const [now, recalled] of order.entries())
      expect(await storeAttempt(userId, { ...input, recalled }, now)).toMatchObject({ kind: 'saved' });
    expect((await listAttempts(userId)).map(({ blanks }) => blanks.recalled)).toEqual(['Two.', 'One.']);
  }
});

test.each([
  ['stored', { ticked: [], mistakes: null }],
  ['any-hold', { ticked: [0, 1, 2, 4], mistakes: 1 }],
])('the choices of an earlier template are saved, and can fail but not pass (%s)', async (way, score) => {
  const userId = await newUser();
  const former = { lock: 'owner', 'conditional-update': 'in-turn', 'expiring-hold': way };
  await storeAttempt(userId, answer({ choices: former }), 1);
  expect(await listAttempts(userId)).toMatchObject([
    {
      ...score,
      blanks: { choices: String(new URLSearchParams(former)) },
      paragraph: expect.stringContaining('one owner'),
    },
  ]);
});

test('an import keeps the level, the choices and the recalled words', async () => {
  const userId = await newUser();
  await storeAttempt(userId, answer({ recalled: 'a'.repeat(6000) }), 1);
  const { blanks } = await site.db.attempt.findFirstOrThrow({ where: { userId } });
  expect(rowSchemas(1).Attempt.shape.blanks.parse(JSON.parse(blanks))).toBe(blanks);
});

test('saving the same id twice, even at the same moment, keeps one attempt with its first text', async () => {
  const user = await newUser();
  const input = answer();
  const results = await Promise.all([1, 2, 3].map((now) => storeAttempt(user, input, now)));
  expect(results.map((result) => result.kind)).toEqual(['saved', 'saved', 'saved']);
  const other = { ...input, choices: { ...choices, 'expiring-hold': 'stored' } };
  expect(await storeAttempt(user, other, 9)).toEqual({ kind: 'id-taken' });
  const kept = await listAttempts(user, 'booking');
  expect(kept).toHaveLength(1);
  expect(kept[0]?.mistakes).toBe(1);
});

test('other users can neither read, tick nor overwrite an attempt', async () => {
  const owner = await newUser();
  const stranger = await newUser();
  const input = answer();
  await storeAttempt(owner, input, 1);
  expect(await findAttempt(stranger, 'booking', input.id)).toBeNull();
  expect(await listAttempts(stranger, 'booking')).toEqual([]);
  expect(await storeTicks(stranger, { id: input.id, questionId: 'booking', ticked: [0] }, Date.now())).toEqual({
    kind: 'no-such-attempt',
  });
  expect(await storeAttempt(stranger, input, 2)).toEqual({ kind: 'id-taken' });
  expect(await resultsByQuestion(stranger)).toEqual({});
  await storeAttempt(stranger, { ...input, recalled: 'Not the owner’s.' }, 3);
  expect((await findAttempt(owner, 'booking', input.id))?.blanks.recalled).toBeUndefined();
  expect((await findAttempt(owner, 'booking', input.id))?.ticked).toEqual([0, 1, 2, 4]);
});

test('an attempt is found only under its own question, and an unknown question saves nothing', async () => {
  const user = await newUser();
  const input = answer();
  await storeAttempt(user, input, 1);
  expect(await findAttempt(user, 'payments', input.id)).toBeNull();
  expect(await storeAttempt(user, answer({ questionId: 'nope' }), 1)).toEqual({ kind: 'no-such-question' });
  expect(await site.db.attempt.count({ where: { userId: user } })).toBe(1);
});

test('ticks are stored in order and once each, without points that do not exist', async () => {
  const user = await newUser();
  const input = answer();
  await storeAttempt(user, input, 1);
  expect(await storeTicks(user, { id: input.id, questionId: 'booking', ticked: [3, 0, 3, 40] }, Date.now())).toEqual({
    kind: 'saved',
  });
  expect((await findAttempt(user, 'booking', input.id))?.ticked).toEqual([0, 3]);
  expect(await storeTicks(user, { id: input.id, questionId: 'booking', ticked: [] }, Date.now())).toEqual({
    kind: 'saved',
  });
  expect((await findAttempt(user, 'booking', input.id))?.ticked).toEqual([]);
});

test('the result counts attempts and takes the latest', async () => {
  const user = await newUser();
  const first = answer();
  const second = answer();
  await storeAttempt(user, first, 1_000);
  await storeAttempt(user, second, 2_000);
  await storeAttempt(user, answer({ questionId: 'leader', level: 'mid' }), 500);
  await storeTicks(user, { id: first.id, questionId: 'booking', ticked: [0, 1, 2] }, Date.now());
  await storeTicks(user, { id: second.id, questionId: 'booking', ticked: [5] }, Date.now());
  expect(await resultsByQuestion(user)).toEqual({
    booking: { attempts: 2, last: new Date(2_000), help: 'template', isWeak: true },
    leader: { attempts: 1, last: new Date(500), help: 'template', isWeak: true },
  });
  expect((await listAttempts(user, 'booking')).map((one) => one.id)).toEqual([second.id, first.id]);
});
