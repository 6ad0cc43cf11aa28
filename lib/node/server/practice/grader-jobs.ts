// What the grader is asked, and who takes those jobs. The front imports this without loading the grader.
import 'server-only';
import { perProcess } from '#lib/node/per-process.ts';
import type { Interview } from '#lib/practice/interview/interview.ts';
import type { ValidatedReply } from '#lib/practice/model/validate.ts';
import type { Hearing } from '#lib/practice/rubric.ts';

/** `replyTo` is the point or mistake whose “what if” the text answers. */
export type AnswerToRead = {
  readonly questionId: string;
  readonly text: string;
  readonly replyTo?: string | undefined;
};
type ReplyToRead = { readonly questionId: string; readonly interview: Interview; readonly reply: string };

export type GraderJob = AnswerToRead | ReplyToRead;
export type GraderResult = Hearing | ValidatedReply;
export type AnswerReader = (job: GraderJob) => Promise<GraderResult>;

const slot = perProcess<{ read?: AnswerReader }>('grading', () => ({}));

export function setReader(read: AnswerReader): void {
  slot.read = read;
}

export const chosenReader = (): AnswerReader | undefined => slot.read;
