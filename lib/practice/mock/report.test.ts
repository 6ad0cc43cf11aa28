// A mock's level is never higher than what the learner showed.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { cases } from '#content/mock-cases.ts';
import { begin, next, pick, play, rubric } from '../interview/interview.fixture.ts';
import type { Interview } from '../interview/interview.ts';
import { changeId } from '../interview/mock.ts';
import type { HeardMove } from '../interview/moves.ts';
import { chooseCase } from './choose.ts';
import { factsAfter, type Inquiry } from './facts.ts';
import { describeTrend, fixFirst, levelReached } from './report.ts';

const all = rubric.points.map(({ id }) => id);
const [what, time, store] = ['What went wrong?', 'How long does it take?', 'Which database?'].map((text) => ({ text }));
const asked = [what, time, store];
const options = ['right', 'wrong', 'worse'].map((title) => ({ title, why: '' }));

function start(inquiries: readonly Inquiry[], said: readonly string[] = all): Interview {
  const change = { suppose: '', options, lesson: 'regions' };
  const facts = factsAfter(cases.booking, inquiries);
  return { ...begin(...said), mock: { setting: 'orders', prompt: '', facts, change, wizardHref: '/wizard' } };
}

const held: HeardMove = { kind: 'finish', hasHeld: true };

/** Skips the follow-ups. */
function finish(interview: Interview, option: number | null = 0, end: HeardMove = held): Interview {
  if (interview.stage !== 'change') return finish(play(interview, next), option, end);
  return play(interview, ...(option === null ? [] : [pick(changeId, option)]), next, end);
}

test.each<[string, Interview, string | null, RegExp]>([
  ['everything right', finish(start(asked)), 'staff', /^$/],
  ['no staff point', finish(start(asked, all.slice(0, 5))), 'senior', /lock/],
  ['one hint', finish(start([what, time, { hint: 'store' }, store])), 'senior', /^Ask without a hint/],
  ['two hints', finish(start([what, { hint: 'duration' }, { hint: 'store' }])), 'mid', /^Ask without a hint/],
  ['an unasked fact', finish(start([what, store])), 'mid', /^Ask before you design: How long/],
  ['no question', finish(start([])), null, /^Ask before you design/],
  ['a wrong change', finish(start(asked), 1), 'mid', /changed constraint/],
  ['a skipped change', finish(start(asked), null), 'mid', /changed constraint/],
  ['a skipped attack', finish(start(asked), 0, { kind: 'finish' }), null, /untested/],
  ['a broken design', finish(start(asked), 0, { kind: 'finish', isBroken: true }), null, /broke/],
  ['an end before the attack', play(start(asked), held), null, /untested/],
  ['a mistake', finish(start(asked, ['coarse-lock'])), null, /./],
  ['only untaught points', finish({ ...start(asked, []), untaught: all }), null, /./],
])('%s', (_, interview, level, fix) => {
  expect(interview.stage).toBe('end');
  expect(levelReached(rubric, interview)).toBe(level);
  expect(fixFirst(rubric, interview, interview.mock!)?.text ?? '').toMatch(fix);
});

test('the change has one try, and only its three options', () => {
  const { mock } = play(start(asked), next, pick(changeId, 3), pick(changeId, 1), pick(changeId, 0));
  expect(mock?.picked).toBe(1);
});

test('the trend names the last level', () => {
  expect([describeTrend(null, 'mid'), describeTrend('senior', null), describeTrend('mid', 'mid')]).toEqual([
    'Up from no level.',
    'Down from senior.',
    'The same as last time: mid-level.',
  ]);
});

test('the next case has the fewest untaught points, then is not the last one, then is a weak one', () => {
  const candidate = fc.record({
    questionId: fc.constantFrom('a', 'b', 'c'),
    untaught: fc.nat(2),
    isWeak: fc.boolean(),
  });
  fc.assert(
    fc.property(fc.array(candidate, { minLength: 1 }), fc.string(), (some, seed) => {
      const rank = ({ untaught, questionId, isWeak }: (typeof some)[number]) =>
        4 * untaught + 2 * Number(questionId === 'a') + Number(!isWeak);
      return rank(chooseCase(some, 'a', seed)) === Math.min(...some.map(rank));
    }),
  );
});
