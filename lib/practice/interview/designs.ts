// The designs that an interview attacks.
import type { Design } from '../attack/design.ts';
import type { Rubric } from '../rubric.ts';
import { closes, type Gap, gapById, openGaps } from './gaps.ts';
import { type Interview, type Subject, saidIn, type Turn } from './interview.ts';

/** With `before`, the turn mends that design. */
export function designOfTurn({ rubric, hearDesign }: Subject, turn: Turn, before?: Design): Design {
  const isLongHold = (id: string) => hearDesign('', { points: [], mistakes: [id] }).lock === 'open-transaction';
  // A learner who replaces a long transaction, say by a hold that expires, rarely adds “and I drop the lock”.
  const commits =
    before?.lock === 'open-transaction' &&
    rubric.mistakes.some((mistake) => isLongHold(mistake.id) && closes(rubric, turn, mistake));
  return hearDesign(turn.text, saidIn(rubric, turn), commits ? { ...before, lock: 'sql' } : before);
}

/** A reply can miss its question and still make another point, which the attack must not ignore. */
function isGoodReply(rubric: Rubric, reply: Turn, gap: Gap): boolean {
  const { points, mistakes } = saidIn(rubric, reply);
  return closes(rubric, reply, gap) || (points.length > 0 && mistakes.length === 0);
}

/** The first answer without the mistakes that were fixed since, mended by each good reply. */
export function designSoFar(subject: Subject, interview: Interview): Design {
  const { rubric, hearDesign } = subject;
  const { answer, followUps } = interview;
  const { points, mistakes } = saidIn(rubric, answer);
  const open = openGaps(rubric, interview).map(({ id }) => id);
  let design = hearDesign(answer.text, { points, mistakes: mistakes.filter((id) => open.includes(id)) });
  for (const { gap: id, reply } of followUps) {
    const gap = gapById(rubric, id);
    if (!reply || !gap || !isGoodReply(rubric, reply, gap)) continue;
    const mended = designOfTurn(subject, reply, design);
    // A time in a reply is mostly about something else, such as a customer's hold, so a stated lease stays.
    const keepsLease = mended.lock === design.lock && typeof design.leaseSeconds === 'number';
    design = { ...mended, ...(keepsLease && { leaseSeconds: design.leaseSeconds }), said: mended.said ?? design.said };
  }
  return design;
}
