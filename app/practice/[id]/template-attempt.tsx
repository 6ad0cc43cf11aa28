// An attempt that was built with the template, beside the model answer.
import Link from 'next/link';
import { StepEnd } from '#components/plan/step-end.tsx';
import { BlankTable } from '#components/practice/template/compare.tsx';
import { FindingList } from '#components/practice/template/findings.tsx';
import { Paragraph } from '#components/practice/template/paragraph.tsx';
import { Rubric } from '#components/practice/template/rubric.tsx';
import { SourcesSection } from '#components/sources/sources-section.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { allLessons } from '#lib/node/course/lessons.ts';
import { judgeTemplate } from '#lib/node/course/practice/judge-template.ts';
import { allQuestions, modelAnswer, type Question } from '#lib/node/course/practice/questions.ts';
import type { findAttempt } from '#lib/node/store/attempts.ts';
import { aboutSeconds, clock } from '#lib/practice/clock.ts';
import { serialiseBlanks } from '#lib/practice/template/blanks-url.ts';
import { assemble, blanksAddedSince, speakingSeconds } from '#lib/practice/template/template.ts';
import { postTicks } from '../actions.ts';

type Props = { question: Question; attempt: NonNullable<Awaited<ReturnType<typeof findAttempt>>> };

export async function TemplateAttempt({ question, attempt }: Props) {
  const Body = await modelAnswer(question);
  const titles = Object.fromEntries(allLessons().map(({ slug, title }) => [slug, title]));
  const unasked = blanksAddedSince(attempt.paragraph);
  const findings = judgeTemplate(question, attempt.blanks).findings.filter(({ field }) => !unasked.includes(field));
  const modelSays = assemble(question.model, question.words);
  const questions = allQuestions();
  const next = questions[questions.findIndex((one) => one.id === question.id) + 1];
  return (
    <article className="page page-wide">
      <PageHeader
        eyebrow={
          <Link href={`/practice/${question.id}`} className="text-muted hover:text-ink">
            {question.title}
          </Link>
        }
        title="Your answer and the model answer"
      />
      <div className="grid grid-cols-1 gap-x-14 gap-y-10 border-t border-ink pt-6 lg:grid-cols-2">
        <div className="space-y-8">
          <section aria-labelledby="yours">
            <h2 id="yours" className="mb-3 text-sm font-[600]">
              Your answer
            </h2>
            <Paragraph blanks={attempt.blanks} words={question.words} saved={attempt.paragraph} />
            <p className="mt-3 text-sm text-muted">
              {attempt.seconds > 0 && `You took ${clock(attempt.seconds)} (target: ${clock(question.seconds)}). `}
              Saying it takes {aboutSeconds(speakingSeconds(attempt.paragraph))}.
            </p>
          </section>
          <section aria-labelledby="findings" className="border-t border-line pt-5">
            <h2 id="findings" className="mb-3 text-sm font-[600]">
              Findings
            </h2>
            <FindingList findings={findings} titles={titles} questionId={question.id} />
            <Link href={`/practice/${question.id}/${attempt.id}/attack`} className={`${buttonClass('quiet')} mt-4`}>
              Attack this design
            </Link>
          </section>
        </div>
        <div className="space-y-8">
          <section aria-labelledby="models">
            <h2 id="models" className="mb-3 text-sm font-[600]">
              A strong answer in the same template
            </h2>
            <Paragraph blanks={question.model} words={question.words} />
            <p className="mt-3 text-sm text-muted">Saying it takes {aboutSeconds(speakingSeconds(modelSays))}.</p>
          </section>
          <div className="border-t border-line pt-5">
            <BlankTable yours={attempt.blanks} model={question.model} />
          </div>
        </div>
      </div>

      <div className="mt-14 grid grid-cols-1 gap-x-14 gap-y-12 border-t border-ink pt-8 lg:grid-cols-[minmax(0,42rem)_minmax(0,1fr)]">
        <section aria-label="Model answer" className="prose [&>h2:first-child]:mt-0">
          <Body components={{}} />
        </section>
        <div className="lg:sticky lg:top-6 lg:self-start">
          <Rubric
            attempt={attempt.id}
            questionId={question.id}
            points={question.points}
            ticked={attempt.ticked}
            titles={titles}
            post={postTicks}
          />
        </div>
      </div>

      <StepEnd kind="answer" id={question.id} />
      <nav
        aria-label="What next"
        data-silent-tonight=""
        className="mt-12 flex flex-wrap items-center gap-x-5 gap-y-3 border-t border-line pt-6"
      >
        <Link
          href={`/practice/${question.id}/build?${serialiseBlanks(attempt.blanks)}`}
          className={buttonClass('primary')}
        >
          Try again from this answer
        </Link>
        {next ? (
          <Link href={`/practice/${next.id}`} className={buttonClass('quiet')}>
            Next question: {next.title}
          </Link>
        ) : (
          <Link href="/practice" className={buttonClass('quiet')}>
            All questions
          </Link>
        )}
      </nav>
      <SourcesSection cites={question.cites} />
    </article>
  );
}
