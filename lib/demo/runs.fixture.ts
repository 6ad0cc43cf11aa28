// Runs for tests of the picture: every lock with every fault that makes sense for it, with an early fault and in
// random order.
import {
  backends,
  type Choices,
  compile,
  experiment,
  type FaultChoice,
  type FaultKind,
  faultKinds,
  natural,
  run,
  type Scenario,
  type Scheduler,
  seeded,
  type Trace,
  USUAL,
} from '#lib/lock/index.ts';

export type TestRun = { readonly name: string; readonly scenario: Scenario; readonly trace: Trace };

/** Faults that need another fault first. */
const after: { readonly [kind in FaultKind]?: FaultKind } = { restart: 'crash', wipe: 'crash', heal: 'partition' };

export function scenarioOf(choices: Partial<Choices>): Scenario | null {
  const made = experiment({ ...USUAL, ...choices }, 'no-lost-update');
  return made.kind === 'scenario' ? made.scenario : null;
}

/** Scenarios of a lock with a fault: one with the fault on clients, and one for each server that it can affect. */
export function scenariosOf(lock: string, kind: FaultKind): readonly Scenario[] {
  const bare = scenarioOf({ lock });
  const servers = bare ? compile(bare).servers : [];
  return [undefined, ...servers].flatMap((target) => {
    const aim = target === undefined ? {} : { target };
    const first = after[kind];
    const faults: FaultChoice[] = [
      ...(first ? [{ kind: first, atMost: 2, ...aim }] : []),
      { kind, atMost: 2, ...(kind === 'heal' ? {} : aim) },
    ];
    const choices = { lock, faults, renew: 'third', hold: 20 } as const;
    const scenario = scenarioOf(choices) ?? scenarioOf({ ...choices, renew: 'none' });
    return scenario ? [scenario] : [];
  });
}

/**
 * In the first run of each scenario, faults strike as soon as possible from the sixth step on. The others are
 * random.
 */
export function testRuns(): readonly TestRun[] {
  return Object.keys(backends).flatMap((lock) =>
    faultKinds.flatMap((kind) =>
      scenariosOf(lock, kind).flatMap((scenario, at): TestRun[] => {
        const ways: [string, Scheduler, number][] = [
          ['early', struckEarly(), 200],
          ['seed 2', seeded(at + 99, 0.4), 60],
          ['seed 1', seeded(at + 1, 0.15), 120],
        ];
        return ways.map(([how, scheduler, steps]) => ({
          name: `${lock} ${kind} ${at} ${how}`,
          scenario,
          trace: run(compile(scenario), scheduler, steps),
        }));
      }),
    ),
  );
}

function struckEarly(): Scheduler {
  const quietly = natural();
  let steps = 0;
  return {
    pick(moves, world) {
      steps += 1;
      const fault = steps > 6 ? moves.find((move) => move.kind === 'fault') : undefined;
      return fault ? { move: fault, at: fault.window[0] } : quietly.pick(moves, world);
    },
  };
}
