// The result of an answer's first try, which cards and the plan go by.
import { findingsOf, isMissed, isOpen, mistakesOf, type PointFinding } from '../interview/findings.ts';
import { firstTryOf, type Interview } from '../interview/interview.ts';
import { picksOn } from '../interview/picks.ts';
import { confirmationOn, isDenied, wordsOn } from '../interview/said.ts';
import { counted, describeShare } from '../interview/wording.ts';
import { isAbove, type Level, levels, type Point, type Rubric } from '../rubric.ts';

/** `ticked` has positions in the rubric. `mistakes` is null for an answer that was not checked. */
export type Score = { readonly ticked: readonly number[]; readonly mistakes: number | null };

export const hasFailed = (interview: Interview, finding: PointFinding): boolean =>
  isMissed(finding) || finding.flaw !== undefined || isDenied(interview, finding.point);

/**
 * A tick says that the plan need not ask for the point again, so “Something else” and a needless point have one too.
 * After a No the verdict asks no further, so a point that it would have asked about has none.
 */
export function scoreOf(rubric: Rubric, interview: Interview): Score {
  const first = firstTryOf(interview);
  const findings = findingsOf(rubric, first);
  if (findings.some(isOpen)) return { ticked: [], mistakes: null };
  const hasNo = findings.some(({ point }) => isDenied(first, point));
  const isInDoubt = ({ point, state, read }: PointFinding): boolean =>
    hasNo && state === 'right' && !confirmationOn(first, point) && !wordsOn(rubric, first.answer, point, read).isFound;
  const ticked = findings.filter((one) => one.isExpected && !hasFailed(first, one) && !isInDoubt(one));
  return {
    ticked: ticked.map(({ point }) => rubric.points.indexOf(point)),
    mistakes: mistakesOf(rubric, first).length,
  };
}

export function missedIn(rubric: Rubric, interview: Interview): readonly Point[] {
  const first = firstTryOf(interview);
  return findingsOf(rubric, first)
    .filter((one) => hasFailed(first, one))
    .map(({ point }) => point)
    .filter(({ id }) => !interview.untaught?.includes(id));
}

/** The ids of the points that only a No had made a miss, before the learner took it back. */
export function takenBackIn(rubric: Rubric, interview: Interview): readonly string[] {
  const denied = new Set(firstTryOf(interview).dismissals.flatMap(({ of, gap }) => (of === 'denied' ? gap : [])));
  if (denied.size > 0) for (const { id } of missedIn(rubric, interview)) denied.delete(id);
  return [...denied];
}

/** The points for which the learner picked a flawed way, or said that they left out what they had been taught. */
export function wronglyPickedIn(rubric: Rubric, interview: Interview): readonly Point[] {
  const expected = countedPoints(rubric, interview.level, interview.untaught);
  return rubric.points.filter((point) =>
    picksOn(interview, point).some(
      ({ result }) => result === 'flawed' || (result === 'missing' && expected.includes(point)),
    ),
  );
}

/** More would let one answer fill the next review. */
const maxUnpickedCards = 3;

/** The points that come back as cards: every wrong pick, and the heaviest misses that this level expects. */
export function returningIn(rubric: Rubric, interview: Interview): readonly Point[] {
  const heaviest = missedIn(rubric, interview)
    .filter(({ level }) => !isAbove(level, interview.level))
    .sort((one, two) => two.weight - one.weight || levels.indexOf(one.level) - levels.indexOf(two.level))
    .slice(0, maxUnpickedCards);
  const picked = wronglyPickedIn(rubric, interview);
  return rubric.points.filter((point) => picked.includes(point) || heaviest.includes(point));
}

/** The points that an answer is expected to make: those up to its level that the learner had been taught. */
export function countedPoints({ points }: Rubric, level: Level, untaught: readonly string[] = []): readonly Point[] {
  return points.filter((point) => !isAbove(point.level, level) && !untaught.includes(point.id));
}

export const isScored = ({ ticked, mistakes }: Score): boolean => mistakes !== null || ticked.length > 0;

/** "2 of 5 points, 1 extra, 1 mistake". `expected` has the positions of the points that count. */
export function describeScore(score: Score, expected: readonly number[]): string {
  const { ticked, mistakes } = score;
  if (!isScored(score)) return 'not checked yet';
  const own = ticked.filter((at) => expected.includes(at)).length;
  return [describeShare(own, expected.length), counted(ticked.length - own, 'extra'), counted(mistakes ?? 0, 'mistake')]
    .filter(Boolean)
    .join(', ');
}
