// What the course says about every lock that a replicated service leases out, tested by searching each of them. They
// are safe without delays, even through a change of leader. One pause longer than the lease breaks them, unless the
// resource checks tokens.
// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { pausing, programOf, quiet } from '../examples.fixture.ts';
import { check } from '../experiment/check.ts';
import { compile } from '../experiment/system.ts';
import { optionsOf, understands } from '../model/options.ts';
import { propertyById } from '../properties/index.ts';
import { run } from '../run/run.ts';
import { seeded } from '../run/schedulers.ts';
import type { Backend, BackendId, BackendOptions, FaultRule, Instruction, Scenario } from '../types/index.ts';
import { backends } from './registry.ts';

vi.setConfig({ testTimeout: 60_000 });

const CASES: readonly (readonly [BackendId, Partial<BackendOptions>])[] = [
  ['kubernetes-lease', {}],
  ['dynamodb', {}],
  ['dynamodb', { token: 'counter' }],
  ['consul', {}],
  ['hazelcast', {}],
  ['chubby', {}],
];
const cases = CASES.map(([id, options]) => ({
  backend: backends[id] as Backend,
  options,
  knobs: JSON.stringify(options),
}));

/**
 * A client that adds one, as in the course: a lease of 30 ms, work of 5 ms, and a look at the clock before the write.
 */
const adds = (renew?: number) =>
  programOf(
    { op: 'acquire', key: 'lock', ttl: 30, patience: 90, ...(renew === undefined ? {} : { renew }) } as Instruction,
    { op: 'read' },
    { op: 'work', takes: [5, 5] },
    { op: 'stillMine', else: 6 },
    { op: 'write' },
    { op: 'release' },
  );

describe.each(cases)('$backend.title $knobs', ({ backend, options }) => {
  const two: Scenario = {
    ...quiet,
    backend: backend.id,
    options: { retry: [15, 15], ...options },
    clients: { A: adds(), B: adds() },
    expect: {},
  };
  // All messages take the same time, since a fault multiplies the number of worlds.
  const even: Scenario = { ...two, network: [1, 1] };
  const nodes = Object.keys(backend.servers(optionsOf(two, backend)));
  const leaders = Object.keys(backend.failover?.(optionsOf(two, backend)) ?? {});
  const leaderChange: FaultRule = { kind: 'failover', targets: leaders, atMost: 1 };
  const rising = backend.tokens(optionsOf(two, backend)) === 'rising';

  test.each(['one-believer', 'one-holder', 'no-lost-update', ...(rising ? ['rising-tokens'] : [])])(
    'keeps %s without a fault, with a short hold',
    (property) => {
      expect(propertyById(property)).toBeDefined();
      expect(check(two, property)).toMatchObject({ kind: 'holds' });
    },
  );

  test('keeps one believer without a fault, with renewals and a hold that is longer than the lease', () => {
    const long = (renew: number) =>
      programOf(
        { op: 'acquire', key: 'lock', ttl: 30, patience: 90, renew },
        { op: 'work', takes: [40, 40] },
        { op: 'write' },
        { op: 'release' },
      );
    expect(check({ ...even, clients: { A: long(9), B: adds(9) } }, 'one-believer')).toMatchObject({ kind: 'holds' });
  });

  if (leaders.length > 0)
    test('keeps one believer and every update when its leader changes', () => {
      const changes: Scenario = { ...even, faults: [leaderChange] };
      expect(check(changes, 'one-believer')).toMatchObject({ kind: 'holds', faults: 1 });
      expect(check(changes, 'no-lost-update')).toMatchObject({ kind: 'holds', faults: 1 });
    });

  describe('F2, after one pause that outlasts the lock by a lease', () => {
    const paused: Scenario = { ...even, faults: [pausing(['A'], 1, 30 + 30 * (backend.ttlsUntilExpiry ?? 1))] };

    test('has two believers, and loses an update without fencing', () => {
      expect(check(paused, 'one-believer')).toMatchObject({ kind: 'violated', faults: 1 });
      expect(check(paused, 'no-lost-update')).toMatchObject({ kind: 'violated', faults: 1 });
    });

    test('still names one holder at a time', () => {
      expect(check(paused, 'one-holder')).toMatchObject({ kind: 'holds' });
    });

    if (rising)
      test('loses no update if the resource installs tokens on reads and writes', () => {
        expect(check({ ...paused, resource: 'reads-and-writes' }, 'no-lost-update')).toMatchObject({ kind: 'holds' });
      });
  });

  test('F1: lets another client have the lock after its holder has crashed', () => {
    const crashed: Scenario = { ...even, faults: [{ kind: 'crash', targets: ['A'], atMost: 1 }] };
    expect(check(crashed, 'somebody-finishes')).toMatchObject({ kind: 'holds' });
    expect(check({ ...crashed, within: 140 }, 'nobody-stuck')).toMatchObject({ kind: 'holds' });
  });

  test('names one holder, and fencing works, through any random faults', async () => {
    const stormy: Scenario = {
      ...two,
      // A restart must keep its data here; another test covers the loss (F12).
      options: {
        ...two.options,
        timeout: 12,
        onTimeout: 'ask-whose',
        durable: true,
        ...(understands(backend, 'election') ? { election: 12 } : {}),
      },
      clients: { A: adds(8), B: adds(8), C: adds() },
      resource: rising ? 'reads-and-writes' : 'none',
      faults: [
        { ...pausing(['A', 'B', 'C', ...nodes], 3, 60), lasts: [15, 60] },
        { kind: 'crash', targets: ['A', 'B', ...nodes], atMost: 2 },
        { kind: 'restart', targets: ['A', 'B', ...nodes], atMost: 2 },
        { kind: 'loss', targets: ['A', 'B', 'C'], from: nodes, atMost: 2 },
        { kind: 'delay', targets: ['A', 'B', 'C'], lasts: [5, 40], atMost: 2 },
        { kind: 'duplicate', targets: ['A', 'B', 'C'], from: nodes, atMost: 2 },
        { kind: 'partition', targets: ['A', 'B'], from: nodes, lasts: [50], atMost: 1 },
        { kind: 'clockJump', targets: ['A', 'B', ...nodes], by: [-50, 50], atMost: 2 },
        { kind: 'clockRate', targets: ['A', ...nodes], rates: [[3, 2]], atMost: 1 },
        ...(leaders.length > 0 ? [leaderChange] : []),
      ],
      expect: Object.fromEntries(
        ['one-holder', 'only-owner-releases', ...(rising ? ['rising-tokens', 'no-lost-update'] : [])].map((id) => [
          id,
          'holds',
        ]),
      ),
    };
    const system = compile(stormy);
    await fc.assert(
      fc.property(fc.integer(), (seed) => {
        const trace = run(system, seeded(seed, 0.08), 3000);
        expect(trace.broken).toEqual([]);
        // The run ends, since no client asks forever.
        expect(trace.steps.length).toBeLessThan(3000);
      }),
      { numRuns: 60 },
    );
  });
});
