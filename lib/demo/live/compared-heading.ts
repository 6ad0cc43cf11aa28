// The heading of a comparison whose run has ended. It counts this run, and calls no lock safe.
import { rowsOf } from '#lib/story/clock/rows.ts';
import type { LiveRun } from './live-demo.ts';

const counts = ['One lock loses', 'Two locks lose', 'Three locks lose', 'Four locks lose', 'All five lose'];

export function comparedHeading({ timeline, outcome, setting }: LiveRun): string {
  if (outcome !== 'harmed') return 'This run erases no payment.';
  const count = counts[rowsOf(timeline).filter(({ verdict }) => verdict.tone === 'broken').length - 1];
  if (!count) return 'This run erases a payment.';
  return `${count} money. ${setting.on.length > 0 ? 'Open its row.' : 'Do tokens help?'}`;
}
