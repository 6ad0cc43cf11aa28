// Laws for random combinations of locks, sessions, rounds, two locks, leases, minimum holding times, patience and
// faults.
// @module-tag slow
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { backends } from '../backends/registry.ts';
import { faultKinds } from '../faults/index.ts';
import { understands } from '../model/options.ts';
import { FOREVER } from '../model/time.ts';
import { rowsOf } from '../report/narration.ts';
import { run } from '../run/run.ts';
import { seeded } from '../run/schedulers.ts';
import { plainSearch } from '../search/plain-search.fixture.ts';
import type { Backend, BackendOptions, FaultChoice, FaultKind, PropertyId, Scenario } from '../types/index.ts';
import { check } from './check.ts';
import { type Choices, experiment, USUAL } from './experiment.ts';
import { renewsEvery } from './heartbeats.ts';
import { compile } from './system.ts';

const SEED = 7;
const MAX_STATES = 600;

const locks = Object.values(backends).filter(({ id, locks }) => id !== 'none' && locks !== false);
const withSessions = locks.filter(({ knobs }) => knobs.includes('session'));

function faultsOf(kind: FaultKind): readonly FaultChoice[] {
  const kinds: readonly FaultKind[] = kind === 'restart' || kind === 'wipe' ? ['crash', kind] : [kind];
  return kinds.map((one) => ({ kind: one, atMost: 1 }));
}

function optionsFor(backend: Backend, options: Partial<BackendOptions>): Partial<BackendOptions> {
  return Object.fromEntries(Object.entries(options).filter(([name]) => understands(backend, name)));
}

const settings: fc.Arbitrary<Choices> = fc
  .record(
    {
      backend: fc.constantFrom(...locks, ...withSessions),
      options: fc.record(
        {
          session: fc.constantFrom('per-acquisition', 'per-client'),
          guaranteedDelete: fc.boolean(),
          reconnect: fc.constantFrom('adopt-node', 'check-owner'),
          lateGrant: fc.constantFrom('renew', 'release'),
          holders: fc.constant(1),
        },
        { requiredKeys: [] },
      ),
      lease: fc.constantFrom<Partial<Choices>>({}, { renew: 'third' }, { renew: 'third' }, { ttl: FOREVER }),
      patience: fc.constantFrom(0, 5, 20, FOREVER),
      faults: fc.constantFrom(...faultKinds).map(faultsOf),
      rounds: fc.constantFrom(1, 2),
      twoLocks: fc.constantFrom(undefined, undefined, 'same-order', 'opposite-order'),
      minHold: fc.constantFrom(0, 0, 12),
    },
    { noNullPrototype: true },
  )
  .map(({ backend, options, lease, twoLocks, ...rest }) => ({
    ...USUAL,
    ...rest,
    ...lease,
    ...(twoLocks ? { twoLocks } : {}),
    lock: backend.id,
    options: optionsFor(backend, options),
  }));

/** Skips the combinations that the engine refuses. */
function accepted(choices: Choices, property: PropertyId): Scenario {
  const made = experiment(choices, property);
  fc.pre(made.kind === 'scenario');
  return made.scenario;
}

test('every accepted experiment runs, and each of its steps can be told', async () => {
  await fc.assert(
    fc.property(settings, fc.integer(), (choices, seed) => {
      const scenario = accepted(choices, 'nobody-stuck');
      const rows = rowsOf(run(compile(scenario), seeded(seed, 0.05), 150), compile(scenario));
      expect(rows.filter(({ what }) => /^$|undefined|NaN|\[object|1000000000000000/.test(what))).toEqual([]);
    }),
    { seed: SEED, numRuns: 120 },
  );
});

test('without a fault no lock has two believers, and only opposite orders get stuck', async () => {
  await fc.assert(
    fc.property(settings, fc.integer(), (choices, seed) => {
      // A first lease that is not renewed may end while its client waits for the second lock (two-locks.test.ts).
      fc.pre(!(choices.twoLocks && renewsEvery(choices) === null && choices.ttl < FOREVER));
      const scenario = accepted({ ...choices, faults: [] }, 'nobody-stuck');
      const lively = choices.twoLocks === 'opposite-order' ? {} : scenario.expect;
      const system = compile({ ...scenario, expect: { ...lively, 'one-believer': 'holds', 'one-holder': 'holds' } });
      expect(run(system, seeded(seed, 0), 250).violations).toEqual([]);
    }),
    { seed: SEED, numRuns: 120 },
  );
});

test('the fast search finds the same as the plain one', async () => {
  const properties = fc.constantFrom<PropertyId>('one-believer', 'nobody-stuck');
  await fc.assert(
    fc.property(settings, properties, (choices, id) => {
      const scenario = accepted({ ...choices, network: [1, 1], timing: 'earliest', maxStates: MAX_STATES }, id);
      const fast = check(scenario, id);
      fc.pre(fast.kind !== 'unknown');
      const system = compile(scenario);
      const plain = plainSearch(system, system.properties[0] ?? null, 'earliest', 2 * MAX_STATES);
      fc.pre(plain !== null);
      expect(fast.kind === 'violated' ? { faults: fast.faults, moves: fast.script.length } : null).toEqual(plain.end);
    }),
    { seed: SEED, numRuns: 12 },
  );
});
