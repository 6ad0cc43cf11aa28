'use server';
// Saves a template that was filled without script. With script, it goes through the outbox.
import { redirect } from 'next/navigation';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { filledTemplate, templateSaver } from '#lib/node/server/practice/save-template.ts';
import { choicesOfQuery, queryOfChoices } from '#lib/practice/template/address.ts';

/** A form that cannot be saved leads back to the template, which asks for what it lacks and has a new id. */
export async function postAttempt(form: FormData): Promise<void> {
  // An action is a public address, so the input may not be a form.
  const { data } = filledTemplate.safeParse(form instanceof FormData ? Object.fromEntries(form) : null);
  if (!data || !questionById(data.questionId)) return;
  const { kind } = await templateSaver(Date.now())(data);
  const page = kind === 'saved' ? data.id : `build?${queryOfChoices(choicesOfQuery(data.choices))}`;
  redirect(`/practice/${data.questionId}/${page}`);
}
