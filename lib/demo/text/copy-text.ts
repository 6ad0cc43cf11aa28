// A run as plain text, to paste into a slide, a note or a chat: one line for each step.

import { count, sentence, type Trace } from '#lib/lock/index.ts';
import type { ToldRow } from './told-rows.ts';

export function traceText({
  title,
  rows,
  trace,
  address,
}: {
  title: string;
  rows: readonly ToldRow[];
  trace: Trace;
  /** The address that opens this run. */
  address: string;
}): string {
  const width = Math.max(...rows.map(({ time }) => time.length));
  const lines = rows.map((row) => `${row.time.padStart(width)}  ${sentence(row)}`);
  const broken = trace.violations.length;
  const outcome = broken === 0 ? 'Nothing is broken in this run.' : `${count(broken, 'guarantee')} broken in this run.`;
  return [title, '', ...lines, '', outcome, address, ''].join('\n');
}
