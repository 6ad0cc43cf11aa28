// The one place where the server has a learner's words read. A long answer takes the grader over 200 ms, so a built
// site runs it in a thread (grader-thread.ts). In development it runs in place, so that an edit takes effect at once.
import 'server-only';
import { checkReply, hearAnswer } from '#lib/node/course/practice/grader.ts';
import type { Interview } from '#lib/practice/interview/interview.ts';
import { nothingHeard } from '#lib/practice/interview/moves.ts';
import type { ValidatedReply } from '#lib/practice/model/validate.ts';
import type { Hearing } from '#lib/practice/rubric.ts';
import { type AnswerReader, type AnswerToRead, chosenReader } from './grader-jobs.ts';

export const readInPlace: AnswerReader = async (job) =>
  'reply' in job
    ? checkReply(job.questionId, job.interview, job.reply)
    : hearAnswer(job.questionId, job.text, job.replyTo);

/**
 * The result is stored with the attempt, so no text is read twice. Never call this inside `transact`: on SQLite, all
 * other saves would wait for it.
 */
const read: AnswerReader = (job) => (chosenReader() ?? readInPlace)(job);

export const readAnswer = ({ questionId, text, replyTo }: AnswerToRead): Promise<Hearing> =>
  read({ questionId, text, replyTo }) as Promise<Hearing>;

/** An answer that was only said aloud has no text, and is no less an answer for that. */
export const readFirstAnswer = async (
  answer: AnswerToRead & { readonly isAloud?: boolean | undefined },
): Promise<Hearing> => (answer.isAloud && answer.text === '' ? nothingHeard : readAnswer(answer));

/** For a reply of the site's language model, or of the learner's chat. */
export const readReply = (questionId: string, interview: Interview, reply: string): Promise<ValidatedReply> =>
  read({ questionId, interview, reply }) as Promise<ValidatedReply>;
