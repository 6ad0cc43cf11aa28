// The practice questions, with the number of attempts.

import type { Metadata } from 'next';
import Link from 'next/link';
import { PlaceLinks } from '#components/shell/place-links.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { defaultDepth } from '#lib/cards/depth.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { type QuestionResult, resultsByQuestion } from '#lib/node/server/practice/attempts.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import { mockMinutes } from '#lib/plan/dates.ts';
import { countedPoints } from '#lib/practice/interview/score.ts';

export const metadata: Metadata = {
  title: 'Practice',
  description:
    'Answer interview questions about distributed locks aloud, get follow-ups, and see your design attacked.',
};

function ResultLine({ result, points }: { result: QuestionResult | undefined; points: number }) {
  if (!result) return null;
  return (
    <>
      {result.attempts} {result.attempts === 1 ? 'attempt' : 'attempts'}
      {result.best !== null && (
        <span className="block">
          best {result.best} of {points}
        </span>
      )}
    </>
  );
}

export default async function PracticePage() {
  const who = await viewer();
  const found = who ? await resultsByQuestion(who.id) : {};
  const level = who ? await findDepth(who.id) : defaultDepth;
  const questions = allQuestions();
  return (
    <article className="page">
      <PageHeader title="Answer practice">
        <p>
          Pick one of {questions.length} interview questions, and speak or type your answer. You get feedback,
          follow-ups and an attack on your design.
        </p>
      </PageHeader>
      <p className="mb-3 flex flex-wrap items-center gap-x-4 gap-y-1">
        <Link href="/practice/mock" prefetch={false} className={buttonClass('quiet')}>
          Start a mock interview
        </Link>
        <span className="text-sm text-muted">{mockMinutes} minutes. You have to ask for the facts.</span>
      </p>
      <p className="mb-3 flex flex-wrap items-center gap-x-4 gap-y-1">
        <Link href="/practice/code" prefetch={false} className={buttonClass('quiet')}>
          Find the bug in this lock
        </Link>
        <span className="text-sm text-muted">Review real code, then mend it.</span>
      </p>
      <p className="mb-8 text-sm text-muted">
        Not sure which lock fits?{' '}
        <Link href="/wizard" prefetch={false} className="inline-flex min-h-11 items-center">
          Ask the wizard
        </Link>
      </p>
      <ol>
        {questions.map((question, at) => (
          <li key={question.id} className="border-t border-line first:border-ink">
            <Link
              href={`/practice/${question.id}`}
              prefetch={false}
              className="group grid grid-cols-[2rem_1fr] gap-x-2 py-3 text-ink no-underline sm:grid-cols-[2rem_1fr_7rem]"
            >
              <span className="pt-0.5 text-muted tabular-nums">{at + 1}</span>
              <span>
                <span className="font-serif text-xl font-[580] group-hover:underline">{question.title}</span>
                <span className="mt-0.5 block text-muted">{question.asks}</span>
              </span>
              <span className="text-sm text-muted max-sm:col-start-2 max-sm:mt-1 sm:pt-1 sm:text-right">
                <ResultLine result={found[question.id]} points={countedPoints(question, level).length} />
              </span>
            </Link>
          </li>
        ))}
      </ol>
      <PlaceLinks here="/practice" />
    </article>
  );
}
