// The conversation's rules, with a hearing that each test dictates.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { interviewSchema } from '#lib/node/data-file/interview.ts';
import { faultsOf, findingsOf, isOpen } from './findings.ts';
import { begin, check, finish, keep, next, play, repair, rubric, say, textOn } from './interview.fixture.ts';
import { checkResults } from './interview.ts';
import { keptAnswerOf } from './kept.ts';
import { advance } from './moves.ts';
import { draftOf } from './repair.ts';
import { countedPoints, missedIn, scoreOf } from './score.ts';
import { canAnswer, verdictOf } from './verdict.ts';

const all = countedPoints(rubric, 'senior').map(({ id }) => id);
const last = all.at(-1);
const others = all.slice(0, -1);
const yesTo = (ids: string[]) => ids.map((id) => check(id));
const said = (interview) => keptAnswerOf(rubric, interview)?.verdict;
const openIn = (interview) =>
  findingsOf(rubric, interview)
    .filter(isOpen)
    .map(({ point }) => point.id);
const passed = finish(rubric, begin(...all));

test('hearing every point earns none, and the learner’s checks earn all', () => {
  const heard = play(begin(...all), say(...all), say(...all));
  expect(verdictOf(rubric, heard)).toMatchObject({ isMet: false, earned: [], heading: 'Not checked yet' });
  expect(scoreOf(rubric, heard)).toEqual({ ticked: [], mistakes: null });
  expect(missedIn(rubric, heard)).toEqual([]);
  expect(said(passed)).toBe('All five points for a senior. You checked the details yourself.');
  expect(canAnswer(rubric, passed)).toBe(true);
});

test.each(['no', 'unsure', 'missing'])('“%s” costs the point, and can be taken back even at the end', (result) => {
  const slipped = finish(rubric, begin(...all), { [last]: result });
  expect(said(slipped)).toMatch(/^4 of 5 points for a senior/);
  expect(keptAnswerOf(rubric, slipped).toFix).toHaveLength(1);
  expect(canAnswer(rubric, play(slipped, check(last)))).toBe(true);
});

test('a point that was not heard is claimed with a sentence', () => {
  const asked = play(begin(...others, 'unusual'), next, next, ...yesTo(others));
  for (const sentence of [undefined, 99]) expect(advance(rubric, asked, check(last, 'yes', sentence))).toBeNull();
  expect(said(play(asked, check(last, 'yes', 4), keep))).toMatch(/^All five/);
});

test('a point from a reply goes into the repair, and counts only while the kept answer has it', () => {
  const checked = play(begin(...others), say(last), next, ...yesTo(all));
  expect(draftOf(checked)).toBe(`${textOn(...others)}\n${textOn(last)}`);
  expect(canAnswer(rubric, play(checked, repair(...all)))).toBe(true);
  expect(openIn(play(checked, keep))).toEqual([last]);
});

test('a repair earns a point only after its check, and cards still go by the first answer', () => {
  const repaired = play(finish(rubric, begin(...others)), repair(...all));
  expect([openIn(repaired), said(repaired)]).toEqual([[last], undefined]);
  const done = play(repaired, check(last));
  expect(said(done)).toMatch(/^All five points for a senior, after your repair/);
  expect(canAnswer(rubric, done)).toBe(false);
  expect(missedIn(rubric, done)).toMatchObject([{ id: last }]);
});

test('words that change after their check are checked again', () => {
  expect(openIn(play(passed, repair(...others, 'reworded')))).toEqual([last]);
  expect(openIn(play(passed, repair(...all, 'unusual')))).toEqual(all);
  expect(openIn(play(passed, repair(...all.toReversed())))).toEqual([]);
});

test('no tap clears a fault that a rule has read, and taking its words out does', () => {
  const faulty = play(finish(rubric, begin(...all, 'lock-alone')), ...yesTo(all));
  expect(said(faulty)).toBe('4 of 5 points for a senior. The site found one mistake. You checked the rest yourself.');
  expect(said(finish(rubric, play(faulty, repair(...all))))).toMatch(/after your repair/);
});

test('a misread answer passes by an objection and its test, and the verdict still names the finding', () => {
  const faulty = finish(rubric, begin(...all, 'lock-alone'));
  const objection = { kind: 'object', id: 'lock-alone', text: 'The lock only spares the database.' };
  for (const bad of [{ text: ' ' }, { id: last }]) expect(advance(rubric, faulty, { ...objection, ...bad })).toBeNull();
  expect(openIn(play(faulty, objection))).toHaveLength(1);
  const done = interviewSchema.parse(play(finish(rubric, play(faulty, objection)), keep));
  expect(said(done)).toMatch(/^All five points for a senior, if the site misread you.*You disagree with the finding/);
  expect(canAnswer(rubric, done)).toBe(false);
});

test('an objection ends with the words that it defended', () => {
  const objected = play(finish(rubric, begin(...all, 'lock-alone')), { kind: 'object', id: 'lock-alone', text: 'No.' });
  expect(faultsOf(rubric, play(finish(rubric, objected), repair(...all, 'more', 'lock-alone')))).toHaveLength(1);
});

test('a fault in a reply stands until the answer is rewritten', () => {
  const kept = finish(rubric, play(begin(...all), say('lock-alone')));
  expect(said(kept)).toContain('The site found one mistake');
  expect(said(finish(rubric, play(kept, repair(...all, 'mended'))))).toMatch(/after your repair/);
});

test('a change to an unmarked sentence reopens the point before it', () => {
  const [first, ...rest] = others;
  const kept = finish(rubric, begin(first, 'detail', ...rest));
  expect(openIn(play(kept, repair(first, 'another', ...rest)))).toEqual([first, last]);
});

test('a suspicion accuses nobody', () => {
  expect(said(finish(rubric, begin(...all, 'lock-alone?')))).toBe(said(passed));
});

test('a point that was not taught is not asked, unless the learner brings it up', () => {
  const early = (ids) => finish(rubric, { ...begin(...ids), untaught: [last] });
  expect(verdictOf(rubric, early(others))).toMatchObject({ isMet: false, heading: 'All four points taught so far' });
  expect(canAnswer(rubric, early(all))).toBe(true);
});

test('only the learner can say that a point about a lock does not apply, and one tap covers all of them', () => {
  const locked = { ...rubric, points: rubric.points.map((one, at) => (at > 2 ? { ...one, onlyWith: 'lock' } : one)) };
  const answer = begin(...all.slice(0, 3));
  expect(verdictOf(locked, finish(locked, answer)).isMet).toBe(false);
  expect(verdictOf(locked, finish(locked, answer, { [all[3]]: 'no-lock' })).heading).toMatch(/^All three/);
  expect(advance(rubric, passed, check(last, 'no-lock'))).toBeNull();
  const withLock = play(begin(...all), next, next);
  withLock.answer.hearing.hasLock = true;
  expect(advance(locked, withLock, check(last, 'no-lock'))).toBeNull();
});

test('after any moves, a met verdict rests on checked words, a repair can still win, and the attempt imports', {
  tags: 'slow',
}, () => {
  const ids = fc.subarray([...all, 'lock-alone', 'unusual']);
  const checks = fc.tuple(fc.constantFrom(...all), fc.constantFrom(...checkResults), fc.nat(7));
  const moves = fc.oneof(
    fc.constantFrom(
      [next],
      [keep],
      all.map((id) => check(id, 'yes', 0)),
    ),
    ids.map((some) => [say(...some), repair(...some)]),
    checks.map((given) => [check(...given)]),
  );
  fc.assert(
    fc.property(ids, fc.array(moves, { maxLength: 20, size: 'max' }), (first, made) => {
      const interview = play(begin(...first), ...made.flat());
      expect(interviewSchema.parse(interview)).toEqual(interview);
      const done = finish(rubric, interview);
      if (verdictOf(rubric, done).isMet) {
        expect(faultsOf(rubric, done)).toEqual([]);
        for (const id of all) expect(done.repair.text).toContain(done.repair.checks[id].words[0]);
      }
      expect(said(play(done, repair(...all, 'mended'), ...yesTo(all)))).toMatch(/^All five/);
    }),
    { seed: 1 },
  );
});
