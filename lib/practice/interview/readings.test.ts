import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { judgedAnswerOf } from '../verdict/judged.ts';
import { isNearlyReady, shortfallOf } from '../verdict/ready.ts';
import { missedIn, scoreOf } from '../verdict/score.ts';
import { goodLineOf, limitsOf } from '../verdict/wording.ts';
import { findingsOf, isOpen, mistakesOf } from './findings.ts';
import {
  begin,
  canAnswer,
  confirmed,
  dismissAll,
  finish,
  next,
  no,
  pick,
  play,
  repair,
  replyToAll,
  rubric,
  say,
  tasksIn,
  tryMove,
  yes,
} from './interview.fixture.ts';
import { latestAnswerOf, readResults } from './interview.ts';
import { receiveReading } from './moves.ts';
import { answerIdOf, backAt, readerOfLatest } from './own-words.ts';
import { pickResults } from './picks.ts';
import { transcriptOf } from './transcript.ts';

const ids = rubric.points.map(({ id }) => id);
const id = 'expiring-hold';
const breakingCase = 'Ana pays late. She takes Ben’s seat.';
const asked = replyToAll(begin(...ids));

function readingFor(interview, results = {}, model = 'big') {
  const points = ids.map((one) => [
    one,
    { result: results[one] ?? 'right', quote: `On ${one}`, ...(results[one] === 'flawed' && { breakingCase }) },
  ]);
  return {
    answerId: answerIdOf(interview),
    model,
    points: Object.fromEntries(points),
    whatIf: 'What if it rains?',
    whatIfReply: 'I stay in.',
  };
}
const read = (interview, results = {}) => receiveReading(rubric, interview, readingFor(interview, results));
const paste = (interview, results = {}) =>
  play(interview, { kind: 'paste', reading: readingFor(interview, results, null) });
function readWith(interview, point) {
  const reading = readingFor(interview);
  return receiveReading(rubric, interview, { ...reading, points: { ...reading.points, [id]: point } });
}
const findingOn = (interview, wanted = id) => findingsOf(rubric, interview).find(({ point }) => point.id === wanted);
const openIn = (interview) =>
  findingsOf(rubric, interview)
    .filter(isOpen)
    .map(({ point }) => point.id);

const limitsIn = (interview) => limitsOf(judgedAnswerOf(rubric, interview), readerOfLatest(interview));
const pointIn = (interview) => judgedAnswerOf(rubric, interview).points.find((point) => point.id === id);
const isCovered = (interview) => isNearlyReady(rubric, confirmed(rubric, interview));

test('a reading leaves unsure and missing points to the learner, and the verdict names the reader', () => {
  expect(openIn(read(asked, { [id]: 'unsure', 'payment-order': 'missing' }))).toEqual([id, 'payment-order']);
  expect(goodLineOf(judgedAnswerOf(rubric, read(asked)))).toMatch(/^Good point: /);
  expect(limitsIn(read(asked))).toBe('big read your words. It can be wrong.');
  expect(limitsIn(paste(asked))).toBe('Your chat read your words. It can be wrong.');
});

test('a reading replaces the picks, but not the Yes', () => {
  expect([shortfallOf(rubric, read(asked)), canAnswer(rubric, read(asked))]).toEqual(['unconfirmed', true]);
});

test.each(ids)('a flaw in %s fails the answer, leads the verdict, and becomes a card', (flawed) => {
  const kept = read(asked, { [flawed]: 'flawed' });
  expect([isCovered(kept), tasksIn(kept)[0]]).toEqual([false, `check ${flawed}`]);
  expect(mistakesOf(rubric, kept)).toEqual([breakingCase]);
  expect(missedIn(rubric, kept)).toMatchObject([{ id: flawed }]);
});

test('a pick settles what a reading has left, and a reading settles “Something else”', () => {
  const partly = finish(rubric, read(asked, { [id]: 'unsure' }));
  const settled = paste(finish(rubric, asked, { [id]: 'other' }));
  expect([partly, settled].map(pointIn)).toMatchObject([
    { result: 'right', by: 'pick' },
    { result: 'right', by: 'reading' },
  ]);
  expect([partly, settled].every((one) => canAnswer(rubric, one))).toBe(true);
});

test('a dismissed flaw leaves its point unjudged, and a pick after it is not enough', () => {
  const dismissed = dismissAll(read(asked, { [id]: 'flawed' }));
  expect([dismissed.stage, findingOn(dismissed).state]).toEqual(['end', 'other']);
  const picked = confirmed(rubric, play(dismissed, pick(id)));
  expect([findingOn(picked).state, shortfallOf(rubric, picked), isCovered(picked)]).toEqual([
    'right',
    'unproven',
    false,
  ]);
});

test('a point that a reading calls missing is picked and then asked about, and only the learner says No', () => {
  const picked = finish(rubric, read(asked, { [id]: 'missing' }));
  expect([tasksIn(picked)[0], missedIn(rubric, picked), canAnswer(rubric, picked)]).toEqual([`ask ${id}`, [], false]);
  expect(canAnswer(rubric, play(picked, yes(id)))).toBe(true);
  expect(missedIn(rubric, play(picked, no(id)))).toMatchObject([{ id }]);
});

test('a pasted reading that misses a point asks again after a Yes', () => {
  const doubted = paste(confirmed(rubric, finish(rubric, asked)), { [id]: 'missing' });
  expect([tasksIn(doubted), tasksIn(play(doubted, yes(id)))]).toEqual([[`ask ${id}`], []]);
});

test('a late flaw takes the praise from a right pick, also after a Yes', () => {
  const late = read(confirmed(rubric, finish(rubric, asked)), { [id]: 'flawed' });
  expect([late.stage, findingOn(late).state]).toEqual(['end', 'flawed']);
  expect([tasksIn(late), shortfallOf(rubric, late), isCovered(late)]).toEqual([[`check ${id}`], 'flaw', false]);
});

test('a rule’s fault gets its pick although the model says “right”, and the pick decides', () => {
  const { id: fault, fixedBy } = rubric.mistakes[0];
  const contested = read(replyToAll(begin(...ids, fault)));
  expect(openIn(contested)).toEqual([fixedBy[0]]);
  const after = (result) => play(contested, pick(fixedBy[0], result), yes(fixedBy[0]));
  expect(['right', 'flawed'].map((result) => canAnswer(rubric, after(result)))).toEqual([true, false]);
});

test('a later try asks for no picks, and is not called read', () => {
  const unread = play(read(asked), repair(...ids, 'more'));
  expect(limitsIn(unread)).toBe('We looked for the parts of a full answer, but did not judge your words.');
  expect([unread.stage, read(unread, { [id]: 'unsure' }).stage]).toEqual(['end', 'end']);
});

test.each([
  ['flaw', read(asked, { [id]: 'flawed' })],
  ['flawed pick', finish(rubric, asked, { [id]: 'flawed' })],
])('a reading of added words clears a %s, but mends it only with a Yes, and not in the first answer', (_, before) => {
  const repaired = play(before, repair(...ids, 'more'));
  expect(mistakesOf(rubric, read(repaired))).toHaveLength(1);
  const reread = readWith(repaired, { result: 'right', quote: 'On more' });
  expect([mistakesOf(rubric, reread), pointIn(reread).isMended, isCovered(reread)]).toEqual([[], false, false]);
  const mended = play(reread, yes(id, 'On more.'));
  expect([pointIn(mended).isMended, isCovered(mended)]).toEqual([true, true]);
  expect([canAnswer(rubric, mended), missedIn(rubric, mended).length]).toEqual([false, 1]);
});

test('no edits, picks or failed readings clear a flaw, and a dismissal does', { tags: 'slow' }, async () => {
  const { text: first } = asked.answer;
  const place = fc.oneof(
    fc.nat(first.length),
    fc.nat(id.length).map((at) => first.indexOf(id) + at),
  );
  const edits = fc.array(fc.tuple(place, fc.nat(30), fc.string()), { minLength: 1, maxLength: 6 });
  await fc.assert(
    fc.property(edits, (made) => {
      let now = paste(asked, { [id]: 'flawed' });
      for (const [at, length, typed] of made) {
        const { text } = latestAnswerOf(now);
        now = play(now, { ...repair(...ids), text: text.slice(0, at) + typed + text.slice(at + length) }, pick(id));
        now = receiveReading(rubric, now, { answerId: answerIdOf(now), model: 'big', points: {}, failure: 'Busy.' });
        expect([isCovered(now), mistakesOf(rubric, now)]).toEqual([false, [breakingCase]]);
      }
      expect(mistakesOf(rubric, dismissAll(now))).toEqual([]);
    }),
    { seed: 1, numRuns: 60 },
  );
});

test('asking a second reader does not clear a flaw', () => {
  expect(openIn(paste(paste(read(asked, { [id]: 'flawed' }))))).toEqual([id]);
});

const done = finish(rubric, asked);
const edited = (interview) => finish(rubric, play(interview, repair(...ids, 'thanks')));
const flawed = { [id]: 'flawed' };

test.each([
  ['it arrives after an edit', () => receiveReading(rubric, edited(done), readingFor(asked, flawed))],
  ['the reading with a reply lacks it', () => read(play(read(begin(...ids), flawed), say('dunno'), next))],
  ['the repair is called right for its old words', () => read(play(read(asked, flawed), repair(...ids, 'thanks')))],
  [
    'it was misquoted before a reply',
    () => read(play(readWith(begin(...ids), { result: 'unsure', quote: '', breakingCase }), say('dunno'), next)),
  ],
  ['a second reader lacks it, after a right pick', () => paste(paste(done, flawed))],
  ['it is above the level, and other words change', () => edited(paste(done, { 'lock-optional': 'flawed' }))],
  [
    'the learner has overruled another one',
    () => paste(play(done, { kind: 'dismiss', finding: { of: 'flaw', gap: id, quote: 'other words' } }), flawed),
  ],
])('a flaw whose words stand still counts if %s', (_, make) => {
  expect(isCovered(make())).toBe(false);
  expect(mistakesOf(rubric, make())).toEqual([breakingCase]);
});

test('a flaw that is found after an edit counts against the first answer, which had it too', () => {
  expect(scoreOf(rubric, paste(edited(done), flawed))).toEqual({ ticked: [0, 1, 2, 4], mistakes: 1 });
});

test('a dismissed flaw stays so after an edit elsewhere', () => {
  expect(mistakesOf(rubric, read(edited(dismissAll(read(done, flawed))), flawed))).toEqual([]);
});

test('a proposed question comes before “Why not …?”, with its writer’s reply, and is not asked without one', () => {
  const begun = begin(...ids);
  const closing = (start) => transcriptOf(rubric, finish(rubric, play(start, { ...say(id), isRead: true }))).slice(5);
  expect(closing(read(begun))).toMatchObject([
    { question: 'What if it rains?', strong: { writer: 'big', text: 'I stay in.' } },
    { question: rubric.whyNot.ask },
  ]);
  expect(closing(receiveReading(rubric, begun, { ...readingFor(begun), whatIfReply: undefined }))).toHaveLength(1);
});

test('no question is proposed to a browser without the reading, after the last one, or in a return', () => {
  const isProposed = (move, begun = begin(...ids)) => play(read(begun), move).whatIfs.length > begun.whatIfs.length;
  const withReading = { ...next, isRead: true };
  expect([withReading, next, { ...withReading, to: 'why-not' }].map((move) => isProposed(move))).toEqual([
    true,
    false,
    false,
  ]);
  expect(isProposed(withReading, { ...begin(...ids), known: {} })).toBe(false);
});

test('a reply brings back no pick that the first reading has spared, and is not called read', () => {
  const replied = replyToAll(play(read(begin(...ids), { [id]: 'unsure' }), say('more')));
  expect(openIn(replied)).toEqual([id]);
  expect(limitsIn(finish(rubric, replied))).toBe('We checked your picks, not your words.');
  expect(answerIdOf(backAt(replied, answerIdOf(asked)))).toBe(answerIdOf(asked));
});

test('a reading that finds the deciding point only in a reply does not make the answer enough', () => {
  const replied = replyToAll(play(begin(...ids.filter((one) => one !== id)), { ...say(id), to: id }));
  expect([findingOn(read(replied)).state, canAnswer(rubric, read(replied))]).toEqual(['right', false]);
});

test('whenever a reading arrives, the presses made without it apply and their misses stand', {
  tags: 'slow',
}, async () => {
  const anyId = fc.constantFrom(...ids);
  const press = fc.oneof(
    fc.constant(next),
    fc.tuple(anyId, fc.constantFrom(...pickResults)).map((one) => pick(...one)),
  );
  const said = fc.subarray([...ids, ...rubric.mistakes.slice(0, 2).map((one) => one.id)]);
  await fc.assert(
    fc.property(
      said,
      fc.array(press, { minLength: 30, maxLength: 50 }),
      fc.nat(29),
      fc.dictionary(anyId, fc.constantFrom(...readResults)),
      (words, presses, arrival, results) => {
        let browser = begin(...words);
        let server = browser;
        for (const [at, move] of presses.entries()) {
          if (at === arrival) server = read(server, results);
          const after = tryMove(browser, move);
          if (after) [browser, server] = [after, tryMove(server, move)];
          expect([server?.replies, server?.picks]).toEqual([browser.replies, browser.picks]);
        }
        for (const { point, pick } of findingsOf(rubric, browser))
          if (['flawed', 'missing'].includes(pick?.result)) expect(missedIn(rubric, server)).toContain(point);
      },
    ),
    { numRuns: 40, seed: 1 },
  );
});

test('an omission is asked about if it is found only after a later try, and outlasts an unsure reader', () => {
  const edited = play(confirmed(rubric, finish(rubric, asked)), repair(...ids, 'more'));
  expect([edited, paste(edited, { [id]: 'missing' })].map((one) => canAnswer(rubric, one))).toEqual([true, true]);
  expect(tasksIn(paste(edited, { [id]: 'missing' }))[0]).toBe(`ask ${id}`);
  expect(tasksIn(paste(paste(done, { [id]: 'missing' }), { [id]: 'unsure' }))[0]).toBe(`ask ${id}`);
});

test('an edit does not bring back a flaw that was dismissed before it', () => {
  const dismissed = dismissAll(read(asked, { [id]: 'flawed' }));
  expect(scoreOf(rubric, play(dismissed, repair(...ids, 'more')))).toEqual(scoreOf(rubric, dismissed));
});
