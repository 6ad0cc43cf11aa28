import fc from 'fast-check';
import { expect, test } from 'vitest';
import { findingsOf, isOpen } from './findings.ts';
import { begin, check, finish, keep, next, play, repair, rubric, say } from './interview.fixture.ts';
import { checkResults, latestAnswerOf, readResults } from './interview.ts';
import { fixesOf } from './kept.ts';
import { advance, receiveReading } from './moves.ts';
import { answerIdOf } from './own-words.ts';
import { doubtAbout } from './readings.ts';
import { missedIn, scoreOf } from './score.ts';
import { canAnswer, verdictOf } from './verdict.ts';

const ids = rubric.points.map(({ id }) => id);
const id = 'expiring-hold';
const breakingCase = 'Ana pays late. She takes Ben’s seat.';
const asked = play(begin(...ids), next, next);

function readingFor(interview, results = {}, model = 'big') {
  const points = ids.map((one) => [
    one,
    { result: results[one] ?? 'right', quote: `On ${one}`, ...(results[one] === 'flawed' && { breakingCase }) },
  ]);
  return { answerId: answerIdOf(interview), model, points: Object.fromEntries(points), whatIf: 'What if it rains?' };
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

test('a reading leaves only unsure points to the learner, and the verdict names the reader', () => {
  expect(openIn(read(asked, { [id]: 'unsure', 'payment-order': 'missing' }))).toEqual([id]);
  expect(verdictOf(rubric, play(read(asked), keep))).toMatchObject({
    isMet: true,
    basis: 'Your answer was read by big.',
  });
  expect(verdictOf(rubric, paste(asked)).basis).toBe('Your answer was read by your chat.');
});

test.each(ids)('a flaw in %s fails the answer, is to fix, and becomes a card', (flawed) => {
  const kept = play(read(asked, { [flawed]: 'flawed' }), keep);
  expect(verdictOf(rubric, kept).isMet).toBe(false);
  expect(fixesOf(rubric, kept)).toEqual([breakingCase]);
  expect(missedIn(rubric, kept)).toMatchObject([{ id: flawed }]);
});

test('the learner’s word stands against a flaw, and is marked as theirs', () => {
  const disputed = play(read(asked, { [id]: 'flawed' }), { ...check(id), seenFlaw: `On ${id}` }, keep);
  expect(verdictOf(rubric, disputed)).toMatchObject({
    isMet: true,
    heading: 'All five points for a senior, on your own word',
  });
  expect(findingOn(play(read(asked), check(id, 'no'))).state).toBe('no');
});

test('a late flaw leaves the learner’s “Yes”, but gets no praise', () => {
  const late = read(finish(rubric, asked), { [id]: 'flawed' });
  expect([late.stage, findingOn(late).state]).toEqual(['end', 'yes']);
  expect(verdictOf(rubric, late)).toMatchObject({
    isMet: false,
    heading: expect.stringContaining('but big found a flaw'),
  });
});

test('a rule against the model’s “right” makes the point unsure', () => {
  const [{ id: mistake, fixedBy, label }] = rubric.mistakes;
  const contested = read(play(begin(...ids, mistake), next, next));
  const { point, state } = findingOn(contested, fixedBy[0]);
  expect([state, verdictOf(rubric, contested).isMet]).toEqual(['unsure', false]);
  expect(doubtAbout(rubric, contested, point)).toContain(label);
  expect(verdictOf(rubric, play(contested, { ...check(point.id), seenFlaw: '' })).heading).toContain(
    'if the site misread you',
  );
});

test('a repaired answer needs a reading of its own', () => {
  const repaired = play(read(asked, { [id]: 'flawed' }), repair(...ids, 'more'));
  expect(openIn(repaired)).toHaveLength(5);
  expect(doubtAbout(rubric, repaired, findingOn(repaired).point)).toContain(breakingCase);
  const reread = readWith(repaired, { result: 'right', quote: 'On more' });
  expect(verdictOf(rubric, reread)).toMatchObject({ isMet: true, isRepaired: true });
  expect(canAnswer(rubric, reread)).toBe(false);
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
  ['a second reader lacks it, after a “Yes”', () => paste(paste(done, flawed))],
  ['it is above the level, and other words change', () => edited(paste(done, { 'lock-optional': 'flawed' }))],
  ['the learner has overruled another one', () => paste(play(done, { ...check(id), seenFlaw: 'other words' }), flawed)],
])('a flaw whose words stand still counts if %s', (_, make) => {
  expect(verdictOf(rubric, make()).isMet).toBe(false);
  expect(fixesOf(rubric, make())).toEqual([breakingCase]);
});

test('a flaw that is found after an edit counts against the first answer, which had it too', () => {
  expect(scoreOf(rubric, paste(edited(done), flawed))).toEqual({ ticked: [0, 1, 2, 4], mistakes: 1 });
});

test('an overruled flaw stays so after an edit elsewhere', () => {
  const overruled = play(read(done, flawed), { ...check(id), seenFlaw: `On ${id}` }, repair(...ids, 'thanks'));
  expect(verdictOf(rubric, read(overruled, flawed)).heading).toBe('All five points for a senior, on your own word');
});

test('a “No” outlasts a late reading that quotes a reply', () => {
  const results = ids.map((one) => check(one, one === id ? 'no' : 'yes'));
  const checked = play(begin(...ids.slice(0, -1)), say(ids.at(-1)), next, ...results);
  expect(findingOn(play(read(checked), keep)).state).toBe('no');
});

test('the proposed question is the second “what if”, unless the browser skipped before it had the reading', () => {
  const second = (move) => play(read(begin(...ids)), move).followUps[1].question;
  expect([say(id), { ...next, isRead: true }, next].map(second)).toEqual([
    'What if it rains?',
    'What if it rains?',
    rubric.trap.ask,
  ]);
});

test('whenever a reading arrives, the presses made without it apply and their checks stand', { tags: 'slow' }, () => {
  const anyId = fc.constantFrom(...ids);
  const press = fc.oneof(
    fc.constantFrom(next, keep),
    fc.tuple(anyId, fc.constantFrom(...checkResults)).map((one) => check(...one)),
  );
  const said = fc.subarray([...ids, ...rubric.mistakes.slice(0, 2).map((one) => one.id)]);
  fc.assert(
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
          const after = advance(rubric, browser, move);
          if (after) [browser, server] = [after, advance(rubric, server, move)];
          expect(server?.version).toBe(browser.version);
        }
        for (const [point, { result }] of Object.entries(latestAnswerOf(browser).checks ?? {}))
          expect(findingOn(server, point).state).toBe(result);
      },
    ),
    { numRuns: 40 },
  );
});
