// Pages of earlier releases number their moves, and the oldest do not say what a move is about. Only its number then
// shows that the page had the attempt as it is stored.
import 'server-only';
import type { FormerPress } from '#lib/practice/interview/former-moves.ts';
import { type Interview, isFormer, nextTimeOf, openWhatIfOf } from '#lib/practice/interview/interview.ts';
import { type AddressedMove, hasMove, type InterviewMove } from '#lib/practice/interview/moves.ts';
import { maxBatch } from '#lib/sync/operation.ts';

/** From a page of any release. */
export type ReceivedMove = Omit<AddressedMove, 'move'> & {
  readonly move: InterviewMove | FormerPress;
  readonly version?: number | undefined;
  /** The id of the move before. */
  readonly follows?: string | undefined;
};

export const isRepeatedMove = (interview: Interview, { id }: ReceivedMove): boolean =>
  hasMove(interview, id) || interview.moveIds?.includes(id) === true;

/** Adds what today's pages say themselves. Null if it is unknown what the move was made for. */
export function completedMove(interview: Interview, sent: ReceivedMove): ReceivedMove | null {
  const { version, follows, move } = sent;
  const { moveIds = [], replies } = interview;
  const isNext = version === interview.version && (!follows || follows === moveIds.at(-1));
  if (isFormer(interview) && move.kind !== 'continue') return isNext ? sent : null;
  if (version === undefined) return sent;
  // These pages go by their own clock, which may be behind.
  const timed = isNext && sent.at !== undefined ? { ...sent, at: nextTimeOf(interview, sent.at) } : sent;
  if (move.kind === 'repair' && !isNext) return { ...timed, move: { ...move, basedOn: null } };
  if (move.kind !== 'say' && move.kind !== 'next') return timed;
  const hadAllReplies = isNext && replies.every(({ id, at }) => at === 0 || moveIds.includes(id));
  const to = move.to ?? (hadAllReplies && openWhatIfOf(interview)?.gap);
  const isRead = move.kind === 'say' ? replies.length === 0 || undefined : move.isRead;
  return to ? { ...timed, move: { ...move, to, isRead } } : null;
}

/** Such a page shows its next press only on the version that it expects. */
export function withVersionAfter(interview: Interview, { id, version }: ReceivedMove): Interview {
  if (version === undefined) return interview;
  const moveIds = [...(interview.moveIds ?? []), id].slice(-maxBatch.operations);
  return { ...interview, version: interview.version + 1, moveIds };
}
