// The result of a mock: the level that the learner reached, how each part went, and the one thing to fix first.

import { openGaps } from '../interview/gaps.ts';
import type { Interview } from '../interview/interview.ts';
import type { Mock } from '../interview/mock.ts';
import { rightOption } from '../interview/options.ts';
import { standingMistakes, verdictOf } from '../interview/verdict.ts';
import { levelNames } from '../interview/wording.ts';
import { type Gap, isAbove, isMistake, type Level, levels, type Rubric } from '../rubric.ts';
import { decidingFacts } from './facts.ts';
import { topicWords } from './wording.ts';

type AttackOutcome = 'held' | 'broken' | 'skipped';
type ChangeOutcome = 'right' | 'wrong' | 'skipped';

export const changeOutcome = ({ picked }: Mock): ChangeOutcome =>
  picked === undefined ? 'skipped' : picked === rightOption ? 'right' : 'wrong';

export function attackOutcome(rubric: Rubric, interview: Interview): AttackOutcome {
  if (verdictOf(rubric, interview).isBroken) return 'broken';
  return interview.mock?.hasHeld ? 'held' : 'skipped';
}

/** The highest level that the learner's questions and the changed constraint allow. */
function capOf(mock: Mock): Level | null {
  const unasked = decidingFacts(mock.facts, 'no').length;
  const hinted = decidingFacts(mock.facts, 'hinted').length;
  if (unasked === decidingFacts(mock.facts).length) return null;
  if (unasked > 0 || hinted > 1 || changeOutcome(mock) !== 'right') return 'mid';
  return hinted > 0 ? 'senior' : 'staff';
}

/** Null for “not yet”, and for an interview that is no mock. A level needs all its points, taught or not. */
export function levelReached(rubric: Rubric, interview: Interview): Level | null {
  const cap = interview.mock && capOf(interview.mock);
  if (!cap || attackOutcome(rubric, interview) !== 'held') return null;
  return levels.findLast((level) => !isAbove(level, cap) && verdictOf(rubric, { ...interview, level }).isMet) ?? null;
}

export type Fix = { readonly text: string; readonly href: string; readonly link: string };

const lesson = (text: string, section: string): Fix => ({ text, href: `/lessons/${section}`, link: 'Read the lesson' });
const fixOf = (gap: Gap): Fix => lesson(isMistake(gap) ? gap.correction : gap.advice, gap.section);
const whatToAsk = 'decide#four-questions-in-this-order';

/** Null if nothing is left to fix. */
export function fixFirst(rubric: Rubric, interview: Interview, mock: Mock): Fix | null {
  const ask = (found: 'no' | 'hinted', lead: string): Fix | null => {
    const questions = decidingFacts(mock.facts, found).map(({ topic }) => topicWords[topic].question);
    return questions.length > 0 ? lesson(`${lead}: ${questions.join(' ')}`, whatToAsk) : null;
  };
  const open = openGaps(rubric, interview);
  const { expected, unlearnt } = verdictOf(rubric, interview);
  const first = ([gap]: readonly Gap[]): Fix | null => (gap ? fixOf(gap) : null);
  const openAmong = (points: readonly Gap[]) => open.filter((gap) => points.includes(gap));
  const attack = attackOutcome(rubric, interview);
  const advice = (text: string): Fix => ({ text, href: mock.wizardHref, link: 'See a design that fits' });
  const fixes: readonly (Fix | null | false)[] = [
    ask('no', 'Ask before you design'),
    first([...standingMistakes(rubric, interview), ...open.filter(isMistake)]),
    attack === 'broken' && advice('The attack broke your design. Say what refuses a late or repeated write.'),
    first(openAmong(expected)),
    attack === 'skipped' && advice('Let the attack test your design. An untested design reaches no level.'),
    changeOutcome(mock) !== 'right' &&
      lesson(
        `Learn the design for the changed constraint. ${mock.change.options[rightOption]!.title}.`,
        mock.change.lesson,
      ),
    ask('hinted', 'Ask without a hint'),
    first(openAmong(unlearnt)),
    first(open),
  ];
  return fixes.find((fix) => fix) || null;
}

/** What a later mock is compared with. */
export type MockSummary = { readonly level: Level | null; readonly asked: number; readonly deciding: number };

export function summaryOf(rubric: Rubric, interview: Interview, { facts }: Mock): MockSummary {
  const [asked, deciding] = [decidingFacts(facts, 'asked').length, decidingFacts(facts).length];
  return { level: levelReached(rubric, interview), asked, deciding };
}

/** "Up from mid-level." */
export function describeTrend(before: Level | null, now: Level | null): string {
  const name = before ? levelNames[before].toLowerCase() : 'no level';
  if (before === now) return `The same as last time: ${name}.`;
  return `${now && (!before || isAbove(now, before)) ? 'Up' : 'Down'} from ${name}.`;
}
