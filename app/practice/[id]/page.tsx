// One question: the prompt, the form with its paragraph, and the learner's earlier attempts, but not the model answer.
import type { Metadata } from 'next';
import Link from 'next/link';
import { notFound } from 'next/navigation';
import { clock } from '#components/practice/clock.ts';
import { PageHeader } from '#components/ui/page-header.tsx';
import { questionById } from '#lib/node/content/questions.ts';
import { attemptsAt } from '#lib/node/server/attempts.ts';
import { viewer } from '#lib/node/server/viewer.ts';
import type { Query } from '../../query.ts';
import { TemplateForm } from './template-form.tsx';

type Props = {
  params: Promise<{ id: string }>;
  searchParams: Promise<Query>;
};

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const question = questionById((await params).id);
  return question ? { title: question.title, description: question.prompt } : {};
}

export default async function QuestionPage({ params, searchParams }: Props) {
  const question = questionById((await params).id);
  if (!question) notFound();
  const who = await viewer();
  const attempts = who ? await attemptsAt(who.id, question.id) : [];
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
      {attempts.length > 0 && (
        <section aria-labelledby="attempts" className="mt-14 max-w-[46rem]">
          <h2 id="attempts" className="mb-2 text-lg font-[600]">
            Your attempts
          </h2>
          <ol>
            {attempts.map((attempt) => (
              <li key={attempt.id} className="border-t border-line">
                <Link
                  href={`/practice/${question.id}/${attempt.id}`}
                  prefetch={false}
                  className="group block py-3 text-ink no-underline"
                >
                  <span className="flex flex-wrap justify-between gap-x-6 text-sm text-muted">
                    <time dateTime={attempt.at.toISOString()}>
                      {attempt.at.toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short', timeZone: 'UTC' })}{' '}
                      UTC
                    </time>
                    <span>
                      {attempt.seconds > 0 && `${clock(attempt.seconds)}, `}
                      {attempt.ticked.length === 0
                        ? 'not checked yet'
                        : `${attempt.ticked.length} of ${question.points.length} points`}
                    </span>
                  </span>
                  <span className="mt-1 line-clamp-2 font-serif wrap-anywhere group-hover:underline">
                    {attempt.paragraph}
                  </span>
                </Link>
              </li>
            ))}
          </ol>
        </section>
      )}
    </article>
  );
}
