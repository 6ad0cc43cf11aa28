// One question with the template, to build an answer blank by blank.
import type { Metadata } from 'next';
import Link from 'next/link';
import { notFound } from 'next/navigation';
import { PageHeader } from '#components/ui/page-header.tsx';
import { questionById } from '#lib/node/course/practice/questions.ts';
import type { Query } from '#lib/query.ts';
import { TemplateForm } from '../template-form.tsx';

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
  return (
    <article className="page page-wide">
      <PageHeader
        eyebrow={
          <Link href="/practice" className="text-muted hover:text-ink">
            Answer practice
          </Link>
        }
        title={question.title}
      />
      <blockquote className="mb-10 max-w-[46rem] border-l-2 border-ink pl-5 font-serif text-xl leading-normal">
        <p>{question.prompt}</p>
      </blockquote>
      <TemplateForm question={question} query={await searchParams} />
    </article>
  );
}
