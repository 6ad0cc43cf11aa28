'use client';
// The page of Practice. One control sets how every question opens: the next one, and those in the groups below it.
import { useSearchParams } from 'next/navigation';
import type { MouseEvent, ReactNode } from 'react';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { MainLink } from '#components/ui/screen.tsx';
import { mockMinutes } from '#lib/plan/dates.ts';
import { type Help, helps } from '#lib/practice/help.ts';
import { HelpChoice } from '../help-links.tsx';
import { hrefWith, type QuestionGroup, QuestionList } from './question-list.tsx';

const ways: Readonly<Record<Help, { readonly start: string; readonly note: string; readonly text?: string }>> = {
  template: { start: 'Start with the template', note: 'Pick the parts of an answer' },
  words: {
    start: 'Answer in your own words',
    note: 'Say or type it yourself',
    text: 'You answer first. Then the interviewer asks follow-ups, and you get one thing to fix.',
  },
  mock: {
    start: 'Start the mock',
    note: 'A mock interview',
    text: 'You get a vague prompt. Ask for the facts, then give your design.',
  },
};

const addressOf = (help: Help): string => `/practice?help=${help}`;

/** The learner's last choice, for when a link leads back here. A new page load forgets it. */
let chosen: Help | undefined;

function choose(help: Help, press: MouseEvent): void {
  if (press.metaKey || press.ctrlKey || press.shiftKey) return;
  press.preventDefault();
  chosen = help;
  // Next follows this address without asking the server, and Back from a question finds the choice in it.
  history.replaceState(null, '', addressOf(help));
}

export type NextQuestion = { readonly id: string; readonly asks: string; readonly brief: string };

type Props = {
  readonly groups: readonly QuestionGroup[];
  /** What the learner needs next, unless they choose. */
  readonly needed: Help;
  readonly nextWith: Readonly<Record<Help, NextQuestion>>;
  /** The next question's template, with its blanks empty. */
  readonly form: ReactNode;
};

export function QuestionChooser({ groups, needed, nextWith, form }: Props): ReactNode {
  const asked = useSearchParams().get('help');
  const help = helps.find((one) => one === asked) ?? chosen ?? needed;
  const next = nextWith[help];
  const question = groups.flatMap(({ questions }) => questions).find(({ id }) => id === next.id)!;
  const isOpen = question.open?.help === help;
  const isMock = help === 'mock';
  const { start, note, text } = ways[help];
  return (
    <>
      <EnterClicksMainButton />
      <div className="flex flex-wrap items-center justify-between gap-x-4 gap-y-2.5">
        <h1 className="page-title">Practice</h1>
        <HelpChoice current={help} hrefOf={addressOf} onChoose={choose} />
      </div>
      <section aria-labelledby="next" className="raised-sheet mt-3 mb-6 grid grid-cols-1 p-0 md:grid-cols-2">
        <div className="flex min-h-53 flex-col px-4 py-3.5 md:min-h-61 md:px-7 md:py-5.5">
          <p className="text-[0.8125rem] text-muted sm:text-sm">
            {question.standing ? 'Back to this question' : 'Your next question'}
            <span className="md:hidden">{` · ${note}`}</span>
          </p>
          <h2 id="next" className="question-title my-1!">
            {isMock ? 'A question that you don’t know in advance' : next.asks}
          </h2>
          <p className="mb-3.5 text-sm text-muted sm:text-[0.9375rem]">
            {isMock ? `It takes ${mockMinutes} minutes. Or choose a question below.` : next.brief}
          </p>
          <p className="mt-auto flex">
            {/* A mock on the question that was just answered would hide nothing. */}
            <MainLink href={isMock && !isOpen ? '/practice/mock' : hrefWith(question, help)}>
              {isOpen ? 'Finish your answer' : start}
            </MainLink>
          </p>
        </div>
        <div className="content-center border-l border-line px-7 py-4 max-md:hidden">
          <p className="mb-1.5 text-sm text-muted">{note}</p>
          <p className="line-clamp-5 font-serif text-lg/[1.75]">{text ?? form}</p>
        </div>
      </section>
      <QuestionList groups={groups} help={help} nextId={isMock ? undefined : next.id} />
    </>
  );
}
