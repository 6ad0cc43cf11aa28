// What a learner's last answer lacked for “Ready”.
import 'server-only';
import type { Interview } from '#lib/practice/interview/interview.ts';
import { isRewritten, readerOfLatest } from '#lib/practice/interview/own-words.ts';
import type { Shortfall } from '#lib/practice/verdict/ready.ts';
import type { AnswerNeed } from '#lib/progress/readiness.ts';

/** `correction` is that of a mistake which is still to be put right. */
export function reasonOf(shortfall: Shortfall, interview: Interview, correction: string | null): AnswerNeed {
  if (shortfall === 'flaw' && !correction) return 'put-right';
  if (interview.hasSeenWays && shortfall !== 'flaw' && shortfall !== 'left-out') return 'former';
  // A second opinion counts for “Ready” only if it reads the words that were first given.
  const isTooLate = shortfall === 'another-way' && (isRewritten(interview) || readerOfLatest(interview));
  return isTooLate ? 'unread' : shortfall;
}
