// Breaks each property by the shortest possible history, and checks the message.
import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { quiet, saidOf } from '../examples.fixture.ts';
import { compile, start } from '../experiment/system.ts';
import type { LockEvent, World } from '../types/index.ts';
import { properties, propertyById } from './index.ts';

const world = start(compile(quiet));
const verdict = (id: string, events: readonly LockEvent[], at: World = world) => saidOf(id, events, at);

const gets = (who: string, fence: number): LockEvent => ({
  kind: 'answered',
  who,
  op: 'acquire',
  result: { ok: true, fence, validUntil: { $at: 30 } },
});
const writes = (who: string, fence: number, value: number, accepted = true): LockEvent => ({
  kind: 'accessed',
  who,
  what: 'write',
  fence,
  seen: 0,
  accepted,
  value,
});
const deletes = (by: string, whose: string): LockEvent => ({
  kind: 'freed',
  server: 'redis',
  key: 'lock',
  whose,
  fence: 1,
  by,
  rightful: by === whose,
});
const paused: LockEvent = { kind: 'paused', who: 'A', from: { $at: 5 }, until: { $at: 60 } };
const at = (ms: number): World => ({ ...world, now: { $at: ms } });

test('the registry and the folder are equal', () => {
  const helpers = ['index.ts', 'latecomer.ts', 'watchdog.ts'];
  const files = readdirSync(import.meta.dirname).filter(
    (name) => !name.endsWith('.test.ts') && !helpers.includes(name),
  );
  expect(properties.map(({ id }) => `${id}.ts`).sort()).toEqual(files.sort());
});

test('every property holds at the start, except one that must be reached', () => {
  for (const { id, kind } of properties) {
    if (kind === 'always') expect(verdict(id, [])).toBe('holds');
    else expect(verdict(id, [])).not.toBe('holds');
  }
});

describe('one-believer', () => {
  test('names the observed cause', () => {
    const both = 'A and B both believe they hold the lock';
    expect(verdict('one-believer', [gets('A', 1), gets('B', 2)], at(30))).toBe(
      `${both}: A’s lease ended and A has not noticed.`,
    );
    expect(verdict('one-believer', [gets('A', 1), gets('B', 2)], at(29))).toBe(
      `${both}: B got it before A’s lease expired.`,
    );
    expect(verdict('one-believer', [gets('A', 1), paused, gets('B', 2)])).toBe(
      `${both}: A’s lease ended while it was paused.`,
    );
    expect(verdict('one-believer', [gets('A', 1), deletes('C', 'A'), gets('B', 2)])).toBe(
      `${both}: another client deleted A’s lock.`,
    );
  });

  test('distinguishes a lock without an end from one that the service has ended anyway', () => {
    const endless = (who: string): LockEvent => {
      return { kind: 'answered', who, op: 'acquire', result: { ok: true, fence: 0, validUntil: null } };
    };
    const ended: LockEvent = {
      kind: 'freed',
      server: 'spanner',
      key: 'lock',
      whose: 'A',
      fence: 0,
      by: null,
      rightful: true,
    };
    expect(verdict('one-believer', [endless('A'), endless('B')])).toMatch(/: nothing kept B out\.$/);
    expect(verdict('one-believer', [endless('A'), ended, endless('B')])).toMatch(
      /: the service ended A’s lock, and A does not know yet\.$/,
    );
  });

  test('blames a pause only for a lease that ended during the pause', () => {
    const short: LockEvent = { ...paused, until: { $at: 20 } };
    const late: LockEvent = { ...paused, from: { $at: 40 } };
    for (const pause of [short, late]) {
      expect(verdict('one-believer', [gets('A', 1), pause, gets('B', 2)], at(61))).toMatch(/has not noticed\.$/);
    }
  });

  test('is not broken by a client that has finished or crashed', () => {
    expect(verdict('one-believer', [gets('A', 1), { kind: 'left', who: 'A' }, gets('B', 2)])).toBe('holds');
    expect(verdict('one-believer', [gets('A', 1), { kind: 'crashed', who: 'A' }, gets('B', 2)])).toBe('holds');
  });
});

test('no-stale-write compares only accepted writes, by their tokens', () => {
  expect(verdict('no-stale-write', [writes('A', 1, 1), writes('B', 2, 2)])).toBe('holds');
  expect(verdict('no-stale-write', [writes('B', 2, 1), writes('A', 1, 1, false)])).toBe('holds');
  expect(verdict('no-stale-write', [writes('B', 2, 1), writes('A', 1, 1)])).toBe(
    'The store accepted A’s write with token 1 after B’s write with token 2.',
  );
});

test('no-lost-update compares the number of accepted increments with the value', () => {
  expect(verdict('no-lost-update', [writes('A', 1, 1), writes('B', 2, 2)])).toBe('holds');
  expect(verdict('no-lost-update', [writes('A', 1, 1), writes('B', 2, 1)])).toBe(
    '2 increments were accepted, but the value is 1: B overwrote A’s update without reading it.',
  );
});

test('no-double-effect counts confirmations', () => {
  expect(verdict('no-double-effect', [writes('r1', 0, 1)])).toBe('holds');
  expect(verdict('no-double-effect', [writes('r1', 0, 1), writes('r2', 0, 1)])).toBe(
    'r1 and r2 both succeeded, but only one should.',
  );
  const three = [writes('r1', 0, 1), writes('r2', 0, 1), writes('r3', 0, 1)];
  expect(verdict('no-double-effect', three)).toBe(
    '3 requests succeeded, but only one should. The first two were r1 and r2.',
  );
});

test('only-owner-releases names both clients', () => {
  expect(verdict('only-owner-releases', [deletes('A', 'A')])).toBe('holds');
  expect(verdict('only-owner-releases', [deletes('A', 'B')])).toMatch(/^A deleted B’s lock/);
});

describe('somebody-finishes', () => {
  const done: LockEvent = { kind: 'finished', who: 'B', outcome: 'done' };

  test('needs a client that finishes after the last fault, with all faults used up', () => {
    expect(verdict('somebody-finishes', [done])).toBe('holds');
    expect(verdict('somebody-finishes', [{ kind: 'finished', who: 'B', outcome: 'held' }])).not.toBe('holds');
    expect(verdict('somebody-finishes', [done], { ...world, faultsLeft: { crash: 1 } })).not.toBe('holds');
  });

  const at = { $at: 9 };
  const cuts = [{ from: 'A', to: 'redis', until: at }];
  test.each<LockEvent>([
    { kind: 'crashed', who: 'A' },
    { kind: 'restarted', who: 'A' },
    { kind: 'failedOver', who: 'redis' },
    { kind: 'disconnected', who: 'A' },
    { kind: 'paused', who: 'A', from: at, until: at },
    { kind: 'cut', who: 'A', cuts },
    { kind: 'healed' },
    { kind: 'jumped', who: 'redis', by: 5 },
    { kind: 'drifted', who: 'redis', rate: [3, 2] },
    { kind: 'delayed', from: 'A', to: 'store', name: 'write 1', until: at },
    { kind: 'duplicated', from: 'A', to: 'store', name: 'write 1' },
    { kind: 'lost', from: 'A', to: 'store', name: 'write 1', taken: true },
  ])('a finish before the fault $kind does not count', (fault) => {
    expect(verdict('somebody-finishes', [done, fault])).not.toBe('holds');
    expect(verdict('somebody-finishes', [fault, done])).toBe('holds');
  });

  test('a lost answer to a client that is down is not another fault', () => {
    expect(verdict('somebody-finishes', [done, { kind: 'lost', from: 'store', to: 'A', name: 'value 0' }])).toBe(
      'holds',
    );
  });
});

test('nobody-stuck needs a scenario with a time limit', () => {
  const ids = (within?: number) =>
    compile(within === undefined ? quiet : { ...quiet, within }).observers.map(({ id }) => id);
  expect(ids()).not.toContain('nobody-stuck');
  expect(ids(5)).toEqual(properties.map(({ id }) => id));
  expect(propertyById('nobody-stuck')?.kind).toBe('always');
});
