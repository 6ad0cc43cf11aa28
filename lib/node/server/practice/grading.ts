// The one place where the server has a learner's words read. A long answer takes the grader over 200 ms, so a built
// site runs it in a thread (grader-thread.ts). In development it runs in place, so that an edit takes effect at once.
import 'server-only';
import { hearAnswer } from '#lib/node/course/practice/grader.ts';
import { perProcess } from '#lib/node/per-process.ts';
import type { Hearing } from '#lib/practice/rubric.ts';

/** `replyTo` is the point or mistake whose “what if” the text answers. */
export type AnswerToRead = {
  readonly questionId: string;
  readonly text: string;
  readonly replyTo?: string | undefined;
};
export type AnswerReader = (answer: AnswerToRead) => Promise<Hearing>;

export const readInPlace: AnswerReader = async ({ questionId, text, replyTo }) => hearAnswer(questionId, text, replyTo);

const slot = perProcess<{ read?: AnswerReader }>('grading', () => ({}));

export function setReader(read: AnswerReader): void {
  slot.read = read;
}

/**
 * The result is stored with the attempt, so no text is read twice. Never call this inside `transact`: on SQLite, all
 * other saves would wait for it.
 */
export const readAnswer: AnswerReader = ({ questionId, text, replyTo }) =>
  (slot.read ?? readInPlace)({ questionId, text, replyTo });
