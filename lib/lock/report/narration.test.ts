// @module-tag slow
import { describe, expect, test } from 'vitest';
import { backends } from '../backends/registry.ts';
import { experiment, USUAL } from '../experiment/experiment.ts';
import type { FaultChoice } from '../experiment/experiment-faults.ts';
import { compile } from '../experiment/system.ts';
import { faultKinds } from '../faults/index.ts';
import { run } from '../run/run.ts';
import { seeded } from '../run/schedulers.ts';
import type { FaultKind, LockEvent, Scenario, Trace } from '../types/index.ts';
import { type NarrationRow, rowsOf, sentence } from './narration.ts';

/** The faults that must happen before this one can. */
const AFTER: { readonly [kind in FaultKind]?: FaultKind } = { restart: 'crash', wipe: 'crash', heal: 'partition' };

function scenariosOf(lock: string): readonly Scenario[] {
  const servers = Object.keys(backends[lock]?.servers ? serversOf(lock) : {});
  return faultKinds.flatMap((kind) => {
    const first = AFTER[kind];
    const of = (target?: string): FaultChoice[] => {
      const aim = target === undefined ? {} : { target };
      return [
        ...(first ? [{ kind: first, atMost: 2, ...aim }] : []),
        { kind, atMost: 2, ...(kind === 'heal' ? {} : aim) },
      ];
    };
    return [of(), ...servers.map(of)].flatMap((faults) => {
      const property = backends[lock]?.locks === false ? 'no-lost-update' : 'one-believer';
      const made = experiment({ ...USUAL, lock, ttl: 12, faults }, property);
      return made.kind === 'scenario' ? [made.scenario] : [];
    });
  });
}

function serversOf(lock: string) {
  const made = experiment({ ...USUAL, lock }, 'no-lost-update');
  if (made.kind === 'refused') throw new Error(made.why);
  return Object.fromEntries(compile(made.scenario).servers.map((id) => [id, true]));
}

const traces: readonly { readonly scenario: Scenario; readonly trace: Trace }[] = Object.keys(backends).flatMap(
  (lock) =>
    scenariosOf(lock).flatMap((scenario) =>
      [1, 2].map((seed) => ({ scenario, trace: run(compile(scenario), seeded(seed, 0.2), 90) })),
    ),
);

/** What the row of a step must say if the step causes such an event. */
const TOLD: { readonly [kind in LockEvent['kind']]: RegExp } = {
  asked: /runs: |begins to/,
  answered: /believes|extended|learns|released the lock|cannot tell/,
  left: /stops believing/,
  granted: /leases the lock to|gives the lock to|does not time the lease/,
  freed: /lease has expired|(session|transaction) has ended|deletes|record be replaced|evicts|drops/,
  removed: /runs out of memory|order to break the lock/,
  accessed: /reads \d|writes \d|refuses the/,
  committed: /commits .* at timestamp/,
  finished: /ends: /,
  paused: /is paused until/,
  crashed: /crashes/,
  restarted: /restarts/,
  failedOver: /elects a new leader|fails over to/,
  disconnected: /loses its connection/,
  cut: /is cut off from|hears nothing from|cannot reach/,
  healed: /network recovers/,
  jumped: /clock set (forward|back) \d+ ms/,
  drifted: /clock that ticks \d+ ms in \d+ ms/,
  delayed: /is delayed|TCP sends it again/,
  duplicated: /is duplicated/,
  lost: /is lost/,
};

describe('any run of any lock under any fault', () => {
  const told = traces.map((one) => ({ ...one, rows: rowsOf(one.trace, compile(one.scenario)) }));

  test('has a row for each step, and the row describes each of its events', () => {
    for (const { scenario, trace, rows } of told) {
      expect(rows).toHaveLength(trace.steps.length + 1);
      trace.steps.forEach(({ events, move }, index) => {
        const { what } = rows[index + 1] as NarrationRow;
        expect(what, move.label).not.toMatch(/undefined|null|NaN|\[object|1000000000000000/);
        expect(what).not.toBe('');
        for (const { kind } of events) {
          expect(what, `${scenario.backend}: ${move.label}: ${kind}`).toMatch(TOLD[kind]);
        }
      });
    }
  });

  test('the runs together contain every kind of event', () => {
    const seen = new Set(
      traces.flatMap(({ trace }) => trace.steps.flatMap(({ events }) => events.map(({ kind }) => kind))),
    );
    expect([...seen].sort()).toEqual(Object.keys(TOLD).sort());
  });

  test('its sentences name the actor once', () => {
    for (const { rows } of told) {
      for (const row of rows) {
        const said = sentence({ ...row, broken: [] });
        expect(said).toMatch(/\.$/);
        if (row.who === null) expect(said).toMatch(/^[A-Z“]/);
        else expect(row.what, said).not.toMatch(new RegExp(`^${row.who} `));
      }
    }
  });
});

test('if a step affects several nodes, each is named', () => {
  const mutex = traces.find(
    ({ scenario, trace }) =>
      scenario.backend === 'mutex' && trace.steps.some(({ move }) => move.label.startsWith('pause process')),
  );
  const row =
    mutex &&
    rowsOf(mutex.trace, compile(mutex.scenario)).find(({ who, what }) => who === 'process' && /paused/.test(what));
  expect(row?.what).toMatch(/^is paused until .*; [AB] is paused until/);
});

test('no text says that a server knows the end of a lease if only clients time it', () => {
  const timed = traces.filter(({ scenario }) => backends[scenario.backend]?.timedByClients);
  expect(new Set(timed.map(({ scenario }) => scenario.backend)).size).toBeGreaterThan(1);
  for (const { scenario, trace } of timed) {
    for (const { what } of rowsOf(trace, compile(scenario)))
      expect(what, scenario.backend).not.toMatch(/leases the lock to/);
  }
});
