// Where the grader misreads an answer, the verdict only asks, and the learner's pick or No decides.
// @module-tag slow
import { expect, test } from 'vitest';
import { beginInterview } from '#lib/practice/interview/begin.ts';
import { mistakesOf } from '#lib/practice/interview/findings.ts';
import { confirmed, finish, no, tasksIn, tryMove, yes } from '#lib/practice/interview/interview.fixture.ts';
import { judgedAnswerOf } from '#lib/practice/verdict/judged.ts';
import { nearestTo, sentencesOf } from '#lib/practice/verdict/needs.ts';
import { isNearlyReady, shortfallOf } from '#lib/practice/verdict/ready.ts';
import { missedIn } from '#lib/practice/verdict/score.ts';
import { summaryOf } from '#lib/practice/verdict/wording.ts';
import { turnOf } from './grader.fixture.ts';
import * as texts from './misread.fixture.ts';
import { questionById } from './questions.ts';

const whichLock = questionById('which-lock');
const leader = questionById('leader');

const after = (question, start, ...moves) => moves.reduce((now, move) => tryMove(now, move, question), start);

/** `ways` has the learner's picks by point. Every other pick is right. */
function answered(question, text, ways = {}) {
  const begun = beginInterview(question, turnOf(question.id, text), 'senior');
  const picks = Object.entries(ways).map(([point, way]) => ({ kind: 'choose', point, way }));
  return finish(
    question,
    after(question, begun, ...picks),
    Object.fromEntries(question.points.map(({ id }) => [id, 'right'])),
  );
}

function shownOn(question, interview, id) {
  const answer = judgedAnswerOf(question, interview);
  const point = answer.points.find((one) => one.id === id);
  return { ...point, nearest: nearestTo(answer, point), sentences: sentencesOf(answer) };
}

test('a second try with fencing tokens leaves the flawed pick behind, and mends it after a Yes', () => {
  const first = answered(whichLock, texts.etcdWithoutTokens, { fencing: 'checks-first' });
  expect(tasksIn(first, whichLock)).toEqual(['fix fencing', 'ask not-redlock']);
  expect(missedIn(whichLock, first)).toMatchObject([{ id: 'fencing' }]);
  const again = after(whichLock, first, { kind: 'repair', ...turnOf('which-lock', texts.etcdWithTokens) });
  expect(tasksIn(again, whichLock)).toEqual([
    'ask fencing',
    'confirm not-redlock',
    'confirm lock-choice',
    'confirm renewal',
  ]);
  const { nearest, isMended } = shownOn(whichLock, again, 'fencing');
  expect([nearest, isMended]).toEqual([expect.stringMatching(/^Both databases reject/), false]);
  const mended = confirmed(whichLock, after(whichLock, again, yes('fencing', nearest)));
  expect(summaryOf(judgedAnswerOf(whichLock, mended))).toBe('Fixed in a later try');
  expect([isNearlyReady(whichLock, mended), shortfallOf(whichLock, mended)]).toEqual([true, 'flaw']);
});

test.each([
  ['rejecting Redlock', 'which-lock', texts.advisoryLock, 'not-redlock', 'it has known safety problems'],
  ['a cap on renewals', 'redis-lock', texts.cappedRenewals, 'renewal', 'renewed every 10 seconds'],
])('%s is no mistake, and a Yes to that sentence ends the question', (_, id, text, point, words) => {
  const question = questionById(id);
  const done = answered(question, text);
  const { nearest } = shownOn(question, done, point);
  expect([mistakesOf(question, done), missedIn(question, done)]).toEqual([[], []]);
  expect(tasksIn(done, question)).toContain(`ask ${point}`);
  expect(nearest).toContain(words);
  expect(tasksIn(after(question, done, yes(point, nearest)), question).join()).not.toContain(point);
});

test('a leader on Redis is told nothing from a design with another product', () => {
  const done = answered(leader, texts.redisLeader, { 'epoch-check': 'leader-compares', 'step-down': 'on-doubt' });
  expect(tasksIn(done, leader)[0]).toBe('fix epoch-check');
  expect(shownOn(leader, done, 'epoch-check').advice).toContain('fencing token');
  for (const { advice } of judgedAnswerOf(leader, done).points) expect(advice).not.toMatch(/zxid|znode|ZooKeeper|etcd/);
});

test.each([
  ['choosing Redlock', whichLock, texts.hardenedRedlock, 'not-redlock'],
  ['a token that no store checks', leader, texts.uncheckedFence, 'epoch-check'],
])('right picks do not make %s enough for either day', (_, question, text, point) => {
  const done = answered(question, text);
  expect(tasksIn(done, question)).toContain(`confirm ${point}`);
  expect([shortfallOf(question, done), isNearlyReady(question, done)]).toEqual(['unconfirmed', false]);
  const denied = confirmed(question, after(question, done, no(point)));
  expect(tasksIn(denied, question)[0]).toBe(`add ${point}`);
  expect([shortfallOf(question, denied), isNearlyReady(question, denied)]).toEqual(['left-out', false]);
});

test('a unique index that the grader does not hear is asked about, and a Yes to it is enough', () => {
  const booking = questionById('booking');
  const point = 'conditional-update';
  const done = confirmed(booking, answered(booking, texts.uniqueIndex, { [point]: 'insert' }));
  expect([tasksIn(done, booking)[0], missedIn(booking, done)]).toEqual([`ask ${point}`, []]);
  const sentence = shownOn(booking, done, point).sentences.find((one) => one.includes('unique index'));
  expect(shortfallOf(booking, after(booking, done, yes(point, sentence)))).toBeNull();
});
