// The recommendation on the design screen, with the sentence to say. Its reasons, and the answers that would change
// it, are folded below.
import Link from 'next/link';
import type { ReactNode } from 'react';
import { StepEnd } from '#components/plan/step-end.tsx';
import { SourceList } from '#components/sources/cite.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Actions, MainLink } from '#components/ui/screen.tsx';
import { sourceByKey } from '#content/sources.ts';
import { sentenceOfDesign } from '#lib/practice/design/sentence.ts';
import { practiceHref, wizardHref } from '#lib/wizard/address.ts';
import type { Flip } from '#lib/wizard/flips.ts';
import type { Answers, Tree } from '#lib/wizard/tree.ts';
import type { Recommendation } from '#lib/wizard/walk.ts';
import { exampleOf } from './example.ts';
import { Flips } from './flips.tsx';
import { GivenAnswers } from './given-answers.tsx';
import { RecommendedDesign } from './recommended-design.tsx';
import { Rejections } from './rejections.tsx';

type Props = {
  readonly tree: Tree;
  readonly answers: Answers;
  readonly outcome: Recommendation;
  readonly flips: readonly Flip[];
  readonly lessonTitle: string;
};

export function WizardOutcome({ tree, answers, outcome, flips, lessonTitle }: Props): ReactNode {
  const { candidate, alternative, path } = outcome;
  const assumed = path.filter(({ source }) => source === 'assumed');
  const links = [
    [`/lessons/${candidate.lesson}`, `Lesson: ${lessonTitle}`],
    [`/demos/${candidate.demo.id}`, 'Run the demo'],
    ['/demos/matrix', 'Compare all locks under faults'],
    ['/demos/experiment', 'Set up your own experiment'],
    [wizardHref(tree, {}), 'Start again'],
  ] as const;
  return (
    <article className="page page-wide max-sm:pt-3">
      <header className="mb-2 sm:mb-6">
        <p className="text-sm text-muted">{`Recommendation after ${path.length} ${path.length === 1 ? 'question' : 'questions'}`}</p>
        <h1 className="font-serif text-2xl/tight font-[620] text-balance sm:text-[2.375rem]">
          <InlineCode text={candidate.title} />
        </h1>
      </header>
      {/* Above the advice, because they may be wrong. */}
      {assumed.length > 0 && (
        <section aria-labelledby="assumed" className="mb-6 max-w-[46rem] border-b border-line">
          <h2 id="assumed" className="font-[600]">
            Check what we assumed
          </h2>
          <GivenAnswers tree={tree} answers={answers} path={assumed} />
        </section>
      )}
      <Advice outcome={outcome} />
      <div className="mt-4 lg:mt-10 grid grid-cols-1 gap-x-14 lg:grid-cols-[minmax(0,1fr)_20rem]">
        <div>
          <Part title="Why">
            <Text text={candidate.because} />
            <h3 className="font-[600]">How your answers led here</h3>
            <GivenAnswers tree={tree} answers={answers} path={path} reasons={outcome.reasons} />
          </Part>
          <Part title="What to watch out for">
            <Text text={candidate.watch} />
          </Part>
          <Part title={`The alternative: ${alternative.candidate.name}`}>
            <Text text={alternative.when} />
          </Part>
          <Part title="What would change the recommendation">
            <Flips tree={tree} answers={answers} path={path} flips={flips} />
          </Part>
          <Part title="Why not the others">
            <Rejections outcome={outcome} />
          </Part>
          <Part title="Sources">
            <SourceList sources={candidate.cites.flatMap((key) => sourceByKey(key) ?? [])} />
          </Part>
        </div>
        <ul aria-label="Next steps" className="border-t border-line pt-1">
          {links.map(([href, label]) => (
            <li key={label} data-silent-tonight={href.startsWith('/wizard') ? undefined : ''}>
              <Link href={href} prefetch={false} className="inline-flex min-h-11 items-center">
                {label}
              </Link>
              {href.endsWith(`/demos/${candidate.demo.id}`) && (
                <p className="text-sm text-muted">
                  <InlineCode text={candidate.demo.shows} />
                </p>
              )}
            </li>
          ))}
        </ul>
      </div>
    </article>
  );
}

function Advice({ outcome }: { outcome: Recommendation }): ReactNode {
  const { candidate, practice, blanks } = outcome;
  const example = exampleOf(outcome);
  const say = (
    <section aria-labelledby="say" className="mt-4">
      <h2 id="say" className="text-sm text-muted">
        Say the recommendation like this
      </h2>
      <p className="mt-1 max-w-[46rem] border-l-2 border-accent pl-4 font-serif text-lg/normal lg:text-xl/[1.6]">
        “<InlineCode text={candidate.say} />”
      </p>
    </section>
  );
  // During an evening, its next step takes the place of the link.
  const href = practice ? practiceHref(practice, blanks) : `/lessons/${candidate.lesson}`;
  const label = practice ? 'Practise it' : 'Read the lesson';
  const onward = (isMain: boolean): ReactNode => (
    <>
      <StepEnd kind="wizard" isMain={isMain} isInBar />
      <span data-silent-tonight="" className="contents">
        {isMain ? (
          <MainLink href={href}>{label}</MainLink>
        ) : (
          <Link href={href} prefetch={false} className={`${buttonClass()} min-h-13`}>
            {label}
          </Link>
        )}
      </span>
    </>
  );
  if (!example?.isModelled) {
    return (
      <>
        {say}
        {example && (
          <section aria-labelledby="example" className="mt-4 max-w-[46rem]">
            <h2 id="example" className="text-sm text-muted">
              On an example
            </h2>
            <Text text={sentenceOfDesign(example.design, example.words)} />
          </section>
        )}
        <Actions>{onward(true)}</Actions>
      </>
    );
  }
  const { questionId, design, words } = example;
  return (
    <>
      <p className="mb-2 text-sm text-muted">Shown on an example: {words.useCase}.</p>
      <RecommendedDesign
        // Another recommendation starts afresh.
        key={JSON.stringify([questionId, design])}
        recommended={design}
        questionId={questionId}
        words={words}
        otherAction={onward(false)}
        onward={onward(true)}
      >
        {say}
      </RecommendedDesign>
    </>
  );
}

function Part({ title, children }: { title: string; children: ReactNode }): ReactNode {
  return (
    <Fold heading={<h2 className="font-[600]">{title}</h2>} note="" aria-label={title} className="fold mt-0! open:pb-4">
      <div className="space-y-3">{children}</div>
    </Fold>
  );
}

function Text({ text }: { text: string }): ReactNode {
  return (
    <p className="font-serif text-lg/[1.6]">
      <InlineCode text={text} />
    </p>
  );
}
