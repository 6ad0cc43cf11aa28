// A former mock also had a changed constraint, an attack and a code review. It keeps the level that they gave it.
import { formerVerdictOf, wasLeftBroken } from '../interview/former-verdict.ts';
import type { Interview } from '../interview/interview.ts';
import type { ReviewOutcome } from '../interview/mock.ts';
import type { Level, Rubric } from '../rubric.ts';

const rightOption = 0;

/** What a level needs besides its points and the key facts; null if nothing is missing. */
export function formerNeedOf(rubric: Rubric, interview: Interview, level: Level): string | null {
  const { mock } = interview;
  if (mock?.misfit?.kind === 'other') return 'a design for this case';
  if (!mock?.hasHeld) return 'a design that held in the attack';
  if (level === 'mid') return null;
  if (mock.picked !== rightOption) return 'the right design for the changed constraint';
  return formerVerdictOf(rubric, { ...interview, level }).isRepaired ? 'at most one prompt' : null;
}

const reviewWords: Readonly<Record<ReviewOutcome, string>> = {
  found: 'You found the bug in the code.',
  line: 'You found the wrong line of code, but not what breaks.',
  missed: 'You missed the wrong line of code.',
  cleared: 'You saw that the code is right.',
  suspected: 'You saw a bug in code that is right.',
};

/** A sentence for each of those parts that the learner did. */
export function formerResultsOf(interview: Interview): readonly string[] {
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
