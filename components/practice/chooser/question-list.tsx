// The practice questions in their groups. A question that was tried has a mark, with its meaning in words.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { ListHead } from '#components/ui/list/rows.tsx';
import { type Help, helpHref } from '#lib/practice/help.ts';
import type { AnswerStanding } from '#lib/progress/answer-state.ts';
import { Mark } from '../verdict/parts.tsx';

export type ListedQuestion = {
  readonly id: string;
  readonly title: string;
  readonly standing: AnswerStanding | undefined;
  /** An answer that the learner has left halfway. */
  readonly open: { readonly help: Help; readonly href: string } | undefined;
};

export type QuestionGroup = { readonly title: string; readonly questions: readonly ListedQuestion[] };

export const standingColours = {
  right: 'font-[600] text-(--right)',
  fix: 'text-wrong',
  half: 'text-muted',
  none: 'text-muted',
} as const;

export const hrefWith = ({ id, open }: ListedQuestion, help: Help): string =>
  open?.help === help ? open.href : helpHref(id, help);

type RowProps = { readonly question: ListedQuestion; readonly help: Help; readonly isNext: boolean };

function Row({ question, help, isNext }: RowProps): ReactNode {
  const { title, standing } = question;
  return (
    <li>
      <Anchor href={hrefWith(question, help)} data-leads={standing ? undefined : ''} className="list-row lg:min-h-17">
        <span className="grow">
          {title} {standing && <small className={standingColours[standing.mark]}>{standing.word}</small>}
          {!standing && isNext && <small className="font-[600]">Next</small>}
        </span>
        {standing && <Mark kind={standing.mark} />}
      </Anchor>
    </li>
  );
}

type Props = { readonly groups: readonly QuestionGroup[]; readonly help: Help; readonly nextId: string | undefined };

export function QuestionList({ groups, help, nextId }: Props): ReactNode {
  return (
    <div className="grid grid-cols-1 gap-x-7 gap-y-6 sm:grid-cols-2 lg:grid-cols-4">
      {groups.map(({ title, questions }, at) => (
        <section key={title} aria-labelledby={`group-${at}`}>
          <ListHead id={`group-${at}`}>{title}</ListHead>
          <ul>
            {questions.map((question) => (
              <Row key={question.id} question={question} help={help} isNext={question.id === nextId} />
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}
