// The parts of a preview: counts, what is replaced or left out, and the first cards.

import type { ReactNode } from 'react';
import { Button } from '#components/ui/button.tsx';
import { ListHead } from '#components/ui/list/rows.tsx';
import type { CardSides } from '#lib/cards/gaps.ts';
import type { Differences, ImportChoices, ImportReport, LeftOut } from '#lib/cards/import.ts';
import { type TitledTable, tableTitles } from '#lib/table-titles.ts';
import { CardText } from '../card-text.tsx';

export function Counts({ report }: { report: ImportReport }): ReactNode {
  const skipped = report.skipped.reduce((sum, { count }) => sum + count, 0);
  const counts = { New: report.added, Updated: report.updated, Unchanged: report.unchanged, Skipped: skipped };
  return (
    <dl className="flex flex-wrap gap-x-6 gap-y-2 sm:gap-x-12">
      {Object.entries(counts).map(([title, count]) => (
        <div key={title}>
          <dt className="text-sm text-muted">{title}</dt>
          <dd className={`font-serif text-2xl ${count === 0 ? 'text-muted' : ''}`}>{count.toLocaleString('en')}</dd>
        </div>
      ))}
    </dl>
  );
}

/** What a data file adds or changes. */
export function ProgressCounts({ report }: { report: ImportReport }): ReactNode {
  const { progress, added, updated, reviews, media } = report;
  const changes = { ...progress, OwnCard: added + updated, ReviewLog: reviews, Media: media };
  const counts = Object.entries(tableTitles)
    .map(([table, title]) => [title, changes[table as TitledTable]] as const)
    .filter(([, count]) => count);
  return (
    <dl className="grid w-full gap-x-12 empty:hidden sm:grid-cols-2">
      {counts.map(([title, count]) => (
        <div key={title} className="flex justify-between gap-4 border-b border-line py-1.5">
          <dt className="text-muted">{title}</dt>
          <dd className="tabular-nums">{count?.toLocaleString('en')}</dd>
        </div>
      ))}
    </dl>
  );
}

const maxUnfolded = 3;

/** Folds all but the first few of `items`, which may be only the first of `count`. */
function FirstFew({ items, count }: { items: readonly ReactNode[]; count: number }): ReactNode {
  return (
    <>
      {items.slice(0, maxUnfolded)}
      {items.length > maxUnfolded && (
        <details>
          <summary className="w-fit py-3 text-sm text-accent">
            {`Show ${items.length < count ? 'the next' : 'the other'} ${items.length - maxUnfolded}`}
          </summary>
          {items.slice(maxUnfolded)}
        </details>
      )}
    </>
  );
}

export function LeftOutList({ title, list }: { title: string; list: readonly LeftOut[] }): ReactNode {
  if (list.length === 0) return null;
  return (
    <section aria-label={title}>
      <ListHead>{title}</ListHead>
      <ul>
        {list.map(({ why, count, names }) => (
          <li key={why} className="border-b border-line py-2 wrap-anywhere">
            {why}: {count.toLocaleString('en')}{' '}
            <FirstFew
              count={count}
              items={names.map((name) => (
                <p key={name} className="mt-1.5 text-sm text-muted">
                  {name}
                </p>
              ))}
            />
          </li>
        ))}
      </ul>
    </section>
  );
}

function Comparisons({ title, list }: { title: string; list: Differences }): ReactNode {
  if (list.count === 0) return null;
  return (
    <div className="mb-3">
      <ListHead>
        {title}: {list.count.toLocaleString('en')}
      </ListHead>
      <FirstFew
        count={list.count}
        items={list.samples.map(({ question, here, inFile }, at) => (
          <div key={at} className="border-b border-line py-2 wrap-anywhere">
            {question}
            <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-3 text-sm">
              <dt className="text-muted">You have</dt>
              <dd>{here}</dd>
              <dt className="text-muted">In the file</dt>
              <dd>{inFile}</dd>
            </dl>
          </div>
        ))}
      />
    </div>
  );
}

type DifferenceProps = { report: ImportReport; onChoose?: (choice: ImportChoices['sameQuestion']) => void };

/** One button serves both lists, so it keeps the focus when the cards change from one to the other. */
export function DifferenceList({ report: { replaced, keptBoth }, onChoose }: DifferenceProps): ReactNode {
  if (replaced.count + keptBoth.count === 0) return null;
  const isKept = !replaced.hasChoice;
  return (
    <section aria-label="Cards that you have already">
      <Comparisons title="Replaced by the file" list={replaced} />
      <Comparisons title="Both kept, as two cards" list={keptBoth} />
      {onChoose && (replaced.hasChoice || keptBoth.hasChoice) && (
        <Button size="small" onClick={() => onChoose(isKept ? 'replace' : 'keep')}>
          {isKept ? 'Replace instead' : 'Keep both instead'}
        </Button>
      )}
    </section>
  );
}

/** Before the import, the server has no media to show. */
function withPlaceholders(card: CardSides): CardSides {
  const named = (text: string): string =>
    text.replace(
      /!\[(?:\\.|[^[\]\\])*\]\(\/api\/media\/[\w-]+\.(\w+)\)/g,
      (_, extension: string) => `\\[${extension} file\\]`,
    );
  return { ...card, question: named(card.question), answer: named(card.answer) };
}

/** Cuts a long answer at the end of a line, so that no markup is torn. */
function withShortAnswer(card: CardSides): CardSides {
  const end = card.answer.indexOf('\n', 400);
  return end < 0 ? card : { ...card, answer: `${card.answer.slice(0, end)}\n\n…` };
}

export function Samples({ cards, isStored }: { cards: readonly CardSides[]; isStored: boolean }): ReactNode {
  if (cards.length === 0) return null;
  return (
    <section aria-label="First cards">
      <ListHead>First cards</ListHead>
      {(isStored ? cards : cards.map(withPlaceholders)).map(withShortAnswer).map((card, at) => (
        <div key={at} className="grid gap-x-8 gap-y-1 border-b border-line py-3 font-serif text-lg sm:grid-cols-2">
          <div className="min-w-0">
            <CardText card={card} side="question" />
          </div>
          <div className="min-w-0 border-line text-muted max-sm:border-l-2 max-sm:pl-3">
            <CardText card={card} side="answer" />
          </div>
        </div>
      ))}
    </section>
  );
}
