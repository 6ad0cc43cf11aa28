// One sentence at a time for five runs. What happens in several of them at about the same moment is said once.
import type { LivePress, RowRun } from '#lib/demo/live/live-demo.ts';
import { listed, type Ms } from '#lib/lock/index.ts';
import { shownTime, type TimedSentence } from '#lib/story/clock/timeline.ts';
import { statement } from './balance.ts';
import { lastLedgerOf } from './five-locks-results.ts';

const together: Ms = 2600;

const names: Readonly<Record<string, string>> = { redis: 'Redis', sql: 'the row lock' };

const listOf = (runs: readonly RowRun[]): string => listed(runs.map(({ id, name }) => names[id] ?? name));

/** A sentence for each group of runs, when the last of the group gets there. */
function grouped(
  runs: readonly RowRun[],
  timeOf: (run: RowRun) => Ms | undefined,
  tone: number,
  say: (first: RowRun) => string,
): TimedSentence[] {
  const groups: { readonly from: Ms; to: Ms; readonly some: RowRun[] }[] = [];
  const timed = runs.flatMap((run) => (timeOf(run) === undefined ? [] : { run, at: timeOf(run)! }));
  for (const { run, at } of timed.sort((one, two) => one.at - two.at)) {
    const last = groups.at(-1);
    if (last && at - last.from <= together) {
      last.to = at;
      last.some.push(run);
    } else groups.push({ from: at, to: at, some: [run] });
  }
  return groups.map(({ to, some }) => {
    const others = runs.filter((run) => !some.includes(run));
    const few = listOf(runs.filter((run) => some.includes(run)));
    const where = ['all five', `all but ${listOf(others)}`][others.length] ?? few;
    return { at: shownTime(to), tone, text: `With ${where}, ${say(some[0]!)}.` };
  });
}

function handoverWords({ id, events: { leases, crashes } }: RowRun): string {
  const ends = leases.flatMap(({ who, ended }) => (who === 'A' ? [ended] : []));
  if (ends.includes('released')) return 'A has saved, and B gets the lock';
  if (!ends.includes('expired')) return 'the replica lets B in while A is still at work';
  return `${id === 'sql' && crashes.length > 0 ? 'A’s connection closes' : 'A’s time is up'}, and B gets the lock`;
}

function endingOf(runs: readonly RowRun[], fault: string | undefined, checksTokens: boolean): string {
  const harmed = runs.filter(({ outcome }) => outcome === 'harmed');
  const [lost, otherSum] = new Set(harmed.map((run) => statement.lost(lastLedgerOf(run))));
  if (!fault) return 'On a good day, all five end on €170. Now cause a fault.';
  if (fault === 'crash') return 'B waits for a timer, except in the database, which sees A’s connection close.';
  if (fault === 'kill') {
    if (!lost) return 'Redis was lucky this time. Kill a server in the first 10 s.';
    return checksTokens
      ? `Redis loses ${lost} even with tokens: its replica gives out A’s token again.`
      : 'Only Redis lets two workers in: its replica never heard of A’s lock.';
  }
  if (!lost) return 'This freeze came at a lucky moment. Try one in the first 15 s.';
  if (checksTokens) return 'The store refuses A’s old token. But Redlock has no token to give.';
  return `Four locks lose ${otherSum ? 'a payment' : `the same ${lost}`}. No lock service sees A’s late write.`;
}

const faultWords: Readonly<Record<string, string>> = {
  freeze: 'A freezes while it holds the lock.',
  kill: 'Each lock loses one server. For the row lock, that is the database.',
  crash: 'A crashes while it holds the lock.',
};

export function sentencesOf(
  runs: readonly RowRun[],
  press: LivePress | undefined,
  checksTokens: boolean,
): TimedSentence[] {
  const end = Math.max(...runs.map(({ timeline }) => timeline.end));
  const savedAt = ({ events }: RowRun): Ms | undefined =>
    events.accesses.find(({ who, what, accepted }) => who === 'B' && what === 'write' && accepted)?.at;
  const servedAt = ({ events }: RowRun): Ms | undefined => events.beliefs.find(({ who }) => who === 'B')?.from;
  const story: TimedSentence[] = [
    { at: 0, tone: 0, text: 'A takes the lock and reads Ann’s €100, to add €20. B waits, to add €50.' },
    ...grouped(runs, servedAt, 1, handoverWords),
    ...(press?.until
      ? [
          ...grouped(runs, savedAt, 1, () => 'B has saved its payment'),
          { at: press.until, tone: 0, text: 'A wakes up without the lock, and goes on.' },
        ]
      : []),
    ...(press ? [{ at: press.at, tone: null, text: faultWords[press.id] ?? '' }] : []),
  ];
  const tone = runs.some(({ outcome }) => outcome === 'harmed') ? 'broken' : 'held';
  return [
    ...story.filter(({ at }) => at < end).sort((one, two) => one.at - two.at),
    { at: end, tone, text: endingOf(runs, press?.id, checksTokens) },
  ];
}
