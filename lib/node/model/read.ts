// Has a language model read an answer: the request, the reply and its validation. The site and both commands use this.
import { checkReply, hearAnswer } from '#lib/node/course/practice/grader.ts';
import type { CourseQuestion } from '#lib/node/course/practice/questions.ts';
import { beginInterview } from '#lib/practice/interview/begin.ts';
import { type Interview, type ModelReading, turnOf } from '#lib/practice/interview/interview.ts';
import { answerIdOf } from '#lib/practice/interview/own-words.ts';
import { readingRequest } from '#lib/practice/model/request.ts';
import type { ValidatedReply } from '#lib/practice/model/validate.ts';
import { complete, type FailedRequest, type TokenUsage } from './client.ts';
import type { LanguageModel } from './model.ts';

export type ReadingOutcome = ({ readonly reading: ModelReading } | FailedRequest) & {
  readonly tokens?: TokenUsage | undefined;
};

/** A senior's answer with no follow-ups, as the commands have it. */
export function loneAnswer(question: CourseQuestion, text: string): Interview {
  const begun = beginInterview(question, turnOf(text, hearAnswer(question.id, text)), 'senior');
  return { ...begun, stage: 'findings', whatIfs: [] };
}

/**
 * A server's reply belongs to its request, even if the model has miscopied the id. Within prose the id must be right,
 * since that JSON could be a quotation from the answer.
 */
export function withAnswerId(reply: string, answerId: string): string {
  try {
    JSON.parse(reply);
    return `{"answerId":"${answerId}","reply":${reply}}`;
  } catch {
    return reply;
  }
}

/** The site runs `check` in a thread. */
export async function readByModel(
  model: LanguageModel,
  question: CourseQuestion,
  interview: Interview,
  check: (...input: Parameters<typeof checkReply>) => ValidatedReply | Promise<ValidatedReply> = checkReply,
): Promise<ReadingOutcome> {
  const completion = await complete(model, readingRequest(question, question.prompt, interview));
  if ('failure' in completion) return completion;
  const { text, tokens } = completion;
  const reading = await check(question.id, interview, withAnswerId(text, answerIdOf(interview)));
  return typeof reading === 'string'
    ? { failure: 'bad-reply', tokens }
    : { reading: { ...reading, model: model.name }, tokens };
}
