import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { backends } from '../backends/registry.ts';
import { quiet } from '../examples.fixture.ts';
import { faultKinds } from '../faults/index.ts';
import { run } from '../run/run.ts';
import { natural } from '../run/schedulers.ts';
import type { Backend, FencePolicy, Scenario } from '../types/index.ts';
import { check } from './check.ts';
import { LIMITS, writeChoices } from './choices-text.ts';
import { type Choices, experiment, USUAL } from './experiment.ts';
import { type ProgramOutline, standardOutline } from './experiment-program.ts';
import { problems } from './problems.ts';
import { compile } from './system.ts';
import { KNOBS, nearestPossible, withChoices, withFaultCount, withSettings } from './tuning.ts';

/** A demo as an author writes it. */
function demo(change: Partial<Choices>, own?: ProgramOutline): Scenario {
  const choices = { ...USUAL, ...change };
  const outline = own ?? standardOutline(choices, backends[choices.lock] as Backend, 'no-lost-update');
  const made = experiment(choices, 'no-lost-update', { outline });
  if (made.kind === 'refused') throw new Error(made.why);
  return withSettings(made.scenario, choices, outline);
}

const seats: ProgramOutline = {
  name: 'book',
  steps: [
    { op: 'read', text: 'read' },
    { op: 'ifFree', text: 'if free' },
    { op: 'write', text: 'write' },
  ],
};
const unlocked: Partial<Choices> = { lock: 'none', hold: 0 };
const settingsOf = (scenario: Scenario) => scenario.madeFrom?.choices ?? USUAL;

/** The standard experiment on every lock, without a fault and with one, and some other programs. */
const bases: readonly Scenario[] = [
  ...Object.keys(backends).flatMap((lock) => {
    const faults = lock === 'mutex' ? [] : [{ kind: 'crash', atMost: 1, target: 'A' } as const];
    return [demo({ lock }), demo({ lock, faults: [{ kind: 'pause', atMost: 1 }, ...faults] })];
  }),
  demo({ release: 'blind' }),
  { ...demo(unlocked, seats), groups: { left: ['A'], right: ['B'] }, expect: { 'no-double-effect': 'violated' } },
  demo(
    { ...unlocked, fence: 'compare' },
    {
      name: 'add',
      steps: [
        { op: 'read', text: '' },
        { op: 'write', text: '' },
      ],
    },
  ),
];

const length = fc.oneof(fc.nat({ max: 80 }), fc.constantFrom(-1, 1.5, 1e9, Number.NaN));
const anyKnobs = fc.record(
  {
    lock: fc.oneof(fc.constantFrom(...Object.keys(backends)), fc.constantFrom('redis', 'constructor', '')),
    clients: fc.oneof(fc.integer({ min: 1, max: 4 }), fc.constantFrom(0, 5, -1, 2.5)),
    ttl: length,
    renew: fc.oneof(fc.constantFrom('none' as const, 'third' as const), length),
    hold: length,
    fence: fc.constantFrom<FencePolicy>('none', 'writes', 'reads-and-writes', 'compare'),
    release: fc.constantFrom('safe' as const, 'blind' as const),
    network: fc.tuple(fc.nat({ max: 6 }), fc.nat({ max: 6 })),
    faults: fc.array(fc.record({ kind: fc.constantFrom(...faultKinds), atMost: fc.nat({ max: 3 }) }), { maxLength: 2 }),
  },
  { noNullPrototype: true },
);
/** Turns one or two knobs, as a reader would. */
const anyTurn = fc
  .tuple(fc.constantFrom(...bases), anyKnobs, fc.subarray([...KNOBS], { maxLength: 3 }))
  .map(([base, knobs, names]) => {
    const picked = Object.fromEntries(names.map((name) => [name, knobs[name]])) as Partial<Choices>;
    return { base, choices: { ...settingsOf(base), ...picked } };
  });

describe('turning the knobs of any demo', () => {
  test('gives the very same scenario for its own settings', () => {
    for (const base of bases) {
      const result = withChoices(base, settingsOf(base));
      expect(result.kind === 'scenario' && result.scenario).toBe(base);
    }
  });

  test('gives a scenario without a problem, or one line that says why not', { tags: 'slow' }, async () => {
    const kinds = { scenario: 0, refused: 0 };
    await fc.assert(
      fc.property(anyTurn, ({ base, choices }) => {
        const result = withChoices(base, choices);
        kinds[result.kind] += 1;
        if (result.kind === 'refused') {
          expect(result.why).toMatch(/^[^\n]{10,400}$/);
          return;
        }
        const { scenario } = result;
        expect(problems(scenario)).toEqual([]);
        expect(scenario).toMatchObject({ backend: choices.lock, resource: choices.fence, network: choices.network });
        expect(Object.keys(scenario.clients)).toHaveLength(choices.clients);
        expect(run(compile(scenario), natural(), 20).steps.length).toBeGreaterThan(0);
      }),
      { numRuns: 1500 },
    );
    expect(Math.min(kinds.scenario, kinds.refused)).toBeGreaterThan(100);
  });

  test('accepts any input', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...bases), anyKnobs, (base, knobs) => {
        const result = withChoices(base, { ...settingsOf(base), ...knobs });
        expect(['scenario', 'refused']).toContain(result.kind);
      }),
      { numRuns: 500 },
    );
  });

  test('a scenario that keeps no settings says so', () => {
    expect(withChoices(quiet, USUAL)).toMatchObject({
      kind: 'refused',
      why: expect.stringContaining('keeps no settings'),
    });
  });
});

describe('settings that go together', { tags: 'slow' }, () => {
  const settle = (base: Scenario, change: Partial<Choices>) =>
    nearestPossible({ ...settingsOf(base), ...change }, (choices) => withChoices(base, choices));

  test('do not change when they are settled again, and every lock is possible for every demo', () => {
    for (const base of bases) {
      for (const lock of Object.keys(backends)) {
        const { choices } = settle(base, { lock });
        const result = withChoices(base, choices);
        if (result.kind === 'refused') throw new Error(`${base.id} on ${lock}: ${result.why}`);
        expect(settle(base, choices)).toEqual({ choices, notes: [] });
      }
    }
  });

  test('each change that the reader did not make is named, with its reason', () => {
    const fenced = demo({ fence: 'writes' });
    const noted = (change: Partial<Choices>) => settle(fenced, change).notes.join(' ');
    expect(noted({ lock: 'redlock' })).toBe(
      'There are no tokens here that a store could compare, so nothing is checked.',
    );
    expect(noted({ lock: 'sql' })).toContain('The data is stored with the lock and needs no token');
    expect(noted({ renew: 20, ttl: 15 })).toMatch(/^The heartbeat interval was shortened/);
    expect(noted({ lock: 'etcd', release: 'blind' })).toMatch(/a release cannot be blind/);
    expect(noted({ faults: [{ kind: 'failover', atMost: 1 }] })).toMatch(/“failover” fault cannot happen here/);
    expect(noted({ ttl: 40 })).toBe('');
  });

  test('are left alone if they do not conflict', async () => {
    await fc.assert(
      fc.property(anyTurn, ({ base, choices }) => {
        const after = settle(base, choices);
        if (withChoices(base, choices).kind === 'scenario') expect(after).toEqual({ choices, notes: [] });
      }),
      { numRuns: 600 },
    );
  });
});

describe('what a knob does', () => {
  const turn = (base: Scenario, change: Partial<Choices>): Scenario => {
    const result = withChoices(base, { ...settingsOf(base), ...change });
    if (result.kind === 'refused') throw new Error(result.why);
    return result.scenario;
  };
  const linesOf = (scenario: Scenario) => Object.values(scenario.clients)[0]?.lines ?? [];
  const opsOf = (scenario: Scenario) => linesOf(scenario).map(({ run: line }) => line.op);

  test('a longer lease is requested', () => {
    expect(linesOf(turn(demo({}), { ttl: 45, renew: 15 }))[0]?.run).toMatchObject({ ttl: 45, renew: 15 });
  });

  test('nothing else changes: a shorter lease shortens no pause, and clients ask no sooner', () => {
    const base = demo({ faults: [{ kind: 'pause', atMost: 1 }] });
    const shorter = turn(base, { ttl: 10 });
    expect(shorter.faults).toEqual(base.faults);
    expect(shorter.options?.retry).toEqual(base.options?.retry);
  });

  test('a lock that is added to a program begins before it and ends after it, also if the program ends early', () => {
    const free: Scenario = { ...demo(unlocked, seats), expect: { 'no-double-effect': 'violated' } };
    expect(check(free, 'no-double-effect').kind).toBe('violated');
    const locked = turn(free, { lock: 'redis' });
    expect(opsOf(locked)).toEqual(['acquire', 'read', 'ifFree', 'write', 'release']);
    expect(linesOf(locked)[2]?.run).toEqual({ op: 'ifFree', else: 4 });
    expect(check(locked, 'no-double-effect').kind).toBe('holds');
  });

  test('a solution without a lock removes the lock from the program, and gets the properties that apply to it', () => {
    const base: Scenario = { ...demo({}), expect: { 'one-believer': 'holds', 'no-lost-update': 'holds' } };
    const without = turn(base, { lock: 'conditional-update' });
    expect(opsOf(without)).toEqual(['read', 'work', 'write']);
    expect(Object.keys(without.expect)).toEqual(['no-lost-update']);
  });

  test('more clients run the first one’s program, and faults that could hit every client still can', () => {
    const base = demo({ faults: [{ kind: 'pause', atMost: 1 }] });
    const four = turn(base, { clients: 4 });
    expect(Object.keys(four.clients)).toEqual(['A', 'B', 'C', 'D']);
    expect(four.clients.D).toBe(four.clients.A);
    expect(four.faults[0]?.targets).toEqual(['A', 'B', 'C', 'D']);
    expect(turn(base, { clients: 1 }).faults[0]?.targets).toEqual(['A']);
  });

  test('a new fault has its usual details, and clients no longer wait forever', () => {
    const base = demo({});
    const lossy = turn(base, withFaultCount(settingsOf(base), 'loss', 1));
    expect(lossy.faults).toMatchObject([{ kind: 'loss', atMost: 1, targets: ['A', 'B'], from: ['redis'] }]);
    expect(lossy.options?.timeout).toBeLessThan(100);
  });

  test('a fault that is removed and added again has the author’s details', () => {
    const { faults } = settingsOf(demo({ faults: [{ kind: 'pause', atMost: 1, target: 'B', lasts: 45 }] }));
    const without = withFaultCount({ ...USUAL, faults }, 'pause', 0, faults);
    expect(without.faults).toEqual([]);
    expect(withFaultCount(without, 'pause', 2, faults).faults).toEqual([{ ...faults[0], atMost: 2 }]);
  });

  test('turning fencing on stops the late write after a pause', { tags: 'slow' }, () => {
    const paused = demo({ faults: [{ kind: 'pause', atMost: 1 }], timing: 'corners' });
    expect(check(paused, 'no-lost-update').kind).toBe('violated');
    expect(check(turn(paused, { fence: 'reads-and-writes' }), 'no-lost-update').kind).toBe('holds');
  });

  test('a demo on another lock gives the same result as the experiment on that lock', { tags: 'slow' }, () => {
    const cheap = { faults: [{ kind: 'pause', atMost: 1 } as const], timing: 'corners', network: [1, 1] } as const;
    for (const lock of ['redlock', 'etcd', 'conditional-update']) {
      expect([lock, check(turn(demo(cheap), { lock }), 'no-lost-update').kind]).toEqual([
        lock,
        check(demo({ ...cheap, lock }), 'no-lost-update').kind,
      ]);
    }
  });

  test.each([
    ['a lock that there is not', { lock: 'paxos' }, /there is no lock 'paxos'/],
    ['a crowd', { clients: 5 }, /clients must be a whole number from 1 to 4/],
    ['a heartbeat after the end', { ttl: 30, renew: 30 }, /below its ttl/],
    ['an endless lease', { ttl: LIMITS.lengthMs + 1 }, /whole number from 1 to 60,000/],
    ['fencing without tokens', { lock: 'redlock', fence: 'writes' }, /'redlock' gives none/],
    ['a blind release by name of a session', { lock: 'zookeeper', release: 'blind' }, /a release cannot be blind/],
    ['a failover of one server', { faults: [{ kind: 'failover', atMost: 1 }] }, /nothing that a failover could affect/],
    ['a fault without end', { faults: [{ kind: 'pause', atMost: 10 }] }, /faults must be a list/],
  ] as readonly (readonly [string, Partial<Choices>, RegExp])[])('%s is refused', (_what, change, why) => {
    const base = demo({});
    const result = withChoices(base, { ...settingsOf(base), ...change });
    expect(result.kind).toBe('refused');
    if (result.kind === 'refused') expect(result.why).toMatch(why);
  });

  test('only changed settings are written', () => {
    const base = settingsOf(demo({ faults: [{ kind: 'pause', atMost: 1 }] }));
    expect(writeChoices({ ...base, ttl: 45 }, 'address', base)).toEqual([{ name: 'ttl', texts: ['45'] }]);
  });
});
