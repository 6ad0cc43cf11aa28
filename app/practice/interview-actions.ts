'use server';
// Saves the first answer, from script or from a plain form, and each later move of the interview.
import { redirect } from 'next/navigation';
import { z } from 'zod';
import { subjectOf } from '#components/practice/interview/subject.ts';
import { hearAnswer } from '#lib/node/course/practice/grader.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { type AddressedMove, startInterview, storeMove } from '#lib/node/server/practice/interviews.ts';
import { action } from '#lib/node/server/session/action.ts';
import { designSchema } from '#lib/practice/attack/design-schema.ts';
import type { MoveResult } from '#lib/practice/interview/moves.ts';
import { refusalOf, refusals } from '#lib/practice/interview/wording.ts';
import { longestAnswer } from '#lib/practice/rubric.ts';

const name = z.string().min(1).max(80);
const questionId = name.refine((id) => questionById(id) !== undefined);
// The database would change half a surrogate pair, and the text would no longer equal its stored copy.
const text = z
  .string()
  .trim()
  .max(longestAnswer)
  .overwrite((given) => given.replace(/[\p{Surrogate}\0]/gu, ' '));

const answer = z.strictObject({ id: z.uuid(), questionId, text, seconds: z.int().min(0).max(86_400).catch(0) });

const runAnswer = action(
  answer,
  async (viewer, input) => {
    const id = await startInterview(viewer.id, input, Date.now());
    return { kind: 'saved', href: `/practice/${input.questionId}/${id}` } as const;
  },
  (input) => (hearAnswer(input.questionId, input.text).tooLittle ? ({ kind: 'too-little' } as const) : null),
);

export async function saveAnswer(input: z.input<typeof answer>) {
  return runAnswer(input);
}

/** Redirects to the findings, or returns the reason with the learner's text. */
export async function postAnswer(_before: unknown, form: FormData): Promise<{ message: string; text: string }> {
  const read = (field: string): string => {
    const value = form instanceof FormData ? form.get(field) : null;
    return typeof value === 'string' ? value.replaceAll('\r\n', '\n') : '';
  };
  const input = { id: read('id'), questionId: read('questionId'), text: read('text'), seconds: 0 };
  const result = await runAnswer(input);
  if (result.kind === 'saved') redirect(result.href);
  return { message: refusalOf(input.text) ?? refusals[result.kind], text: input.text };
}

const threat = name.nullable();
const round = z.strictObject({
  source: z.enum(['heard', 'chosen', 'mended', 'shown']),
  design: designSchema,
  text,
  threat,
});
const move = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('correct'), id: name, said: z.boolean() }),
  z.strictObject({ kind: z.enum(['next', 'finish']) }),
  z.strictObject({ kind: z.literal('attack'), round }),
  z.strictObject({ kind: z.literal('say'), text, threat }),
]);

const runMove = action(
  z.strictObject({ questionId, attemptId: z.uuid(), id: name, version: z.int().min(0), move }),
  (viewer, sent) => storeMove(viewer.id, subjectOf(sent.questionId, rubricOf(sent.questionId)), sent, Date.now()),
  (_, who) => (who ? null : ({ kind: 'no-such-attempt' } as const)),
);

export async function saveMove(input: AddressedMove): Promise<MoveResult> {
  return runMove(input);
}
