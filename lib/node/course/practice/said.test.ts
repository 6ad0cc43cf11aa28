// What the verdict makes of real words: it misses no deciding point that was left out, and shows what was dictated.
// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { beginInterview } from '#lib/practice/interview/begin.ts';
import { canAnswer, finish, pick, play } from '#lib/practice/interview/interview.fixture.ts';
import { turnOf as heardTurnOf } from '#lib/practice/interview/interview.ts';
import { isHeard, wordsOn } from '#lib/practice/interview/said.ts';
import { textOfAnswer } from '#lib/practice/template/whole-answer.ts';
import { fromMemoryVerdictOf } from '#lib/practice/verdict/from-memory.ts';
import { mistakesOf, verdictOf } from '#lib/practice/verdict/verdict.ts';
import { turnOf } from './grader.fixture.ts';
import { hearAnswer } from './grader.ts';
import { allQuestions, questionById } from './questions.ts';

const linesOf = (file) =>
  readFileSync(file, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

/** Model-labelled. Each is a good answer without one deciding point. */
const omissions = linesOf(new URL('omissions.jsonl', import.meta.url));

function withRightPicks(question, turn, earlier = []) {
  const right = Object.fromEntries(question.points.map(({ id }) => [id, 'right']));
  return finish(question, beginInterview(question, turn, 'senior', {}, earlier), right);
}

test.each(allQuestions())('right picks never make $id ready without a deciding point', (question) => {
  const whole = withRightPicks(question, turnOf(question.id, textOfAnswer(question.answers[0])));
  expect(canAnswer(question, whole)).toBe(true);
  const written = omissions.filter((one) => one.question === question.id);
  expect(written.length).toBeGreaterThan(0);
  const { text, hearing } = whole.answer;
  const turns = [
    ...written.map((one) => turnOf(question.id, one.text)),
    ...question.deciding.map((id) =>
      heardTurnOf(text, { ...hearing, points: hearing.points.filter((one) => one.id !== id) }),
    ),
  ];
  for (const turn of turns)
    for (const earlier of [[], [whole]]) {
      const done = withRightPicks(question, turn, earlier);
      expect(canAnswer(question, done), turn.text).toBe(false);
      expect(verdictOf(question, done).heading).toMatch(/^The site did not hear|^There may be a flaw/);
    }
});

const dictated = (text) =>
  text
    .toLowerCase()
    .replace(/[^\p{L}\p{N}’']+/gu, ' ')
    .trim();

test('in dictated right answers, nine of ten stated points are shown as heard, with their words', {
  timeout: 60_000,
}, () => {
  const shown = linesOf('e2e/bench/grader/unseen.jsonl')
    .filter(
      ({ kind, design, misconceptions }) =>
        design === 'safe' && !kind.startsWith('reply') && misconceptions.length === 0,
    )
    .flatMap(({ question: id, text, point_ids: stated }) => {
      const question = questionById(id);
      const turn = turnOf(id, dictated(text));
      return question.points.flatMap((point) => (stated.includes(point.id) ? [wordsOn(question, turn, point)] : []));
    });
  expect(shown.length).toBeGreaterThan(300);
  expect(shown.filter(isHeard).length / shown.length).toBeGreaterThanOrEqual(0.9);
});

test('a template said from memory in other words shows them beside their points', () => {
  const leader = questionById('leader');
  const text =
    "so i'd go with etcd since it's consensus backed and i care about being right here fifteen second lease keep alive " +
    'every five if the leader dies somebody else picks it up you can still get two leaders after a gc pause so each ' +
    'one gets a number that only goes up and the store throws away anything with an older number';
  const { heading, rows } = fromMemoryVerdictOf(leader, leader.answers[0], 'senior', turnOf('leader', text));
  expect(heading).toBe('Check your words');
  expect(Object.fromEntries(rows.map(({ id, words }) => [id, words?.text]))).toEqual({
    'lease-timing': expect.stringContaining('fifteen second lease'),
    'split-brain': expect.stringContaining('two leaders'),
    'epoch-check': expect.stringContaining('older number'),
    'step-down': undefined,
  });
});

test('“we refund them” says nothing against the way that the seat is taken', () => {
  const booking = questionById('booking');
  const begun = beginInterview(booking, turnOf('booking', textOfAnswer(booking.answers[0])), 'senior');
  const text = 'we refund them';
  const reply = { kind: 'say', to: 'payment-order', text, hearing: hearAnswer('booking', text, 'payment-order') };
  expect(mistakesOf(booking, play(begun, reply, pick('conditional-update')))).toEqual([]);
});
