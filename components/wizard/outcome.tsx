// The recommendation: the sentence to say, the likely objection and the path that led here. Its demo follows,
// if it has one, and the longer texts are folded below it.
import Link from 'next/link';
import type { ReactNode } from 'react';
import { StepEnd } from '#components/plan/step-end.tsx';
import { SourceList } from '#components/sources/cite.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Actions, MainLink } from '#components/ui/screen.tsx';
import { sourceByKey } from '#content/sources.ts';
import { livePathOf } from '#lib/demo/live/address.ts';
import { practiceHref, wizardHref } from '#lib/wizard/address.ts';
import { flipOf } from '#lib/wizard/flip.ts';
import { askedOn } from '#lib/wizard/page.ts';
import type { Answers, Tree } from '#lib/wizard/tree.ts';
import type { Recommendation } from '#lib/wizard/walk.ts';
import { Example } from './example.tsx';
import { PathDrawing } from './path-drawing.tsx';
import { RecallButton } from './recallable.tsx';
import { Rejections } from './rejections.tsx';

type Props = {
  readonly tree: Tree;
  readonly answers: Answers;
  readonly outcome: Recommendation;
  readonly lessonTitle: string;
};

export function WizardOutcome({ tree, answers, outcome, lessonTitle }: Props): ReactNode {
  const { candidate, alternative, path, objection, reasons, demo } = outcome;
  const links = [
    [`/lessons/${candidate.lesson}`, `Read: ${lessonTitle}`],
    ...(outcome.practice ? [] : [['/practice', 'Practise another question'] as const]),
    [livePathOf('five-locks'), 'Compare five locks under one fault'],
    [wizardHref(tree, {}), 'Start again'],
  ] as const;
  return (
    <article className="page page-wide max-sm:pt-3">
      <header className="mb-2 sm:mb-6">
        <p className="text-sm text-muted">{eyebrowOf(outcome, answers)}</p>
        <h1 className="page-title">
          <InlineCode text={candidate.title} />
        </h1>
      </header>
      <div className="grid grid-cols-1 gap-x-14 gap-y-5 lg:grid-cols-[minmax(0,1fr)_26rem]">
        <div>
          <section aria-labelledby="say">
            <h2 id="say" className="text-sm text-muted">
              Say this
            </h2>
            <p className="mt-1 border-l-2 border-accent pl-4 font-serif text-lg/[1.4] lg:text-2xl/normal">
              “<InlineCode text={candidate.say} />”
            </p>
          </section>
          {objection && (
            <section aria-labelledby="objection" className="mt-4 lg:mt-8">
              <h2 id="objection" className="font-[600]">
                <span className="font-normal text-muted">They may ask:</span> {objection.question}
              </h2>
              <p className="mt-1 font-serif text-base/[1.45] lg:text-lg/[1.6]">
                <InlineCode text={objection.answer} />
              </p>
            </section>
          )}
        </div>
        <PathDrawing
          tree={tree}
          answers={answers}
          path={path}
          end={{ candidate, flip: flipOf(tree, answers, outcome) }}
          className="max-w-[26rem]"
        />
      </div>
      <Onward outcome={outcome} />
      {demo && <Example key={wizardHref(tree, answers)} {...demo} />}
      <div className="mt-4 lg:mt-10 grid grid-cols-1 gap-x-14 lg:grid-cols-[minmax(0,1fr)_20rem]">
        <div>
          <Part title="The longer answer">
            <Text text={`“${candidate.detail}”`} />
          </Part>
          <Part title="Why">
            <Text text={candidate.because} />
            <ul className="list-disc space-y-1 pl-6 font-serif text-[1.0625rem]/normal">
              {[...new Set(reasons)].map((reason) => (
                <li key={reason}>
                  <InlineCode text={reason} />
                </li>
              ))}
            </ul>
          </Part>
          <Part title="What to watch out for">
            <Text text={candidate.watch} />
          </Part>
          <Part title={`The alternative: ${alternative.candidate.name}`}>
            <Text text={alternative.when} />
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
            </li>
          ))}
        </ul>
      </div>
    </article>
  );
}

function eyebrowOf({ path }: Recommendation, answers: Answers): string {
  const count = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? '' : 's'}`;
  const asked = askedOn(path, answers).filter(({ source }) => source !== 'assumed').length;
  const assumed = path.filter(({ source }) => source === 'assumed').length;
  const parts = [asked && count(asked, 'answer'), assumed && count(assumed, 'assumption')];
  return `Recommendation after ${parts.filter(Boolean).join(' and ')}`;
}

function Onward({ outcome }: { outcome: Recommendation }): ReactNode {
  const { candidate, practice } = outcome;
  // During an evening, its next step takes the place of the link.
  return (
    <Actions>
      <StepEnd kind="wizard" isMain isInBar />
      {practice && (
        <span data-silent-tonight="" className="contents">
          <MainLink href={practiceHref(practice)}>
            {practice.isSimilar ? 'Practise a similar case' : 'Build the full answer'}
          </MainLink>
        </span>
      )}
      <RecallButton isMain={!practice} />
      {!practice && (
        <Link
          href={`/lessons/${candidate.lesson}`}
          prefetch={false}
          data-silent-tonight=""
          className={`${buttonClass()} min-h-13 max-sm:px-3`}
        >
          Read about this
        </Link>
      )}
    </Actions>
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
