// What a judged answer shows beyond “Ready”: whether all its choices were right, and the first thing to put right.
import 'server-only';
import type { CourseQuestion } from '#lib/node/course/practice/questions.ts';
import { findingsOf, mistakeIn, type PointFinding } from '#lib/practice/interview/findings.ts';
import type { Interview } from '#lib/practice/interview/interview.ts';
import { isUnproven, type Shortfall } from '#lib/practice/verdict/ready.ts';
import { hasFailed } from '#lib/practice/verdict/score.ts';
import type { PointToFix } from '#lib/progress/readiness.ts';

/** These are about the words or about points that were not asked, and hold nothing against the choices. */
const harmless: readonly Shortfall[] = ['aloud', 'unconfirmed', 'unasked'];

export function hasRightChoices(question: CourseQuestion, interview: Interview, shortfall: Shortfall): boolean {
  if (!harmless.includes(shortfall) || isUnproven(interview)) return false;
  const states = findingsOf(question, interview).map(({ state }) => state);
  return states.includes('right') && states.every((state) => state === 'right' || state === 'no-lock');
}

/** Without the points that the learner has `putRight` since. A flaw comes first, and then the heaviest point. */
export function gapOf(question: CourseQuestion, interview: Interview, putRight: readonly string[]): PointToFix | null {
  const weightOf = (one: PointFinding): number => one.point.weight + (mistakeIn(one) ? 3 : 0);
  const [finding] = findingsOf(question, interview)
    .filter((one) => hasFailed(interview, one) && !putRight.includes(one.point.id))
    .sort((one, two) => weightOf(two) - weightOf(one));
  if (!finding) return null;
  const { ask, topic, advice, section } = finding.point;
  const flaw = mistakeIn(finding);
  return { ask, topic, advice: finding.pick?.way?.advice ?? advice, flaw, href: `/lessons/${section}` };
}
