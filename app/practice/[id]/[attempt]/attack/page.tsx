// An older address of a saved attempt.
import { notFound, redirect } from 'next/navigation';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { findAttempt } from '#lib/node/store/attempts.ts';
import { addressOf } from '../../interview-props.ts';

export default async function AttackPage({
  params,
}: {
  params: Promise<{ id: string; attempt: string }>;
}): Promise<never> {
  const { id, attempt: attemptId } = await params;
  const who = await viewer();
  const attempt = who && questionById(id) ? await findAttempt(who.id, id, attemptId) : null;
  if (!attempt) notFound();
  redirect(addressOf(attempt));
}
