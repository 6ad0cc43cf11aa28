// One question with the template, to build an answer blank by blank.
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { questionById } from '#lib/node/course/practice/questions.ts';
import type { Query } from '#lib/query.ts';
import { TemplatePage } from '../template-form.tsx';

type Props = {
  params: Promise<{ id: string }>;
  searchParams: Promise<Query>;
};

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const question = questionById((await params).id);
  return question ? { title: `Build an answer: ${question.title}`, robots: { index: false } } : {};
}

export default async function BuildPage({ params, searchParams }: Props) {
  const question = questionById((await params).id);
  if (!question) notFound();
  return <TemplatePage question={question} query={await searchParams} />;
}
