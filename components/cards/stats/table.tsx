// A table with hairlines, and the fold that holds a long one.

import type { ReactNode } from 'react';
import { Fold } from '#components/ui/fold.tsx';

type StatsRow = readonly ReactNode[];

/** The first cell of a row names it. */
export function Table({
  caption,
  head,
  rows,
}: {
  caption: string;
  head: readonly string[];
  rows: readonly StatsRow[];
}): ReactNode {
  return (
    <table className="w-full tabular-nums">
      <caption className="sr-only">{caption}</caption>
      <thead>
        <tr className="border-b border-ink text-sm text-muted">
          {head.map((name) => (
            <th key={name} scope="col" className="py-1.5 pl-3 text-right font-normal first:pl-0 first:text-left">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([name, ...cells], row) => (
          <tr key={row} className="border-b border-line align-baseline">
            <th scope="row" className="py-2 text-left font-normal">
              {name}
            </th>
            {cells.map((cell, column) => (
              <td key={column} className="py-2 pl-3 text-right">
                {cell}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function Folded({ summary, children }: { summary: string; children: ReactNode }): ReactNode {
  return (
    <Fold heading={summary} className="fold mt-0! border-0! text-sm">
      {children}
    </Fold>
  );
}
