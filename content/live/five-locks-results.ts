// How the run of one of the five locks has ended, and why. The reason is short enough for its row, and the sentence
// stands under its own lanes.
import { ledgerAt } from '#lib/demo/live/workers/ledger.ts';
import type { Ledger, WorkersRun } from '#lib/demo/live/workers/workers-scene.ts';
import type { RowTelling, RowVerdict, RowWords } from '#lib/story/clock/rows.ts';
import { shownTime } from '#lib/story/clock/timeline.ts';
import { termsOf } from '#lib/story/terms.ts';
import { statement } from './balance.ts';
import { refusedIn } from './parts.ts';
import type { ComparedLock } from './statement-job.ts';

type Why = Pick<RowTelling, 'reason' | 'brief'> & { readonly sentence: string };

const safe: RowVerdict = { text: 'safe', tone: 'held' };
const lucky: RowVerdict = { text: 'lucky', tone: 'strong' };

const why = (brief: RowVerdict, sentence: string, ...reason: string[]): Why => ({ brief, sentence, reason });
const faultOf = ({ strikes }: WorkersRun): string | undefined => strikes[0]?.press.id;

export const lastLedgerOf = (run: WorkersRun): Ledger => ledgerAt(run, run.trace.steps.length);

/** A grant that died with its server, and that no other server had. */
export const forgottenIn = ({ events: { leases } }: WorkersRun): WorkersRun['events']['leases'] =>
  leases.filter(({ who }) => leases.every((one) => one.who !== who || one.ended === 'forgotten'));

export function lossesOf(lock: ComparedLock, run: WorkersRun): RowWords[] {
  const expired = run.events.leases.find(({ ended }) => ended === 'expired');
  const lost = expired ?? (lock === 'redis' ? forgottenIn(run)[0] : undefined);
  if (!lost) return [];
  const at = shownTime(lost.until);
  if (!expired) return [{ at, labels: ['vanishes'] }];
  if (lock === 'sql') return [{ at, labels: [faultOf(run) === 'crash' ? 'connection closes' : 'idle timeout'] }];
  return [{ at, labels: [termsOf({ backend: lock, options: {} }).ends ?? ''] }];
}

function whyHarmed(lock: ComparedLock, checksTokens: boolean, run: WorkersRun, ledger: Ledger): Why {
  const last = ledger.writers.at(-1);
  const gone = `${statement.lost(ledger)} is gone`;
  const lost: RowVerdict = { text: `${statement.lost(ledger)} lost`, tone: 'broken' };
  const overwrites = [
    `${last} overwrites ${ledger.writers[0]}’s payment`,
    `${last} overwrites`,
    `${last} saves`,
    'lost',
  ];
  if (!checksTokens && faultOf(run) === 'kill')
    return why(lost, `The replica never heard of A’s lock, so both worked at once: ${gone}.`, ...overwrites);
  if (!checksTokens) return why(lost, statement.says.harm(ledger), ...overwrites);
  return lock === 'redlock'
    ? why(
        lost,
        `Redlock gives no token, so the store has nothing to check: ${gone}.`,
        'no token to check',
        'no token',
        'erased',
      )
    : why(lost, `The replica gave out token 34 again, so both saves pass: ${gone}.`, 'both have token 34');
}

function afterKill(lock: ComparedLock, run: WorkersRun): Why {
  if (lock === 'sql')
    return why(
      { text: 'down', tone: 'strong' },
      'The open transaction dies with the database. All work stops until it is back.',
      'no worker can save',
    );
  if (lock === 'redlock')
    return why(
      safe,
      'Four of five servers are still a majority, so the workers take turns.',
      '4 of 5 servers remain',
      '4 of 5 remain',
    );
  if (lock !== 'redis')
    return why(
      safe,
      'A majority had stored each grant, so the new leader forgot nothing.',
      'the new leader knows the holder',
      'elects a new leader',
    );
  return forgottenIn(run).length > 0
    ? why(
        lucky,
        'The replica never heard of B’s lock. By luck, no other worker asked for it.',
        'lucky: no other worker asked',
        'lucky timing',
      )
    : why(
        lucky,
        'No lock was waiting to be copied. Kill the primary in the first 10 s.',
        'lucky: no grant was lost',
        'lucky timing',
      );
}

function afterCrash(lock: ComparedLock, { events: { beliefs }, strikes }: WorkersRun): Why {
  const servedAt = beliefs.find(({ who }) => who === 'B')?.from ?? 0;
  const seconds = Math.round((servedAt - (strikes[0]?.at ?? 0)) / 1000);
  return lock === 'sql'
    ? why(
        { text: 'no wait', tone: 'held' },
        'The database saw A’s connection close, so B got the row at once.',
        'B got in at once',
      )
    : why(
        { text: `${seconds} s wait`, tone: 'strong' },
        `A dead worker overwrites nothing, but B waited ${seconds} s for a timer.`,
        `B waited ${seconds} s`,
        `${seconds} s wait`,
      );
}

function afterFreeze(lock: ComparedLock, run: WorkersRun): Why {
  if (lock === 'sql')
    return why(
      safe,
      'The idle timeout rolled back A’s transaction, so A cannot commit. It must retry.',
      'A cannot commit',
      'rolled back',
      'fails',
    );
  if (refusedIn(run))
    return why(
      safe,
      'The store has seen B’s token 35, so it refuses A’s 34. A must retry.',
      'A is refused: 34 < 35',
      'A is refused',
      'refused',
      'stale',
    );
  return why(lucky, 'A had already sent its write. Freeze it sooner.', 'lucky timing', 'lucky');
}

export function resultOf(
  lock: ComparedLock,
  checksTokens: boolean,
  run: WorkersRun,
): Why & Pick<RowTelling, 'verdict'> {
  const ledger = lastLedgerOf(run);
  if (ledger.harm) {
    const verdict = { text: `${statement.lost(ledger)} erased`, tone: 'broken' } as const;
    return { ...whyHarmed(lock, checksTokens, run, ledger), verdict };
  }
  const fault = faultOf(run);
  const verdict: RowVerdict =
    fault === 'kill' && lock === 'sql'
      ? { text: 'Safe, but down', tone: 'strong' }
      : ledger.kept.includes('A')
        ? { text: 'Both saved', tone: 'held' }
        : { text: '€170 after a retry', shortText: '€170 on retry', tone: 'held' };
  if (fault === 'kill') return { ...afterKill(lock, run), verdict };
  if (fault === 'crash') return { ...afterCrash(lock, run), verdict };
  return { ...(fault ? afterFreeze(lock, run) : why(safe, 'They took turns.')), verdict };
}
