// A learner's own words. They never appear without who has read them, and the flaws that are known.
import { beforeRepair, type Interview, latestAnswerOf } from '../interview/interview.ts';
import { readerOfLatest } from '../interview/own-words.ts';
import type { Rubric } from '../rubric.ts';
import { mistakesOf } from '../verdict/verdict.ts';

export type AnswerInOwnWords = { readonly text: string; readonly readBy: string; readonly flaws: readonly string[] };

const unread = 'No one has read your words.';

export function whoRead(interview: Interview): string {
  const reader = readerOfLatest(interview);
  if (reader) return `Your words were read by ${reader}.`;
  const earlier = readerOfLatest(beforeRepair(interview));
  return earlier ? `Your first answer was read by ${earlier}, but no one has read what you said after that.` : unread;
}

export const ownTextOf = (rubric: Rubric, interview: Interview): AnswerInOwnWords => ({
  text: latestAnswerOf(interview).text,
  readBy: whoRead(interview),
  flaws: [...new Set(mistakesOf(rubric, interview))],
});

export const unreadTextOf = (text: string): AnswerInOwnWords => ({ text, readBy: unread, flaws: [] });

export const attemptHrefOf = (
  questionId: string,
  { id, interview }: { readonly id: string; readonly interview: Pick<Interview, 'mock'> | null },
): string => `/practice/${interview?.mock ? 'mock' : questionId}/${id}`;
