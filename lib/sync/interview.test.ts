// Two devices make moves on one interview, without seeing each other's.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { interviewSchema } from '#lib/node/data-file/interview.ts';
import { mistakesOf } from '#lib/practice/interview/findings.ts';
import {
  begin,
  canAnswer,
  finish,
  next,
  no,
  pick,
  play,
  repair,
  rubric,
  say,
  yes,
} from '#lib/practice/interview/interview.fixture.ts';
import { maxValues, ownDesignGap, repliesOf } from '#lib/practice/interview/interview.ts';
import { advance, receiveReading } from '#lib/practice/interview/moves.ts';
import { answerIdOf } from '#lib/practice/interview/own-words.ts';
import { competingRepairsOf, transcriptOf } from '#lib/practice/interview/transcript.ts';
import { mergeInterviews } from './interview.ts';

const ids = rubric.points.map(({ id }) => id);
const begun = begin(...ids);
const [first, second] = begun.whatIfs.map(({ gap }) => gap);
const add = (start, move, at) => advance(rubric, start, { to: first, ...move }, { id: `at-${at}`, at });
const merged = (one, other) => mergeInterviews(rubric, one, other);
const readingOf = (interview, read) => ({ answerId: answerIdOf(interview), model: null, points: { [ids[0]]: read } });
const paste = (interview, read) => ({ kind: 'paste', reading: readingOf(interview, read) });

test('moves give one interview in any order, also when they are repeated or split between two copies', async () => {
  const moves = [
    say('one'),
    say('two'),
    next,
    { ...next, to: second },
    { ...pick(ids[0]), answerId: 'seen' },
    { ...pick(ids[0], 'flawed'), answerId: 'seen' },
    { ...repair('three'), basedOn: null },
    { ...repair('four'), basedOn: null },
    { kind: 'dismiss', finding: { of: 'flaw', gap: ids[0], quote: '' } },
    yes(ids[0]),
    no(ids[0]),
    paste(begun, { result: 'flawed', quote: '', breakingCase: 'It breaks.' }),
    paste(begun, { result: 'right', quote: 'On' }),
  ];
  const after = (times) => times.reduce((now, at) => add(now, moves[at], at), begun);
  const whole = after([...moves.keys()]);
  expect(interviewSchema.parse(whole)).toEqual(whole);
  const orders = fc.shuffledSubarray([...moves.keys()], { minLength: moves.length });
  for (const order of await fc.sample(orders, { seed: 1, numRuns: 15 })) {
    const one = after(order.slice(0, 6));
    const other = after(order.slice(5));
    for (const result of [after([...order, ...order]), merged(one, other), merged(whole, one)])
      expect(result).toEqual(whole);
  }
});

test.each([
  ['a reply', say('early'), ['On early.', 'On late.'], ['On early.']],
  ['a skip', next, ['On late.'], []],
])('a reply after %s is shown, and earns nothing', (_, move, shown, counted) => {
  const both = add(add(begun, say('late'), 2), move, 1);
  expect(transcriptOf(rubric, both).map(({ reply }) => reply)).toEqual(shown);
  expect(repliesOf(both).map(({ text }) => text)).toEqual(counted);
});

const replied = (...words) => finish(rubric, add(begun, say(...words), 5));
const withPaste = (start, read) => play(start, paste(start, read));

test('an earlier reply from another device does not turn a flaw into a pass', () => {
  const flawed = withPaste(replied('a bad idea'), { result: 'flawed', quote: 'On a bad idea', breakingCase: 'No.' });
  expect([replied('more'), flawed].map((one) => canAnswer(rubric, add(one, say('fine'), 1)))).toEqual([true, false]);
});

test('a flawed pick counts, also if it is older than a full list of right ones', () => {
  const done = replied();
  const picks = Array.from({ length: maxValues.picks }, (_, at) => ({
    ...done.picks[at % 5],
    id: `${at}`,
    at: 9 + at,
  }));
  expect(mistakesOf(rubric, add({ ...done, picks }, pick(ids[0], 'flawed'), 1))).toHaveLength(1);
});

test('two repairs of one text compete, and a repair of a repair does not', () => {
  const once = add(begun, { ...repair('phone'), basedOn: null }, 1);
  const competing = (basedOn) => competingRepairsOf(add(once, { ...repair('laptop'), basedOn }, 2));
  expect([null, 'at-1'].map(competing)).toMatchObject([[{ text: 'On phone.' }], []]);
});

test('each reply stays under its own question, when only one device has had a proposed one', () => {
  const proposal = { whatIf: 'What if it rains?', whatIfReply: 'I stay in.', points: {} };
  const read = receiveReading(rubric, begun, { ...readingOf(begun), ...proposal });
  const laptop = add(add(read, { ...next, isRead: true }, 1), { ...say('rain'), to: ownDesignGap }, 2);
  const reply = { ...say('second'), to: second };
  for (const both of [add(laptop, reply, 3), merged(add(begun, reply, 3), laptop)])
    expect(transcriptOf(rubric, both).slice(1)).toMatchObject([
      { question: proposal.whatIf, reply: 'On rain.' },
      { question: rubric.points[1].ask, reply: 'On second.', isLate: false },
    ]);
});

test('in any order, a copy with the card of a No does not bring it back once the No is taken back', () => {
  const denied = { ...play(finish(rubric, begun), no(ids[0]), no(ids[1])), cards: ids.slice(0, 2) };
  const takenBack = { ...play(denied, yes(ids[0], '')), cards: [ids[1]] };
  expect([merged(denied, takenBack).cards, merged(takenBack, denied).cards]).toEqual([[ids[1]], [ids[1]]]);
});

test('in any order, ways that were seen stay so, and an answer that needed no Yes still needs none', () => {
  const { needsYes: _, ...finishedEarlier } = finish(rubric, begun);
  const other = { ...begun, hasSeenWays: true };
  for (const result of [merged(finishedEarlier, other), merged(other, finishedEarlier)])
    expect(interviewSchema.parse(result)).toMatchObject({ stage: 'end', hasSeenWays: true });
  for (const result of [merged(finishedEarlier, other), merged(other, finishedEarlier)])
    expect(result.needsYes).toBeUndefined();
});
