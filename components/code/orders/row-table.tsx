// The rows of a table: what is committed, what a session has written and not committed, and who locks each.
import type { ReactNode } from 'react';
import { ink } from '#components/story/shapes.tsx';
import type { RecordedRow, RecordedValue, SqlTable } from '#lib/code/sql/record.ts';
import { hueOf } from './session-sign.tsx';

const textOf = (value: RecordedValue | undefined): string => String(value ?? 'NULL');
const keyOf = ({ committed, pending }: RecordedRow): string => textOf((committed ?? pending?.values ?? [])[0]);

function noteOf({ pending, lockedBy }: RecordedRow): string {
  if (pending) return `${pending.by}, not committed`;
  return lockedBy.length > 0 ? `locked by ${lockedBy.join(', ')}` : '';
}

/** `before` is the same table one step earlier. What that step has committed is marked. */
export function RowTable({ table, before }: { table: SqlTable; before: SqlTable | undefined }): ReactNode {
  function cell(row: RecordedRow, column: number): ReactNode {
    const { committed, pending } = row;
    const was = before?.rows.find((one) => keyOf(one) === keyOf(row))?.committed?.[column];
    return (
      <>
        {committed && (
          <span className={was === committed[column] ? '' : '-mx-1 bg-line px-1 font-bold'}>
            {textOf(committed[column])}
          </span>
        )}
        {pending && pending.values[column] !== committed?.[column] && (
          <b style={{ color: ink(hueOf(pending.by)) }}>
            {committed && ' → '}
            {textOf(pending.values[column])}
          </b>
        )}
      </>
    );
  }
  // The paddings and lines are important, because a lesson styles its tables.
  const cellClass = 'min-w-0! border-b! border-line! py-0.5! pr-2! text-left last:w-28 last:pr-0! last:text-right!';
  return (
    <table aria-label={table.name} className="w-full table-fixed font-mono text-xs/[1.125rem] sm:text-[0.8125rem]/5">
      <thead translate="no" className="text-muted">
        <tr>
          {table.columns.map((column) => (
            <th key={column} scope="col" className={`${cellClass} font-normal!`}>
              {column}
            </th>
          ))}
          <th scope="col" className={`${cellClass} font-sans text-xs text-ink`}>
            {table.name}
          </th>
        </tr>
      </thead>
      <tbody>
        {table.rows.map((row, at) => (
          <tr key={at}>
            {table.columns.map((column, place) => (
              <td key={column} translate="no" className={cellClass}>
                {cell(row, place)}
              </td>
            ))}
            <td className={`${cellClass} font-sans text-xs whitespace-nowrap text-muted`}>{noteOf(row)}</td>
          </tr>
        ))}
        {table.rows.length === 0 && (
          <tr>
            <td colSpan={table.columns.length + 1} className="border-line! border-b py-0.5! font-sans text-muted">
              No rows
            </td>
          </tr>
        )}
      </tbody>
    </table>
  );
}
