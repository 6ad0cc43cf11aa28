// The heading of a comparison whose run has ended. It counts this run, and calls no lock safe.
import { rowsOf } from '#lib/story/clock/rows.ts';
import type { LiveRun } from './live-demo.ts';

const counts = ['One lock loses', 'Two locks lose', 'Three locks lose', 'Four locks lose', 'All five lose'];

export function comparedHeading({ timeline, outcome, setting }: LiveRun): string {
  if (outcome !== 'harmed') return 'No payment is erased.';
  const count = counts[rowsOf(timeline).filter(({ verdict }) => verdict.tone === 'broken').length - 1];
  if (!count) return 'A payment is erased.';
  return `${count} money. ${setting.on.length > 0 ? 'Open its row.' : 'Do tokens help?'}`;
}
