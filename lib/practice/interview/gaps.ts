// Chooses the follow-ups. A gap is a mistake that stands or is suspected, or a point that is missing.
import {
  closersOf,
  type Gap,
  gapById,
  isAbove,
  isMistake,
  type Level,
  levels,
  type Mistake,
  type Rubric,
} from '../rubric.ts';
import { doubtsIn, type Interview, repliesOf, saidIn, type Turn } from './interview.ts';

export const maxFollowUps = 3;
export const secondsToReply = 60;

export function closes(rubric: Rubric, reply: Turn, gap: Gap): boolean {
  const { points, mistakes } = saidIn(rubric, reply);
  const spoils = ({ id, fixedBy }: Mistake) => id === gap.id || fixedBy.some((one) => closersOf(gap).includes(one));
  const isSpoilt = rubric.mistakes.some((mistake) => mistakes.includes(mistake.id) && spoils(mistake));
  return !isSpoilt && closersOf(gap).some((id) => points.includes(id));
}

/** The reply may close the gap, so the learner is tested. */
export function isDoubtful(rubric: Rubric, reply: Turn, gap: Gap): boolean {
  const { points } = doubtsIn(reply);
  const isClear =
    closes(rubric, reply, gap) || saidIn(rubric, reply).mistakes.length > 0 || gap.id in (reply.picks ?? {});
  return !isClear && closersOf(gap).some((id) => points.includes(id));
}

/** A central mistake, then the heaviest points, then other mistakes, then lighter points. Extras come last. */
function gravityOf(gap: Gap, level: Level): number {
  if (isMistake(gap)) return gap.central ? 4 : 2.5;
  return gap.weight - levels.indexOf(gap.level) / 10 - (isAbove(gap.level, level) ? 3 : 0);
}

/** The gaps of the first answer that no reply has closed, gravest first. */
export function openGaps(rubric: Rubric, interview: Interview): readonly Gap[] {
  const { points, mistakes } = saidIn(rubric, interview.answer);
  const suspected = doubtsIn(interview.answer).mistakes;
  return [
    ...rubric.mistakes.filter(({ id }) => mistakes.includes(id) || suspected.includes(id)),
    ...rubric.points.filter(({ id }) => !points.includes(id)),
  ]
    .filter((gap) => !repliesOf(interview).some((reply) => closes(rubric, reply, gap)))
    .sort((one, two) => gravityOf(two, interview.level) - gravityOf(one, interview.level));
}

/** Gaps that the same point closes count as one, because the strong reply to the first gives the second away. */
export function nextGap(rubric: Rubric, interview: Interview): Gap | undefined {
  if (interview.followUps.length >= maxFollowUps) return undefined;
  const asked = interview.followUps.flatMap(({ gap }) => gapById(rubric, gap) ?? []).flatMap(closersOf);
  // A test has shown its right answer already.
  const tested = interview.answer.picks ?? {};
  return openGaps(rubric, interview).find(
    (gap) =>
      !(gap.id in tested) && !interview.untaught?.includes(gap.id) && !closersOf(gap).some((id) => asked.includes(id)),
  );
}
