// Chapter 1: two buyers and one seat. Left alone, Ben comes after Ann's sale.
import type { LiveDemo } from '#lib/demo/live/live-demo.ts';
import { workersDesign } from '#lib/demo/live/workers/workers-design.ts';
import type { CodeLine, WorkersScene } from '#lib/demo/live/workers/workers-scene.ts';
import { acquire, euros, freeze, read, refusedIn, release, slowWrites, twoWorkers, write } from './parts.ts';

export const seatScene: Pick<WorkersScene, 'delayOf' | 'locks' | 'store' | 'labels' | 'stake'> = {
  delayOf: slowWrites,
  locks: [{ name: 'lock' }],
  store: { name: 'seat' },
  labels: {
    read: 'reads',
    write: 'sells',
    refused: 'refused',
    state: ({ writers: { length } }) =>
      [['free'], ['sold once', 'sold'], ['sold twice', 'twice']][length] ?? [`sold ${length} times`],
    hand: (_, { kept }) => (kept.length === 0 ? '“free”' : undefined),
  },
  stake: ({ writers, harm }) => ({
    title: 'Tickets sold',
    tickets: writers.length,
    rows: [{ name: 'paid', value: euros(180 * writers.length), tone: harm ? 'broken' : null }],
  }),
};

export function sale(hasLock: boolean | undefined, sell: string): readonly CodeLine[] {
  const lines: CodeLine[] = [
    ['if (isFree(seat))', 1000, read, 'ifFree'],
    [`  ${sell}`, 5000, write],
  ];
  return hasLock ? [['*lock(10)*', acquire(10_000)], ...lines, ['*unlock()*', 500, release]] : lines;
}

const buyerAt = (server: string): string => (server === 'A' ? 'Ann' : 'Ben');

export const seat: LiveDemo = {
  id: 'seat-14a',
  goal: 'Can you sell seat 14A twice?',
  length: 30_000,
  switches: [
    { id: 'lock', name: 'Lock', isFor: 'a race' },
    { id: 'condition', name: 'Conditional update', isFor: 'a long freeze' },
  ],
  buttons: [
    { id: 'send', name: 'Send Ben early', event: 'Ben asks for the seat', kind: 'start', node: 'B', usualAt: 3000 },
    freeze(4000, 21_000),
  ],
  safeWith: ['condition'],
  design({ lock, condition }) {
    const code = sale(lock, condition ? 'sell(seat, *onlyIfFree*)' : 'sell(seat)');
    return workersDesign({
      ...seatScene,
      code,
      system: twoWorkers(code, {
        backend: lock ? 'redis' : 'none',
        resource: condition ? 'compare' : 'none',
        harms: ['no-double-effect'],
        secondStartsIn: [20, 11_000],
      }),
      says: {
        start: (who) => `${buyerAt(who)} asks server ${who} for the seat.`,
        read: (who, { kept }) =>
          kept.length === 0
            ? `${who} reads “free”, but has not sold it yet.`
            : `${who} reads “sold”, and turns ${buyerAt(who)} away.`,
        write: (who) => `${who} sells the seat to ${buyerAt(who)}.`,
        refused: (who) => `The seat is no longer free, so the database refuses ${who}’s sale.`,
        harm: () =>
          lock
            ? 'The freeze made A outlast its lock, so Ann and Ben both pay for 14A.'
            : 'Both read “free” before either sold it, so Ann and Ben both pay for 14A.',
        calm: 'Ben came after Ann’s sale, and read “sold”. Now send him sooner.',
        noHarm(_, run) {
          if (refusedIn(run)) return 'The write itself checks that the seat is free, so the second sale is refused.';
          if (run.events.leases[0]?.ended === 'expired')
            return 'A’s lock expired, but the second read came after the sale. That was luck.';
          return lock
            ? 'They took turns. Now freeze A after its read, until B has read too.'
            : 'No harm this time. Send Ben between A’s read and its sale.';
        },
      },
    });
  },
};
