// The home page: 47 buyers want seat 14A. A and B are the first on each of two servers, and their lanes stand for all.
import type { LiveDemo, LiveRun } from '#lib/demo/live/live-demo.ts';
import { play } from '#lib/demo/live/play.ts';
import { workersDesign } from '#lib/demo/live/workers/workers-design.ts';
import { programOf } from '#lib/demo/live/workers/workers-scene.ts';
import { acquire, freeze, twoWorkers } from './parts.ts';
import { sale, seatScene } from './seat.ts';

const buyers = 47;

const rush: LiveDemo = {
  id: 'rush',
  goal: '',
  length: 16_000,
  runsOn: true,
  switches: [],
  buttons: [freeze(3000, 20_000)],
  safeWith: ['lock', 'token'],
  design({ lock, token }) {
    const code = sale(lock, 'sell(seat)');
    // Only B asks for the lock again.
    const once = lock ? code.with(0, ['', { ...acquire(10_000), patience: 0 }]) : code;
    const others = Array.from({ length: buyers - 2 }, (_, at) => [
      `r${at}`,
      programOf(once, [1000 + 25 * at, 1000 + 25 * at]),
    ]);
    const clients = {
      A: programOf(code, [0, 0]),
      B: programOf(code, lock ? [20, 20] : [900, 900]),
      ...Object.fromEntries(others),
    };
    const { hand: _, ...labels } = seatScene.labels;
    return workersDesign({
      ...seatScene,
      ...(!lock && {
        locks: [],
        labels: { ...labels, work: (who) => `server ${who}: ${who === 'A' ? 24 : 23} buyers` },
      }),
      code,
      system: twoWorkers(code, {
        backend: lock ? 'redis' : 'none',
        resource: token ? 'reads-and-writes' : 'none',
        harms: ['no-double-effect'],
        clients,
      }),
      token: token ? { name: 'token', first: 34 } : undefined,
      says: {
        start: (who) => (who === 'A' ? `${buyers} buyers ask two servers for the seat.` : undefined),
        read: (who, { kept }) => `Server ${who} reads “${kept.length === 0 ? 'free' : 'sold'}”.`,
        write: (who) => `Server ${who} sells it.`,
        harm: ({ writers }) =>
          lock
            ? 'The lock’s time limit, its TTL, ran out while A was frozen. Both servers sold it.'
            : `All ${writers.length} saw it free before the first sale.`,
        calm: 'With a lock, only one buyer sees it free.',
        noHarm: () => 'The database had seen B’s higher fencing token, so it refused A’s sale.',
      },
    });
  },
};

const frozen = [{ id: 'freeze', at: 3000, until: 20_000 }];
let runs: readonly LiveRun[] | undefined;

/** A race, a lock, a frozen holder and a fencing token. */
export function rushRuns(): readonly LiveRun[] {
  runs ??= [
    { on: [], presses: [] },
    { on: ['lock'], presses: [] },
    { on: ['lock'], presses: frozen },
    { on: ['lock', 'token'], presses: frozen },
  ].map((setting) => play(rush, setting));
  return runs;
}
