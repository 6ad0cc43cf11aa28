'use server';
// Saves an answer in the template: called by script, which shows a failure beside the form, or posted by a plain form,
// which redirects to the attempt's page.
import { redirect } from 'next/navigation';
import { z } from 'zod';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { storeAttempt } from '#lib/node/server/practice/attempts.ts';
import { action } from '#lib/node/server/session/action.ts';
import { maxNotes, maxReason, maxUseCase, parseBlanks, parseSeconds } from '#lib/practice/template/blanks-url.ts';
import { besideChecks, withStoreCheck } from '#lib/practice/template/design.ts';
import { type Blanks, blankNames, costIds, fencingIds, lockIds, outageIds } from '#lib/practice/template/template.ts';

// Every message is a whole sentence for the learner. Input that our forms cannot send gets one message for all cases.
const odd = 'The server could not read the form. Reload the page and try again.';
const blank = z.literal('');
const textField = (name: string, maxLength: number) =>
  z.string(odd).max(maxLength, `${name} can have at most ${maxLength} characters.`).default('');
const duration = (name: string, atLeast: number) =>
  z
    .string(odd)
    .trim()
    .refine(
      (text) => text === '' || parseSeconds(text, atLeast) !== null,
      `${name} must be a number of seconds, such as 30. The maximum is one day.`,
    )
    .default('');

const answer = z
  .strictObject(
    {
      id: z.uuid(odd),
      questionId: z.string(odd).min(1, odd).max(80, odd),
      useCase: textField('The use case', maxUseCase),
      cost: z.union([z.enum(costIds), blank], odd).default(''),
      check: textField('The check', maxReason),
      lock: z.union([z.enum(lockIds), blank], odd).default(''),
      reason: textField('The reason', maxReason),
      ttl: duration('The TTL', 0.01),
      heartbeat: duration('The heartbeat', 0),
      fencing: z.union([z.enum(fencingIds), blank], odd).default(''),
      outage: z.union([z.enum(outageIds), blank], odd).default(''),
      beside: z.enum(['none', ...besideChecks], odd).default('none'),
      notes: textField('Your notes', maxNotes),
      seconds: z.coerce.number().int().min(0).max(86_400).catch(0),
    },
    odd,
  )
  .refine(
    (given) => blankNames.some((name) => name !== 'useCase' && given[name].trim() !== ''),
    'Fill in at least one blank.',
  );

const runSave = action(
  answer,
  (viewer, { id, questionId, seconds, beside, ...rest }) =>
    storeAttempt(viewer.id, { id, questionId, seconds, beside, blanks: parseBlanks(rest) }, Date.now()),
  ({ questionId }) => (questionById(questionId) ? null : ({ kind: 'no-such-question' } as const)),
);

/** Refuses with a message for the learner; the wrapper's own message uses the field's name in the code. */
async function save(input: unknown) {
  const parsed = answer.safeParse(input);
  if (!parsed.success) return { kind: 'bad-input', message: parsed.error.issues[0]?.message ?? odd } as const;
  return runSave(parsed.data);
}

const fields = ['id', 'questionId', ...blankNames, 'seconds'] as const;
type AnswerFields = Readonly<Record<(typeof fields)[number], string>>;

export async function saveAttempt(input: AnswerFields & { readonly beside?: string }) {
  return save(input);
}

/** The response to a plain form that was not saved: the reason, and what the learner had typed. */
export type Posted = { readonly message: string; readonly typed: Blanks };

export async function postAttempt(_before: Posted | null, form: FormData): Promise<Posted | null> {
  // An action is a public address, so the input may not be a form.
  // A choice posts its radio button and then its “More”, which wins unless it is empty.
  const read = (name: string) => (form instanceof FormData ? form.getAll(name).reduce((a, b) => b || a, '') : '');
  const typed = Object.fromEntries(fields.map((name) => [name, String(read(name)).replace(/\r\n/g, '\n')]));
  const given = withStoreCheck(typed as AnswerFields, String(read('store')));
  const result = await save(given);
  if (result.kind === 'saved') redirect(`/practice/${result.questionId}/${result.id}`);
  const message =
    result.kind === 'bad-input'
      ? result.message
      : result.kind === 'id-taken'
        ? 'This form was already saved with a different answer. Reload the page to start a new attempt.'
        : 'There is no such question.';
  return { message, typed: parseBlanks(given) };
}
