// The result of a mock: the level that the learner reached, how each part went, and the one thing to fix first.

import { openGaps } from '../interview/gaps.ts';
import { type Interview, saidIn } from '../interview/interview.ts';
import type { Mock, MockMisfit } from '../interview/mock.ts';
import { rightOption } from '../interview/options.ts';
import { standingMistakes, verdictOf } from '../interview/verdict.ts';
import { inWords, levelNames } from '../interview/wording.ts';
import { type Gap, isAbove, isMistake, type Level, levels, type Mistake, type Rubric } from '../rubric.ts';
import { isMissed } from './code-review.ts';
import { decidingFacts } from './facts.ts';
import { topicWords } from './wording.ts';

type AttackOutcome = 'held' | 'mended' | 'picked' | 'broken' | 'skipped';
type ChangeOutcome = 'right' | 'wrong' | 'skipped';

export const changeOutcome = ({ picked }: Mock): ChangeOutcome =>
  picked === undefined ? 'skipped' : picked === rightOption ? 'right' : 'wrong';

export function attackOutcome(rubric: Rubric, interview: Interview): AttackOutcome {
  if (verdictOf(rubric, interview).isBroken) return 'broken';
  if (!interview.mock?.hasHeld) return 'skipped';
  if (interview.rounds.some(({ threat }) => threat !== null)) return 'mended';
  // A pick does not record whether the design before it broke.
  return interview.rounds.some(({ source }) => source === 'chosen') ? 'picked' : 'held';
}

/** Above mid-level, a candidate leads. */
const maxPrompts = 1;

/** Also those that a reply has mended since. */
function centralMistakes(rubric: Rubric, { answer }: Interview): readonly Mistake[] {
  const { mistakes } = saidIn(rubric, answer);
  return rubric.mistakes.filter(({ id, central }) => central && mistakes.includes(id));
}

const hasNoPoint = (rubric: Rubric, { answer }: Interview): boolean => saidIn(rubric, answer).points.length === 0;

/** The highest level that the learner's questions, first design, changed constraint and attack allow. */
function capOf(rubric: Rubric, interview: Interview, mock: Mock): Level | null {
  const attack = attackOutcome(rubric, interview);
  if (attack === 'broken' || attack === 'skipped') return null;
  if (hasNoPoint(rubric, interview) || mock.misfit?.kind === 'other') return null;
  const unasked = decidingFacts(mock.facts, 'no').length;
  const hinted = decidingFacts(mock.facts, 'hinted').length;
  if (unasked === decidingFacts(mock.facts).length) return null;
  if (unasked > 0 || hinted > 1 || changeOutcome(mock) !== 'right') return 'mid';
  if (attack !== 'held' || mock.misfit || centralMistakes(rubric, interview).length > 0) return 'mid';
  return hinted > 0 ? 'senior' : 'staff';
}

/** Null for “not yet”, and for an interview that is no mock. A level needs all its points, taught or not. */
export function levelReached(rubric: Rubric, interview: Interview): Level | null {
  const cap = interview.mock && capOf(rubric, interview, interview.mock);
  if (!cap) return null;
  const isReached = (level: Level): boolean => {
    const { isMet, prompts } = verdictOf(rubric, { ...interview, level });
    return isMet && (level === 'mid' || prompts <= maxPrompts);
  };
  return levels.findLast((level) => !isAbove(level, cap) && isReached(level)) ?? null;
}

export type MockAdvice = { readonly text: string; readonly href: string; readonly link: string; readonly gap?: Gap };

const lesson = (text: string, section: string): MockAdvice => ({
  text,
  href: `/lessons/${section}`,
  link: 'Read the lesson',
});
const fixOf = (gap: Gap): MockAdvice => ({ ...lesson(isMistake(gap) ? gap.correction : gap.advice, gap.section), gap });
const whatToAsk = 'decide#four-questions-in-this-order';

function describeMisfit({ kind, words }: MockMisfit): string {
  const quoted = words.map((word) => `“${word}”`).join(', ');
  const subject = kind === 'other' ? 'Your design' : 'Part of your design';
  return `${subject} is for another problem: it speaks of ${quoted}. Design for the facts that you were given.`;
}

/** Null if nothing is left to fix. */
export function fixFirst(rubric: Rubric, interview: Interview, mock: Mock): MockAdvice | null {
  const ask = (found: 'no' | 'hinted', lead: string): MockAdvice | null => {
    const questions = decidingFacts(mock.facts, found).map(({ topic }) => topicWords[topic].question);
    return questions.length > 0 ? lesson(`${lead}: ${questions.join(' ')}`, whatToAsk) : null;
  };
  const open = openGaps(rubric, interview);
  const { expected, unlearnt, prompts } = verdictOf(rubric, interview);
  const first = ([gap]: readonly Gap[]): MockAdvice | null => (gap ? fixOf(gap) : null);
  const openAmong = (points: readonly Gap[]) => open.filter((gap) => points.includes(gap));
  const attack = attackOutcome(rubric, interview);
  const advice = (text: string): MockAdvice => ({ text, href: mock.wizardHref, link: 'See a design that fits' });
  const fixes: readonly (MockAdvice | null | false | undefined)[] = [
    ask('no', 'Ask before you design'),
    mock.misfit && advice(describeMisfit(mock.misfit)),
    first([...standingMistakes(rubric, interview), ...open.filter(isMistake)]),
    attack === 'broken' && advice('The attack broke your design. Say what refuses a late or repeated write.'),
    first(openAmong(expected)),
    attack === 'skipped' && advice('Let the attack test your design. An untested design reaches no level.'),
    hasNoPoint(rubric, interview) &&
      advice('Your first design had none of the points. Give them before you are asked.'),
    first(centralMistakes(rubric, interview)),
    attack === 'mended' && advice('Your design broke before you mended it. Name that safeguard from the start.'),
    attack === 'picked' && advice('You picked the design that held. Say its lock and its check in your own words.'),
    changeOutcome(mock) !== 'right' &&
      lesson(
        `Learn the design for the changed constraint. ${mock.change.options[rightOption]!.title}.`,
        mock.change.lesson,
      ),
    prompts > maxPrompts && advice(`You needed ${inWords(prompts, 'prompt')}. Make those points before you are asked.`),
    mock.code &&
      isMissed(mock.code) && {
        text: 'You misjudged the code. For each line, ask what happens if the client stops right there.',
        href: `/practice/code/${mock.code.exercise}`,
        link: 'Open the puzzle',
      },
    ask('hinted', 'Ask without a hint'),
    first(openAmong(unlearnt)),
    first(open),
  ];
  return fixes.find((fix) => fix) || null;
}

/** What a later mock is compared with. */
export type MockSummary = { readonly level: Level | null; readonly asked: number; readonly deciding: number };

export function summaryOf(rubric: Rubric, interview: Interview, { facts }: Mock): MockSummary {
  const asked = decidingFacts(facts, 'asked').length;
  const deciding = decidingFacts(facts).length;
  return { level: levelReached(rubric, interview), asked, deciding };
}

/** It claims no rise or fall, because two mocks have different cases. */
export function describeLast({ level, asked, deciding }: MockSummary): string {
  const reached = level ? `${levelNames[level]}${level === 'mid' ? '' : ' level'}` : 'No level';
  return `${reached}, with ${asked} of ${deciding} key facts asked for. Problems differ in difficulty.`;
}
