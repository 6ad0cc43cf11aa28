// Mocks once ended with a level, and the stored ones keep it. A level needs the conversation's verdict for it, and
// above mid-level also every key fact.
import { keyFactsOf } from '../interview/fact-claims.ts';
import { conditionOf, qualified } from '../interview/former-checks.ts';
import { formerVerdictOf, wasLeftBroken } from '../interview/former-verdict.ts';
import { beforeRepair, type Interview, isFormer } from '../interview/interview.ts';
import type { MockFact, ReviewOutcome } from '../interview/mock.ts';
import { levelNames } from '../interview/wording.ts';
import { isAbove, type Level, levels, type Rubric } from '../rubric.ts';
import { verdictOf } from '../verdict/verdict.ts';

const rightOption = 0;

/** The oldest mocks also had a changed constraint, an attack and a code review. */
const hasRounds = ({ formerFormat }: Interview): boolean => formerFormat === 1;

const isHeard = ({ found, isStated = false }: MockFact): boolean => found === 'asked' || isStated;
const isCredited = (fact: MockFact): boolean => isHeard(fact) || fact.claimed !== undefined;

/** What a level needs besides its points and the key facts; null if nothing is missing. */
function needOfRounds(rubric: Rubric, interview: Interview, level: Level): string | null {
  const { mock } = interview;
  if (mock?.misfit?.kind === 'other') return 'a design for this case';
  if (!mock?.hasHeld) return 'a design that held in the attack';
  if (level === 'mid') return null;
  if (mock.picked !== rightOption) return 'the right design for the changed constraint';
  return formerVerdictOf(rubric, { ...interview, level }).isRepaired ? 'at most one prompt' : null;
}

/** The first thing that a level still needs; null if there is none. */
function needOf(rubric: Rubric, interview: Interview, level: Level): string | null {
  const { isMet, mistakes, expected, unlearnt, earned } = verdictOf(rubric, { ...interview, level });
  const missing = [...expected, ...unlearnt].find((point) => !earned.includes(point));
  if (!isMet) return mistakes === 0 && missing ? `this point: ${missing.label}` : 'a checked design without a mistake';
  if (level !== 'mid' && !keyFactsOf(interview).every(isCredited)) return 'every key fact';
  return hasRounds(interview) ? needOfRounds(rubric, interview, level) : null;
}

/** Null for no level, and for an interview that is no former mock. */
export function levelReached(rubric: Rubric, interview: Interview): Level | null {
  if (!interview.mock || !isFormer(interview)) return null;
  const missed = levels.findIndex((level) => needOf(rubric, interview, level) !== null);
  return missed < 0 ? 'staff' : (levels[missed - 1] ?? null);
}

export function levelHeadingOf(rubric: Rubric, interview: Interview): string {
  const level = levelReached(rubric, interview);
  if (!level) return 'No level reached yet';
  const first = levelReached(rubric, beforeRepair(interview));
  const isRepaired = !first || isAbove(level, first);
  const condition = hasRounds(interview) ? null : conditionOf(rubric, interview);
  return qualified(`Level reached: ${levelNames[level].toLowerCase()}`, isRepaired, condition);
}

/** The verdict with who checked it, the key facts, and what the next level needs. */
export function reportOf(rubric: Rubric, interview: Interview): readonly string[] {
  const reached = levelReached(rubric, interview);
  const level = reached && isAbove(reached, interview.level) ? reached : interview.level;
  const { heading, basis } = verdictOf(rubric, { ...interview, level });
  const facts = keyFactsOf(interview);
  const credited = facts.filter(isCredited);
  const claims = credited.filter((fact) => !isHeard(fact)).length;
  const next = levels.find((one) => !reached || isAbove(one, reached));
  return [
    `${heading}. ${basis}`,
    `${credited.length} of ${facts.length} key facts${claims > 0 ? `, ${claims} on your own word` : ''}.`,
    ...(next ? [`${levelNames[next]} needs ${needOf(rubric, interview, next)}.`.replace('?.', '?')] : []),
    ...(hasRounds(interview) ? resultsOfRounds(interview) : []),
  ];
}

const reviewWords: Readonly<Record<ReviewOutcome, string>> = {
  found: 'You found the bug in the code.',
  line: 'You found the wrong line of code, but not what breaks.',
  missed: 'You missed the wrong line of code.',
  cleared: 'You saw that the code is right.',
  suspected: 'You saw a bug in code that is right.',
};

/** A sentence for each round that the learner did. */
function resultsOfRounds(interview: Interview): readonly string[] {
  const { change, picked = -1, hasHeld, code } = interview.mock ?? {};
  const option = change?.options[picked];
  return [
    option &&
      `For the changed constraint you picked ${picked === rightOption ? 'the right' : 'a wrong'} design: ${option.title}.`,
    wasLeftBroken(interview) ? 'Your design broke in the attack.' : hasHeld && 'The last attack broke nothing.',
    code?.outcome && reviewWords[code.outcome],
    code?.isPassed && 'You passed that puzzle.',
  ].flatMap((sentence) => sentence || []);
}
