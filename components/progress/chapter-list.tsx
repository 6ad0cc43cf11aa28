// The one list of chapters, for Lessons and Progress. A row's marks open into their words, each a link to fill it. The
// marks stand outside the row's flow, so nothing moves when they load.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { MarkBox } from '#components/ui/list/mark-box.tsx';
import type { Mark, MarkedChapter } from '#lib/plan/progress/marks.ts';

export type ListedChapter = {
  readonly id: string;
  readonly title: string;
  readonly question: string;
  readonly minutes: ReactNode;
};

const names: Readonly<Record<Mark['kind'], string>> = { read: 'Read', cards: 'Cards', quiz: 'Quiz', answer: 'Answer' };

type Props = {
  readonly listed: readonly ListedChapter[];
  readonly chapters: readonly MarkedChapter[];
  readonly legend?: string | undefined;
};

export function ChapterList({ listed, chapters, legend = 'read, cards, quiz, answer' }: Props): ReactNode {
  return (
    <>
      <div className="flex items-baseline gap-x-3 border-b border-ink pb-1.5">
        <h2 id="chapters" className="font-serif text-xl font-[620]">
          Chapters
        </h2>
        <p key={legend} className="grow truncate text-right text-sm text-muted">
          {legend}
        </p>
      </div>
      <ol
        aria-labelledby="chapters"
        className="gap-x-14 lg:grid lg:grid-flow-col lg:grid-cols-2 lg:grid-rows-[repeat(6,auto)]"
      >
        {listed.map((chapter, at) => {
          const marked = chapters.find(({ id }) => id === chapter.id);
          return (
            <li key={chapter.id} className="relative border-b border-line">
              <Title {...chapter} number={at + 1} />
              {marked && <Marks {...chapter} {...marked} />}
            </li>
          );
        })}
      </ol>
    </>
  );
}

function Title({ id, title, question, number }: ListedChapter & { readonly number: number }): ReactNode {
  return (
    <Anchor
      href={`/lessons/${id}`}
      className="group mr-29 grid min-h-15 grid-cols-[1.625rem_1fr] content-center items-baseline py-2 text-ink no-underline sm:mr-32"
    >
      <span className="text-sm text-muted tabular-nums">{number}</span>
      <span className="font-serif text-[1.0625rem]/tight font-[580] group-hover:underline sm:text-lg/snug">
        {title}
      </span>
      <span className="col-start-2 text-sm/snug text-muted max-sm:hidden">{question}</span>
    </Anchor>
  );
}

function Marks({ title, minutes, marks, status }: ListedChapter & MarkedChapter): ReactNode {
  const inWords = marks.map(({ kind, words }) => `${names[kind]}: ${words}.`).join(' ');
  return (
    <details className="group/marks">
      <summary
        title={inWords}
        className="group absolute top-0 right-0 block h-15 w-28 cursor-pointer pt-3 [&::-webkit-details-marker]:hidden"
      >
        <span className="sr-only">{`${title}. ${inWords}`}</span>
        <span className="flex items-center gap-1">
          {marks.map(({ kind, fill }) => (
            <MarkBox key={kind} fill={fill} />
          ))}
          <span className="mr-1.5 ml-auto size-2 rotate-45 border-r-[1.5px] border-b-[1.5px] border-accent group-open/marks:-rotate-135" />
        </span>
        <span className={`mt-1.5 block text-[0.8125rem]/none group-hover:underline ${status ? '' : 'text-muted'}`}>
          {status ?? minutes}
        </span>
      </summary>
      <ul className="pb-2 pl-6.5 text-sm">
        {marks.map(({ kind, fill, words, href }) => {
          // The router would show its copy of an earlier round.
          const Link = kind === 'quiz' ? 'a' : Anchor;
          return (
            <li key={kind}>
              <Link href={href} className="flex min-h-8 items-center gap-2.5 no-underline pointer-coarse:min-h-11">
                <MarkBox fill={fill} />
                <span className="w-14 shrink-0 font-medium underline underline-offset-4">{names[kind]}</span>{' '}
                <span className="text-ink">{words}</span>
              </Link>
            </li>
          );
        })}
      </ul>
    </details>
  );
}
