// A row for each chapter: its reading, cards, quiz and answer, each as a link to do it, above how far the learner is.
// On a phone the title has a line of its own. That layout is a grid, in which some browsers drop the table's roles, so
// they are set here.
import type { ReactNode } from 'react';
import { answerStateWords } from '#components/practice/answer-state.ts';
import { Anchor } from '#components/ui/anchor.tsx';
import { cardsOf } from '#lib/cards/card.ts';
import { studyAddress } from '#lib/cards/deck/choice-address.ts';
import { dayName } from '#lib/day.ts';
import { answerHrefOf } from '#lib/plan/progress/next-steps.ts';
import type { ChapterRow } from '#lib/plan/progress/readiness.ts';
import { quizAddress } from '#lib/quiz/address.ts';

const table = { role: 'table' };
const group = { role: 'rowgroup' };
const row = { role: 'row' };
const columnHead = { role: 'columnheader' };
const rowHead = { role: 'rowheader' };
const cell = { role: 'cell' };

const columns = ['Chapter', 'Reading', 'Cards', 'Quiz', 'Answer'];
const readWords = { part: 'begun', core: 'core read', whole: '✓ done' } as const;

type Props = {
  readonly rows: readonly ChapterRow[];
  /** The date on which a plan reads each chapter. */
  readonly readOn: ReadonlyMap<string, string>;
  readonly today: string;
};

export function ChapterTable({ rows, readOn, today }: Props): ReactNode {
  return (
    <table {...table} className="w-full border-ink text-left max-md:block max-md:border-t">
      <thead {...group} className="text-sm text-muted max-md:sr-only">
        <tr {...row} className="border-b border-ink">
          {columns.map((name) => (
            <th {...columnHead} key={name} scope="col" className="py-1.5 font-normal">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody {...group} className="max-md:block">
        {rows.map((chapter, at) => (
          <Row key={chapter.id} {...chapter} number={at + 1} start={startWords(readOn.get(chapter.id), today)} />
        ))}
      </tbody>
    </table>
  );
}

function startWords(date: string | undefined, today: string): string | undefined {
  return date && (date === today ? 'tonight' : dayName(date, today));
}

function Row(chapter: ChapterRow & { readonly number: number; readonly start: string | undefined }): ReactNode {
  const { id, title, number, start, reading, cards, seen, recalled, quiz, question, answer } = chapter;
  return (
    <tr
      {...row}
      className="border-b border-line align-baseline max-md:grid max-md:grid-cols-4 max-md:gap-x-1.5 max-md:pt-2"
    >
      <th {...rowHead} scope="row" className="col-span-4 font-serif text-lg font-[600]">
        <span aria-hidden="true" className="mr-2 inline-block font-sans text-sm font-normal text-muted md:w-5">
          {number}
        </span>
        {title}
      </th>
      <Act verb="Read" subject={title} href={`/lessons/${id}`} before={start}>
        {reading !== 'unread' && readWords[reading]}
      </Act>
      <Act verb="Drill" subject={title} href={studyAddress({ lesson: id })} before={cardsOf(cards)}>
        {seen > 0 && `${recalled} of ${cards} known`}
      </Act>
      <Act verb="Quiz me" subject={title} href={quizAddress(id)}>
        {quiz.answered > 0 && `${quiz.right} of ${quiz.answered} right`}
      </Act>
      {question ? (
        <Act verb="Answer" subject={question.title} href={answerHrefOf(question, answer)}>
          {answer && answerStateWords[answer.state]}
        </Act>
      ) : (
        <td {...cell} className="py-1.5 text-[0.8125rem] text-muted">
          No question <span className="block">of its own</span>
        </td>
      )}
    </tr>
  );
}

type ActProps = {
  readonly verb: string;
  /** Tells the links of a column apart for a screen reader. */
  readonly subject: string;
  readonly href: string;
  /** What the cell says until the learner has begun. */
  readonly before?: string | undefined;
  readonly children: string | false | null;
};

function Act({ verb, subject, href, before = 'not yet', children: state }: ActProps): ReactNode {
  // The router would show its copy of an earlier round.
  const Link = href.startsWith(quizAddress()) ? 'a' : Anchor;
  return (
    <td {...cell} className="md:w-[15%]">
      <Link href={href} className="group block pt-1 pb-2 no-underline md:pt-2">
        <span className="text-[0.9375rem] group-hover:underline">{verb}</span>
        <span className="sr-only">{`: ${subject},`}</span>{' '}
        <span className={`block text-[0.8125rem] ${state ? 'font-[600] text-ink' : 'text-muted'}`}>
          {state || before}
        </span>
      </Link>
    </td>
  );
}
