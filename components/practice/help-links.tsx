// The three degrees of help with one question: template, own words, mock.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { type Help, helps } from '#lib/practice/help.ts';

const helpNames: Readonly<Record<Help, string>> = { template: 'Template', words: 'Own words', mock: 'Mock' };
const notes: Readonly<Record<Help, string>> = {
  template: 'Pick the parts of an answer',
  words: 'Say or type it yourself',
  mock: 'Ask for the facts first',
};

export const helpHref = (id: string, help: Help): string =>
  ({ template: `/practice/${id}/build`, words: `/practice/${id}`, mock: `/practice/mock?question=${id}` })[help];

type Props = {
  readonly questionId: string;
  /** The one that this page is, or that comes next. */
  readonly current?: Help;
  readonly isExplained?: boolean;
};

/** As quiet links, since boxes under a question would look like more options. */
export function OtherHelps({ questionId, current }: Props): ReactNode {
  return helps
    .filter((help) => help !== current)
    .map((help) => (
      <Anchor key={help} href={helpHref(questionId, help)} className="min-w-11">
        {helpNames[help]}
      </Anchor>
    ));
}

export function HelpLinks({ questionId, current, isExplained = false }: Props): ReactNode {
  return (
    <div className="grid max-w-md grid-cols-3 divide-x divide-line overflow-hidden rounded-lg border border-(--shade) bg-sheet font-sans text-sm">
      {helps.map((help) => (
        <Anchor
          key={help}
          href={helpHref(questionId, help)}
          aria-current={help === current ? 'step' : undefined}
          className="min-h-11 px-2 py-3 text-center font-medium text-accent no-underline -outline-offset-2 hover:bg-raised aria-[current]:bg-accent-soft aria-[current]:text-ink aria-[current]:shadow-[inset_0_-2px_var(--accent)]"
        >
          {helpNames[help]} {isExplained && <span className="mt-0.5 block font-normal text-muted">{notes[help]}</span>}
        </Anchor>
      ))}
    </div>
  );
}
