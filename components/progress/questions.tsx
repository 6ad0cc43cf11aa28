// The questions of the plan, each with how the last spoken answer went.
import Link from 'next/link';
import type { ReactNode } from 'react';

export type QuestionRow = {
  readonly id: string;
  readonly title: string;
  readonly canAnswer: boolean;
  /** `3 of 5 points`, or the evening for which it is planned. */
  readonly state: string;
};

export function Questions({ rows }: { rows: readonly QuestionRow[] }): ReactNode {
  return (
    <ul aria-label="Questions" className="gap-x-16 border-t border-ink lg:columns-2">
      {rows.map(({ id, title, canAnswer, state }) => (
        <li key={id} className="flex break-inside-avoid items-baseline justify-between gap-4 border-b border-line">
          <Link
            href={`/practice/${id}`}
            prefetch={false}
            className="py-2.5 font-serif text-lg text-ink no-underline hover:underline"
          >
            {title}
          </Link>
          <span
            className={`text-right text-sm ${canAnswer ? 'font-medium whitespace-nowrap text-held' : 'text-muted'}`}
          >
            {canAnswer ? '✓ Bar met' : state}
          </span>
        </li>
      ))}
    </ul>
  );
}
