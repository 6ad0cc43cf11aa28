// Chooses the follow-ups. A gap is a mistake that stands or a point that is missing.
import { isMistake, levels, type Mistake, type Point, type Rubric } from '../rubric.ts';
import { type Interview, repliesOf, saidIn, type Turn } from './interview.ts';

export type Gap = Point | Mistake;

export const maxFollowUps = 3;
export const secondsToReply = 60;

export function gapById({ points, mistakes }: Rubric, id: string): Gap | undefined {
  return [...points, ...mistakes].find((gap) => gap.id === id);
}

/** Any one of these points closes the gap. */
export const closersOf = (gap: Gap): readonly string[] => (isMistake(gap) ? gap.fixedBy : [gap.id]);

export function closes(rubric: Rubric, reply: Turn, gap: Gap): boolean {
  const { points, mistakes } = saidIn(rubric, reply);
  return closersOf(gap).some((id) => points.includes(id)) && !mistakes.includes(gap.id);
}

/** A central mistake, then the heaviest points, then other mistakes, then lighter points. Lower levels break ties. */
function gravityOf(gap: Gap): number {
  if (isMistake(gap)) return gap.central ? 4 : 2.5;
  return gap.weight - levels.indexOf(gap.level) / 10;
}

/** The gaps of the first answer that no reply has closed, gravest first. */
export function openGaps(rubric: Rubric, interview: Interview): readonly Gap[] {
  const { points, mistakes } = saidIn(rubric, interview.answer);
  return [
    ...rubric.mistakes.filter(({ id }) => mistakes.includes(id)),
    ...rubric.points.filter(({ id }) => !points.includes(id)),
  ]
    .filter((gap) => !repliesOf(interview).some((reply) => closes(rubric, reply, gap)))
    .sort((one, two) => gravityOf(two) - gravityOf(one));
}

/** Gaps that the same point closes count as one, because the strong reply to the first gives the second away. */
export function nextGap(rubric: Rubric, interview: Interview): Gap | undefined {
  if (interview.followUps.length >= maxFollowUps) return undefined;
  const asked = interview.followUps.flatMap(({ gap }) => gapById(rubric, gap) ?? []).flatMap(closersOf);
  return openGaps(rubric, interview).find((gap) => !closersOf(gap).some((id) => asked.includes(id)));
}
