// The cheat sheet: six parts that print on one page, and then two more and the answers.
import type { ReactNode } from 'react';
import { Picture } from '#components/diagram/picture.tsx';
import { PrintButton } from '#components/lessons/print-button.tsx';
import { StepEnd } from '#components/plan/step-end.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { TextTable } from '#components/ui/text-table.tsx';
import { answerWithLock, answerWithoutLock } from '#content/cheat-sheet.ts';
import { lessonFigure } from '#lib/node/course/diagrams/drawings.ts';
import { summaryOf } from '#lib/node/course/summary.ts';

type Props = { readonly mistakes: ReactNode; readonly answers: ReactNode };

export function CheatSheet({ mistakes, answers }: Props): ReactNode {
  return (
    <article className="page page-wide cheat-sheet">
      <div className="flex flex-wrap items-start justify-between gap-x-4">
        <PageHeader title="Cheat sheet" />
        <PrintButton />
      </div>
      <div className="first-page">
        <Part title="Which lock to choose" className="lg:row-span-2 print:col-span-full print:row-auto">
          <SummaryTable slug="trade-offs" />
        </Part>
        <Part title="The Redlock debate" className="print:col-span-full">
          <p className="template">{summaryOf('redlock-debate').say}</p>
        </Part>
        <Part title="The template, with a lock and without" className="print:col-span-full">
          <Template text={answerWithLock} />
          <Template text={answerWithoutLock} />
        </Part>
        <Part title="Three mistakes, and what to say instead">
          <SummaryTable slug="common-mistakes" />
        </Part>
        <Part title="Fencing tokens">
          <Picture className="mt-2 print:mt-0" drawing={lessonFigure('fencing')} />
        </Part>
        <Part title="Your mistakes, corrected" className="col-span-full print:mb-0">
          {mistakes}
        </Part>
      </div>
      <p className="page-end print:hidden">
        <b>End of the first page.</b> If time is short, stop here. Details and whole answers follow.
      </p>
      <div className="second-page">
        <Part title="Redlock, point by point">
          <SummaryTable slug="redlock-debate" />
        </Part>
        <Part title="Six use cases">
          <SummaryTable slug="use-cases" />
        </Part>
      </div>
      {answers}
      <StepEnd kind="sheet" isMain />
      <EnterClicksMainButton />
    </article>
  );
}

const cellOf = (text: string): ReactNode => <InlineCode text={text} />;

function SummaryTable({ slug }: { readonly slug: string }): ReactNode {
  const { heads, rows } = summaryOf(slug);
  return <TextTable heads={heads} rows={rows.map((cells) => cells.map(cellOf))} />;
}

function Template({ text }: { text: string }): ReactNode {
  return (
    <p className="template">
      {text.split(/(\[.+?\])/).map((part, at) => (at % 2 === 1 ? <b key={at}>{part}</b> : part))}
    </p>
  );
}

function Part({ title, className, children }: { title: string; className?: string; children: ReactNode }): ReactNode {
  return (
    <section className={className}>
      <h2>{title}</h2>
      {children}
    </section>
  );
}
