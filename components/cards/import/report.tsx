// The parts of a preview: counts, what is left out, and the first cards.
import type { ReactNode } from 'react';
import type { CardSides } from '#lib/cards/gaps.ts';
import type { ImportReport, LeftOut } from '#lib/cards/import.ts';
import { CardText } from '../card-text.tsx';

const heading = 'border-b border-ink pb-1.5 font-medium';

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

export function LeftOutList({ title, list }: { title: string; list: readonly LeftOut[] }): ReactNode {
  if (list.length === 0) return null;
  return (
    <section aria-label={title}>
      <h2 className={heading}>{title}</h2>
      <ul>
        {list.map(({ why, count, names }) => (
          <li key={why} className="border-b border-line py-2 wrap-anywhere">
            {why}: {count.toLocaleString('en')} <span className="block text-sm text-muted">{names.join(' · ')}</span>
          </li>
        ))}
      </ul>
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

export function Samples({ cards, isStored }: { cards: readonly CardSides[]; isStored: boolean }): ReactNode {
  if (cards.length === 0) return null;
  return (
    <section aria-label="First cards">
      <h2 className={heading}>First cards</h2>
      {(isStored ? cards : cards.map(withPlaceholders)).map((card, at) => (
        <div key={at} className="grid gap-x-8 gap-y-1 border-b border-line py-3 font-serif text-lg sm:grid-cols-2">
          <div className="min-w-0">
            <CardText card={card} side="question" />
          </div>
          <div className="min-w-0 text-muted">
            <CardText card={card} side="answer" />
          </div>
        </div>
      ))}
    </section>
  );
}
