// A saved attempt beside the model answer. Other viewers than its owner get “not found”.
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { questionById } from '#lib/node/content/questions.ts';
import { attemptOf } from '#lib/node/server/attempts.ts';
import { viewer } from '#lib/node/server/viewer.ts';
import { TemplateAttempt } from '../template-attempt.tsx';

type Props = { params: Promise<{ id: string; attempt: string }> };

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const question = questionById((await params).id);
  return question ? { title: `Your attempt: ${question.title}` } : {};
}

export default async function AttemptPage({ params }: Props) {
  const { id, attempt: attemptId } = await params;
  const question = questionById(id);
  const who = await viewer();
  const attempt = question && who ? await attemptOf(who.id, question.id, attemptId) : null;
  if (!question || !attempt) notFound();
  return <TemplateAttempt question={question} attempt={attempt} />;
}
