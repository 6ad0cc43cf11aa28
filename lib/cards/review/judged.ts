// The rules of a review for a card that the site judges. Only a right answer on a later day closes its mistake.
import { addDays } from '#lib/day.ts';
import { isQuestionId } from '../card.ts';
import { isLaterDay } from '../schedule/mistake.ts';
import { returnsOf } from './returns.ts';
import { type DoneCard, type SessionCard, type SessionState, shownCard } from './session-state.ts';

/** A verdict cannot be undone, since it has shown the right answer. */
export function stepToUndo({ undoable }: SessionState): DoneCard | undefined {
  const last = undoable.at(-1);
  return last && isQuestionId(last.cardId) && last.grade !== null ? undefined : last;
}

/** A card that is set aside no longer counts as an open mistake, so a missed question gets one more try first. */
export const maySetAside = ({ id, missedAt, memory }: SessionCard): boolean =>
  !isQuestionId(id) || missedAt === undefined || memory.reps > 0;

/** The question on the screen was missed today, so a right answer proves nothing. */
export function isRetry(state: SessionState, now: number): boolean {
  const missedAt = shownCard(state)?.missedAt;
  return missedAt !== undefined && !isLaterDay(now, missedAt, state.today);
}

/** Shortly before the interview, “a later day” would sound like one after it. */
function retryOutlook({ planned, today }: SessionState): string {
  if (planned?.interview === today.date) return 'You missed it earlier today, and now you have it right.';
  const isEve = planned?.interview === addDays(today.date, 1);
  return `Get it right ${isEve ? 'again tomorrow morning' : 'on a later day'} to close this mistake.`;
}

/** What this answer to the question on the screen means for its mistake. */
export function outlookOf(state: SessionState, isRight: boolean, now: number): string {
  const { missed, knew } = returnsOf(state, now, state.planned?.interview, 'asked again in this round');
  if (!isRight) return `It is ${missed}.`;
  if (isRetry(state, now)) return retryOutlook(state);
  return shownCard(state)?.missedAt === undefined ? `It is ${knew}.` : 'That closes this mistake.';
}
