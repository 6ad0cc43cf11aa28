// When the time runs, what excuses a wait, and what breaks the property. Then on real locks, where a crash costs a
// lease.
import { describe, expect, test, vi } from 'vitest';
import { addOne, pausing, programOf, quiet, saidOf } from '../examples.fixture.ts';
import { check } from '../experiment/check.ts';
import { problems } from '../experiment/problems.ts';
import { compile, start } from '../experiment/system.ts';
import { at, FOREVER } from '../model/time.ts';
import type { LockEvent, Ms, NodeId, Scenario, World } from '../types/index.ts';

vi.setConfig({ testTimeout: 60_000 });

const world = start(compile(quiet));
type History = readonly (readonly [Ms, LockEvent])[];
/** With a limit of 40 ms, at a time when something can still happen. */
const saysAt = (ms: Ms, ...history: History) => saidOf('nobody-stuck', history, { ...world, now: at(ms) });
const over: World = { ...world, pending: [] };

const asks = (who: NodeId): LockEvent => ({ kind: 'asked', who, op: 'acquire' });
const gets = (who: NodeId): LockEvent => {
  return { kind: 'answered', who, op: 'acquire', result: { ok: true, fence: 1, validUntil: null } };
};
const renews = (who: NodeId): LockEvent => {
  return { kind: 'answered', who, op: 'extend', result: { ok: true, fence: 1, validUntil: null } };
};
const held = (who: NodeId): LockEvent => {
  return { kind: 'answered', who, op: 'acquire', result: { ok: false, why: 'held', definite: true } };
};
const leaves = (who: NodeId): LockEvent => ({ kind: 'left', who });
const crashes = (who: NodeId): LockEvent => ({ kind: 'crashed', who });
const pauses = (who: NodeId, from: Ms, until: Ms): LockEvent => ({
  kind: 'paused',
  who,
  from: at(from),
  until: at(until),
});
const cut = (until: Ms): LockEvent => ({ kind: 'cut', who: 'A', cuts: [{ from: 'A', to: 'redis', until: at(until) }] });

describe('the time runs', () => {
  test('from the request of a client, and the limit is exact', () => {
    expect(saysAt(45, [5, asks('B')])).toBe('holds');
    expect(saysAt(46, [5, asks('B')])).toBe(
      'After 40 ms without a fault, B still cannot get the lock, although no client is using it.',
    );
  });

  test('only while a client wants the lock', () => {
    expect(saysAt(500)).toBe('holds');
    expect(saysAt(500, [0, asks('A')], [1, gets('A')])).toBe('holds');
    expect(saysAt(500, [0, asks('A')], [1, held('A')])).toBe('holds');
    expect(saysAt(500, [0, asks('A')], [1, crashes('A')])).toBe('holds');
    expect(saysAt(500, [0, asks('A')], [1, { kind: 'finished', who: 'A', outcome: 'lost' }])).toBe('holds');
  });

  test('again from zero when a client gets the lock and when it leaves it', () => {
    expect(saysAt(60, [0, asks('A')], [0, asks('B')], [20, gets('A')])).toBe('holds');
    expect(saysAt(61, [0, asks('A')], [0, asks('B')], [20, gets('A')])).not.toBe('holds');
    expect(saysAt(90, [0, asks('A')], [0, asks('B')], [20, gets('A')], [50, leaves('A')])).toBe('holds');
    expect(saysAt(91, [0, asks('A')], [0, asks('B')], [20, gets('A')], [50, leaves('A')])).not.toBe('holds');
  });

  test('from the oldest request that still waits: a client that gives up no longer counts', () => {
    expect(saysAt(60, [0, asks('A')], [20, asks('B')], [30, held('A')])).toBe('holds');
    expect(saysAt(61, [0, asks('A')], [20, asks('B')], [30, held('A')])).not.toBe('holds');
  });

  test('through renewals: a holder that never stops keeps the others waiting (F11a)', () => {
    const history: History = [
      [0, asks('A')],
      [0, gets('A')],
      [0, asks('B')],
      [20, renews('A')],
      [40, renews('A')],
    ];
    expect(saysAt(41, ...history)).toBe(
      'After 40 ms without a fault, B still cannot get the lock: A has not released it.',
    );
  });
});

describe('faults', () => {
  test('excuse a wait until they are over: a pause until its end, whether or not it began first', () => {
    expect(saysAt(140, [0, asks('B')], [10, pauses('A', 10, 100)])).toBe('holds');
    expect(saysAt(141, [0, asks('B')], [10, pauses('A', 10, 100)])).not.toBe('holds');
    expect(saysAt(140, [0, pauses('A', 0, 100)], [10, asks('B')])).toBe('holds');
    expect(saysAt(141, [0, pauses('A', 0, 100)], [10, asks('B')])).not.toBe('holds');
  });

  test('a partition ends after its time or when it is healed; one without an end excuses forever', () => {
    expect(saysAt(140, [0, asks('B')], [10, cut(100)])).toBe('holds');
    expect(saysAt(141, [0, asks('B')], [10, cut(100)])).not.toBe('holds');
    expect(saysAt(70, [0, asks('B')], [10, cut(100)], [30, { kind: 'healed' }])).toBe('holds');
    expect(saysAt(71, [0, asks('B')], [10, cut(100)], [30, { kind: 'healed' }])).not.toBe('holds');
    expect(saysAt(900, [0, asks('B')], [10, cut(FOREVER)])).toBe('holds');
    expect(saysAt(71, [0, asks('B')], [10, cut(FOREVER)], [30, { kind: 'healed' }])).not.toBe('holds');
  });

  test('a partition that has ended excuses everything before its end, also once the state no longer has it', () => {
    const unrelated: LockEvent = {
      kind: 'accessed',
      who: 'A',
      what: 'read',
      fence: 0,
      seen: 0,
      accepted: true,
      value: 0,
    };
    expect(saysAt(140, [0, asks('B')], [10, cut(100)], [120, unrelated])).toBe('holds');
    expect(saysAt(141, [0, asks('B')], [10, cut(100)], [120, unrelated])).not.toBe('holds');
  });

  test('a message that a fault lost or delayed excuses, one to a node that is down does not', () => {
    const lost: LockEvent = { kind: 'lost', from: 'B', to: 'redis', name: 'SET' };
    expect(saysAt(60, [0, asks('B')], [20, { ...lost, taken: true }])).toBe('holds');
    expect(saysAt(60, [0, asks('B')], [20, lost])).not.toBe('holds');
    const late: LockEvent = { kind: 'delayed', from: 'B', to: 'redis', name: 'SET', until: at(90) };
    expect(saysAt(130, [0, asks('B')], [20, late])).toBe('holds');
    expect(saysAt(131, [0, asks('B')], [20, late])).not.toBe('holds');
  });

  test('a crash is over at once, and the lock that it leaves behind is no excuse', () => {
    const history: History = [
      [0, asks('A')],
      [0, asks('B')],
      [1, gets('A')],
      [10, crashes('A')],
    ];
    expect(saysAt(50, ...history)).toBe('holds');
    expect(saysAt(51, ...history)).toBe(
      'After 40 ms without a fault, B still cannot get the lock: A crashed while holding it.',
    );
  });
});

describe('the property is broken', () => {
  test('by an answer that comes too late, whatever the answer', () => {
    for (const answer of [gets('B'), held('B')]) {
      expect(saysAt(500, [0, asks('B')], [40, answer])).toBe('holds');
      expect(saysAt(500, [0, asks('B')], [41, answer])).not.toBe('holds');
    }
  });

  test('for good: later events do not repair it', () => {
    expect(saysAt(500, [0, asks('B')], [41, pauses('A', 41, 90)], [95, gets('B')])).toMatch(/B still cannot get/);
  });

  test('by a run that ends while a client waits, unless the network is cut forever', () => {
    expect(saidOf('nobody-stuck', [asks('B')], over)).toBe(
      'B will wait for the lock forever, although no client is using it.',
    );
    expect(saidOf('nobody-stuck', [asks('A'), gets('A'), asks('B'), crashes('A')], over)).toBe(
      'B will wait for the lock forever: A crashed while holding it.',
    );
    expect(saidOf('nobody-stuck', [asks('A'), gets('A'), crashes('A'), asks('A')], over)).toBe(
      'A will wait for the lock forever: it held the lock itself before it crashed.',
    );
    expect(saidOf('nobody-stuck', [asks('B'), cut(FOREVER)], over)).toBe('holds');
    expect(saidOf('nobody-stuck', [asks('B'), cut(100)], over)).not.toBe('holds');
  });
});

test('its state is empty when no client waits, so it does not grow with time', () => {
  const property = compile({ ...quiet, within: 40 }).observers.find(({ id }) => id === 'nobody-stuck');
  if (!property) throw new Error('nobody-stuck cannot be asked');
  const history: History = [
    [0, asks('A')],
    [2, gets('A')],
    [3, pauses('B', 3, 60)],
    [4, cut(50)],
    [70, leaves('A')],
    [71, { kind: 'finished', who: 'A', outcome: 'done' }],
  ];
  const state = history.reduce((folded, [ms, event]) => property.observe(folded, event, at(ms)), property.start);
  expect(state).toEqual(property.start);
});

describe('one Redis', () => {
  const crashing: Scenario = {
    ...quiet,
    options: { retry: [4, 4] },
    clients: { A: addOne(16, 100), B: addOne(16, 100) },
    faults: [{ kind: 'crash', targets: ['A'], atMost: 1 }],
  };

  test('frees a dead holder’s lock after its lease, a retry and a round trip, and not before (F1)', {
    tags: 'slow',
  }, () => {
    // The dead client's SET takes 2 to arrive and holds for 16. B has asked just before, so it is refused after 2 and
    // asks again after 4.
    const longest = 2 + 16 - 1 + 2 + 4 + 2 + 2;
    expect(check({ ...crashing, within: longest }, 'nobody-stuck').kind).toBe('holds');
    expect(check({ ...crashing, within: longest - 1 }, 'nobody-stuck')).toMatchObject({ kind: 'violated', faults: 1 });
    expect(check({ ...crashing, faults: [], within: 12 }, 'nobody-stuck').kind).toBe('holds');
  });

  test('lets a holder that renews keep the others out for as long as its work hangs (F11a)', () => {
    const hangs = programOf(
      { op: 'acquire', key: 'lock', ttl: 16, patience: 0, renew: 5 },
      { op: 'work', takes: [200, 200] },
      { op: 'release' },
    );
    const scenario = { ...crashing, clients: { A: hangs, B: addOne(16, 1000) }, faults: [], within: 60 };
    expect(check({ ...scenario, bounds: { timing: 'earliest' } }, 'nobody-stuck')).toMatchObject({
      kind: 'violated',
      words: 'After 60 ms without a fault, B still cannot get the lock: A has not released it.',
    });
  });

  test('excuses a pause of the server itself', () => {
    const slow = { ...crashing, faults: [pausing(['redis'], 1, 50)], within: 24 };
    expect(check(slow, 'nobody-stuck').kind).toBe('holds');
  });
});

test('a scenario that claims it needs a time limit', () => {
  const claiming: Scenario = { ...quiet, expect: { 'nobody-stuck': 'holds' } };
  expect(problems(claiming)).toEqual(["it checks 'nobody-stuck' but does not set `within`"]);
  expect(problems({ ...claiming, within: 40 })).toEqual([]);
  expect(() => check(quiet, 'nobody-stuck')).toThrow(
    "there is no property 'nobody-stuck' to ask of scenario 'example'",
  );
});
