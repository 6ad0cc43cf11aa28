// What is particular to a Kubernetes Lease: optimistic updates, a lease timed only by the candidate's own clock, a
// leader that stops before others may take over, and a token that only counts changes of holder.
// @module-tag slow
import { describe, expect, test, vi } from 'vitest';
import { addOne, pausing, programOf, quiet } from '../examples.fixture.ts';
import { check } from '../experiment/check.ts';
import { compile } from '../experiment/system.ts';
import { chronicle } from '../report/chronicle.ts';
import { replay, run } from '../run/run.ts';
import { natural } from '../run/schedulers.ts';
import type { FaultRule, Instruction, Rate, Scenario, Trace } from '../types/index.ts';

vi.setConfig({ testTimeout: 60_000 });

const base: Scenario = { ...quiet, backend: 'kubernetes-lease' };
const alone = (...lines: readonly Instruction[]): Scenario => ({ ...base, clients: { A: programOf(...lines) } });
const acquire: Instruction = { op: 'acquire', key: 'lock', ttl: 30, patience: 0 };
const quietly = (scenario: Scenario): Trace => run(compile(scenario), natural(), 300);
const names = (trace: Trace) => chronicle(trace).messages.map(({ name }) => name);
const tokens = (trace: Trace) => chronicle(trace).leases.map(({ who, fence }) => [who, fence]);

describe('the record', () => {
  test('is created by the first candidate, and released by removing the holder from it', () => {
    expect(names(quietly(alone(acquire, { op: 'release' })))).toEqual([
      'get lease/lock',
      '404',
      'create lease/lock holder A1',
      '201 rv 1',
      'update lease/lock holder - if rv 1',
      '200 rv 2',
    ]);
  });

  test('is changed by one of two candidates that have both seen it free; the other gets a conflict', () => {
    const trace = quietly({ ...base, clients: { A: addOne(30, 0), B: addOne(30, 0) } });
    expect(names(trace)).toContain('409 already exists');
    expect(chronicle(trace).endings.map(({ who, outcome }) => [who, outcome])).toEqual([
      ['B', 'held'],
      ['A', 'done'],
    ]);
  });

  test('survives a restart of the API server, which times nothing and forgets nothing', () => {
    const scenario: Scenario = {
      ...base,
      clients: { A: addOne(30, 0), B: addOne(30, 60) },
      options: { retry: [15, 15], timeout: 9, onTimeout: 'ask-again' },
      faults: [
        { kind: 'crash', targets: ['apiserver'], atMost: 1 },
        { kind: 'restart', targets: ['apiserver'], atMost: 1 },
      ],
    };
    expect(check(scenario, 'one-believer')).toMatchObject({ kind: 'holds', faults: 2 });
  });
});

describe('a candidate', () => {
  const holder = programOf({ ...acquire }, { op: 'work', takes: [80, 80] }, { op: 'write' });
  const late = programOf({ op: 'work', takes: [20, 20] }, { ...acquire, patience: 90 }, { op: 'write' });
  const takeover = quietly({ ...base, options: { retry: [5, 5] }, clients: { A: holder, B: late } });

  test('waits for a whole lease after it has seen the record, however old that was by then', () => {
    const [first, second] = chronicle(takeover).leases;
    // A's record is from 3 and would end at 33. B sees it at 22 and must not write before 52.
    expect(first).toMatchObject({ who: 'A', from: 3 });
    expect(second?.who).toBe('B');
    expect(second?.from).toBeGreaterThanOrEqual(52);
  });

  test('waits for a whole lease again when the record has changed', () => {
    const renewing = programOf({ ...acquire, renew: 23 }, { op: 'work', takes: [70, 70] }, { op: 'write' });
    const options = { retry: [5, 5], renewDeadline: 29 } as const;
    const trace = quietly({ ...base, options, clients: { A: renewing, B: late } });
    // A writes at 3, 28 and 53, and ends without a release. B sees the last write at 54 or later.
    const second = chronicle(trace).leases[1];
    expect(second?.who).toBe('B');
    expect(second?.from).toBeGreaterThan(54 + 30);
  });

  test('F7: finds its own name after a lost answer, and that does not count as a change of holder', () => {
    const doubtful = replay(
      compile({
        ...alone({ ...acquire, patience: 60 }, { op: 'write' }),
        options: { timeout: 6, onTimeout: 'ask-again' },
        faults: [{ kind: 'loss', targets: ['A'], oneWay: 'in', atMost: 1 }],
      }),
      [
        'A: acquire',
        'deliver A→apiserver: get lease/lock',
        'deliver apiserver→A: 404',
        'deliver A→apiserver: create lease/lock holder A1',
        'lose apiserver→A: 201 rv 1',
        'timer A: no answer',
        'timer A: ask again',
        'deliver A→apiserver: get lease/lock',
        'deliver apiserver→A: 200 holder A1 rv 1',
        'deliver A→apiserver: update lease/lock holder A1 if rv 1',
        'deliver apiserver→A: 200 rv 2',
      ],
    );
    expect(doubtful.stuck).toBeUndefined();
    expect(tokens(doubtful)).toEqual([['A', 1]]);
    expect(chronicle(doubtful).beliefs).toMatchObject([{ who: 'A', fence: 1 }]);
  });
});

describe('the token', () => {
  test('counts changes of holder', () => {
    const again = alone(acquire, { op: 'release' }, acquire, { op: 'release' });
    expect(tokens(quietly(again))).toEqual([
      ['A', 1],
      ['A', 2],
    ]);
  });

  test('does not rise when a client takes its own expired lease again', () => {
    const lapsed = alone(acquire, { op: 'work', takes: [50, 50] }, { op: 'extend', ttl: 30 }, { op: 'write' });
    expect(tokens(quietly(lapsed))).toEqual([['A', 1]]);
    expect(chronicle(quietly(lapsed)).endings).toMatchObject([{ outcome: 'done' }]);
  });

  test('F14: starts again when the Lease is deleted, so it need not rise', () => {
    const deleting: Scenario = { ...base, options: { retry: [16, 16], release: 'delete' } };
    expect(check(deleting, 'rising-tokens')).toMatchObject({ kind: 'violated', faults: 0 });
    expect(check(base, 'rising-tokens')).toMatchObject({ kind: 'holds' });
  });

  test('F9: a delete by name can remove another client’s lease, a conditional update cannot', () => {
    const paused: Scenario = {
      ...base,
      faults: [pausing(['A'], 1, 40)],
      clients: { A: addOne(16, 0), B: addOne(16, 60) },
    };
    const blind: Scenario = { ...paused, options: { ...paused.options, release: 'delete' } };
    expect(check(blind, 'only-owner-releases')).toMatchObject({ kind: 'violated', faults: 1 });
    expect(check(paused, 'only-owner-releases')).toMatchObject({ kind: 'holds' });
  });
});

describe('a leader that cannot renew', () => {
  const cutOff: FaultRule = { kind: 'partition', targets: ['A'], from: ['apiserver'], atMost: 1 };
  const leads = programOf({ ...acquire, renew: 10 }, { op: 'work', takes: [60, 60] }, { op: 'release' });
  const waits = programOf({ ...acquire, patience: 200 }, { op: 'release' });
  const duel: Scenario = {
    ...base,
    options: { retry: [16, 16] },
    network: [1, 1],
    clients: { A: leads, B: waits },
    faults: [cutOff],
  };

  test('stops at its deadline, before another one may take over', () => {
    expect(check(duel, 'one-believer')).toMatchObject({ kind: 'holds', faults: 1 });
  });

  test('F11: continues beside its successor if its period and its deadline together outlast the lease', () => {
    const careless: Scenario = { ...duel, options: { retry: [10, 22], renewDeadline: 29 } };
    expect(check(careless, 'one-believer')).toMatchObject({ kind: 'violated', faults: 1 });
  });

  const ticking = (node: string, rate: Rate): Scenario => ({
    ...duel,
    faults: [cutOff, { kind: 'clockRate', targets: [node], rates: [rate], atMost: 1 }],
  });

  test('F6: may have a clock that is slow by the factor lease : deadline, but not slower', () => {
    expect(check(ticking('A', [4, 5]), 'one-believer')).toMatchObject({ kind: 'holds', faults: 2 });
    expect(check(ticking('A', [1, 2]), 'one-believer')).toMatchObject({ kind: 'violated', faults: 2 });
  });

  test('F6: tolerates other clocks that are fast by the same factor, but not faster ones', () => {
    expect(check(ticking('B', [5, 4]), 'one-believer')).toMatchObject({ kind: 'holds', faults: 2 });
    expect(check(ticking('B', [4, 1]), 'one-believer')).toMatchObject({ kind: 'violated', faults: 2 });
  });

  test('does not depend on the time that clocks show, nor on the clock of the API server', () => {
    const jumping: Scenario = {
      ...duel,
      faults: [cutOff, { kind: 'clockJump', targets: ['A', 'B', 'apiserver'], by: [-500, 500], atMost: 1 }],
    };
    expect(check(jumping, 'one-believer')).toMatchObject({ kind: 'holds', faults: 2 });
    expect(check(ticking('apiserver', [4, 1]), 'one-believer')).toMatchObject({ kind: 'holds', faults: 2 });
  });
});
