// A sum of €100 that A and B each read, change and save.
import type { StakeRow } from '#lib/demo/live/live-demo.ts';
import { hueOf, type Ledger, otherThan, type WorkersScene, workers } from '#lib/demo/live/workers/workers-scene.ts';
import type { NodeId } from '#lib/lock/index.ts';
import { euros } from './parts.ts';

type Balance = Pick<WorkersScene, 'labels' | 'stake'> & {
  readonly says: Pick<WorkersScene['says'], 'read' | 'write'> & { harm(ledger: Ledger): string };
  /** The change that the stored sum lacks. */
  lost(ledger: Ledger): string;
};

export function balance(title: string, changes: Readonly<Record<NodeId, number>>): Balance {
  const changeBy = (who: NodeId): number => changes[who] ?? 0;
  const amountOf = (who: NodeId): string => euros(Math.abs(changeBy(who)));
  const sumOf = (kept: readonly NodeId[]): string => euros(kept.reduce((sum, who) => sum + changeBy(who), 100));
  const lost = ({ writers }: Ledger): string => amountOf(writers[0] ?? 'A');

  function rowOf(who: NodeId, { kept, writers, failed }: Ledger): StakeRow {
    const value = `${changeBy(who) < 0 ? '−' : '+'}${amountOf(who)}`;
    if (kept.includes(who)) return { name: `${who} saved`, value, tone: hueOf(who) };
    if (writers.includes(who)) return { name: 'erased', value, tone: 'broken' };
    return { name: `${who} ${failed.includes(who) ? 'failed' : 'pending'}`, value };
  }

  return {
    lost,
    labels: {
      read: 'reads',
      write: 'saves',
      refused: 'refused',
      state: ({ kept, harm }) => (harm === 'no-deadlock' ? ['deadlock'] : [sumOf(kept)]),
      hand: (who, { kept }) => sumOf([...kept, who]),
    },
    stake: (ledger) => ({
      title,
      rows: [
        { name: 'before', value: sumOf([]), tone: null },
        ...workers.map((who) => rowOf(who, ledger)),
        {
          name: ledger.harm === 'no-lost-update' ? `not ${sumOf(workers)}` : 'total',
          value: sumOf(ledger.kept),
          tone: ledger.harm ? 'broken' : null,
        },
      ],
    }),
    says: {
      read(who, { kept }, token) {
        const change = `reads ${sumOf(kept)} and ${changeBy(who) < 0 ? 'subtracts' : 'adds'} ${amountOf(who)}`;
        return token ? `${who} records its ${token}, then ${change}.` : `${who} ${change}, but has not saved yet.`;
      },
      write: (who, { kept }) => `${who} saves ${sumOf(kept)}.`,
      harm(ledger) {
        const who = ledger.writers.at(-1) ?? 'A';
        const other = otherThan(who);
        return `${who} saves its ${sumOf(ledger.kept)} over ${other}’s ${sumOf([other])}. The payment of ${lost(ledger)} is gone.`;
      },
    },
  };
}

export const statement: Balance = balance('Ann’s statement', { A: 20, B: 50 });
