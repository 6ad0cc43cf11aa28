import { expect, test } from 'vitest';
import { describeRest, firstFix, wordsOf } from './first-fix.ts';
import { begin, next, pick, play, rubric, say } from './interview.fixture.ts';
import type { Interview, InterviewNote } from './interview.ts';

const senior = ['no-lock-first', 'conditional-update', 'unique-constraint', 'expiring-hold', 'payment-order'];

function findings(interview: Interview): readonly [string | undefined, string] {
  const fix = firstFix(rubric, interview);
  return [fix?.id, describeRest(rubric, interview, fix)];
}

test('the worst mistake comes first, and the other mistakes are counted', () => {
  expect(findings(begin('coarse-lock', 'lock-alone'))).toEqual(['lock-alone', '1 more mistake, 5 missing points']);
  expect(findings(begin('coarse-lock', 'lock-alone?'))).toEqual([
    'coarse-lock',
    '1 suspected mistake, 5 missing points',
  ]);
});

test('without a mistake the heaviest missing point comes first, and an extra never does', () => {
  expect(findings(begin('no-lock-first', 'unique-constraint', 'expiring-hold'))).toEqual([
    'conditional-update',
    '1 more missing point',
  ]);
  expect(findings(begin(...senior))).toEqual([undefined, '']);
});

test('a suspicion leads only while a test can settle it, and is counted after that', () => {
  const start = begin(...senior, 'lock-alone?');
  expect(findings(start)).toEqual(['lock-alone', '']);
  expect(findings(play(start, pick('lock-alone', 0)))).toEqual([undefined, '']);
  expect(findings(play(start, { kind: 'finish' }))).toEqual([undefined, '1 suspected mistake']);
});

test('a missing point comes before a suspicion whose opposite was said', () => {
  expect(findings(begin(...senior.slice(0, 4), 'lock-alone?'))).toEqual(['payment-order', '1 suspected mistake']);
  expect(findings(begin('lock-alone?'))).toEqual(['lock-alone', '5 missing points']);
});

test('a wrong choice in the template is a mistake, and a weak one comes after the missing points', () => {
  const start = begin(...senior.slice(1));
  const note = (severity: InterviewNote['severity']): InterviewNote => ({
    id: severity,
    severity,
    finding: '',
    why: '',
    lesson: '',
    evidence: [],
  });
  const withNotes = (...notes: InterviewNote[]): Interview => ({ ...start, answer: { ...start.answer, notes } });
  expect(findings(withNotes(note('weak'), note('wrong')))).toEqual(['wrong', '1 missing point, 1 weak choice']);
  expect(findings(withNotes(note('good'), note('weak')))).toEqual(['no-lock-first', '1 weak choice']);
});

test('a mistake in a reply is shown with the words of that reply', () => {
  const interview = play(begin(...senior), next, say('lock-alone'));
  expect(wordsOf(rubric, interview, firstFix(rubric, interview)!)).toBe('a reply');
});
