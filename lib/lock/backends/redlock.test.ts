// What is particular to Redlock: majorities, the remaining validity, releases on all servers, and its dependence on
// clocks. Every message takes one millisecond here: with three servers and two clients there are enough orders to
// search.
import { describe, expect, test, vi } from 'vitest';
import { addOne, pausing, programOf, quiet } from '../examples.fixture.ts';
import { check } from '../experiment/check.ts';
import { problems } from '../experiment/problems.ts';
import { compile } from '../experiment/system.ts';
import { FOREVER } from '../model/time.ts';
import { chronicle } from '../report/chronicle.ts';
import { replay, run } from '../run/run.ts';
import { natural, scripted } from '../run/schedulers.ts';
import type { BackendOptions, FaultRule, Instruction, Ms, Program, Scenario, Trace } from '../types/index.ts';

vi.setConfig({ testTimeout: 60_000 });

const acquire: Instruction & { readonly op: 'acquire' } = { op: 'acquire', key: 'lock', ttl: 30, patience: 40 };
const servers = ['redis1', 'redis2', 'redis3'];

function holding(work: Ms, ttl: Ms = 30, stopBefore?: Ms): Program {
  const lines = programOf(
    { ...acquire, ttl },
    { op: 'work', takes: [work, work] },
    { op: 'read' },
    { op: 'write' },
    { op: 'release' },
  );
  return stopBefore === undefined ? lines : { ...lines, stopBefore };
}

const two: Scenario = {
  ...quiet,
  backend: 'redlock',
  network: [1, 1],
  options: { retry: [4, 4], timeout: 6 },
  clients: { A: holding(12), B: holding(12) },
};
const having = (options: Partial<BackendOptions>, scenario = two): Scenario => ({
  ...scenario,
  options: { ...scenario.options, ...options },
});
const under = (...faults: readonly FaultRule[]): Scenario => ({ ...two, faults });
const alone = (...lines: readonly Instruction[]): Scenario => ({ ...two, clients: { A: programOf(...lines) } });

const naturally = (scenario: Scenario) => run(compile(scenario), natural(), 400);
/** Follows the labels, then continues with natural moves. */
const following = (scenario: Scenario, labels: readonly string[]): Trace => {
  const system = compile(scenario);
  const first = scripted(labels);
  const then = natural();
  let followed = 0;
  const trace = run(
    system,
    {
      pick(moves, world) {
        const choice = followed < labels.length ? first.pick(moves, world) : then.pick(moves, world);
        if (followed < labels.length && !choice) throw new Error(`'${labels[followed]}' is not offered`);
        followed += 1;
        return choice;
      },
    },
    400,
  );
  return trace;
};
const outcomes = (trace: Trace) =>
  Object.fromEntries(chronicle(trace).endings.map(({ who, outcome }) => [who, outcome]));
const messages = (trace: Trace, from: string) =>
  chronicle(trace)
    .messages.filter((message) => message.from === from)
    .map(({ to, name }) => `${to}: ${name}`);
const grant = (client: string, ...numbers: readonly number[]) =>
  numbers.map((number) => `deliver ${client}→redis${number}: SET lock ${client}1 NX PX 30`);
const answers = (client: string, name: string, ...numbers: readonly number[]) =>
  numbers.map((number) => `deliver redis${number}→${client}: ${name}`);

describe('a majority', () => {
  const one: Scenario = { ...two, clients: { A: holding(12) } };

  test('is requested from all servers at once, with one value, and is enough', () => {
    const trace = replay(compile(one), ['A: acquire', ...grant('A', 1, 2, 3), ...answers('A', 'OK', 1, 3)]);
    expect(trace.stuck).toBeUndefined();
    expect(messages(trace, 'A')).toEqual(servers.map((server) => `${server}: SET lock A1 NX PX 30`));
    expect(chronicle(trace).beliefs).toMatchObject([{ who: 'A', from: 2, fence: 0 }]);
    const few = replay(compile(one), ['A: acquire', ...grant('A', 1, 2, 3), ...answers('A', 'OK', 1)]);
    expect(few.stuck).toBeUndefined();
    expect(chronicle(few).beliefs).toEqual([]);
  });

  test('of five servers is three, so two servers may be down, but not three', () => {
    const five = (down: readonly string[]): Scenario => ({
      ...having({ replicas: 5 }),
      clients: { A: addOne(30, 0) },
      faults: [{ kind: 'crash', targets: down, atMost: down.length }],
    });
    const some = ['redis1', 'redis4'];
    const many = ['redis1', 'redis3', 'redis4'];
    const crashing = (down: readonly string[]) =>
      following(
        five(down),
        down.map((node) => `crash ${node}`),
      );
    expect(outcomes(crashing(some))).toEqual({ A: 'done' });
    expect(outcomes(crashing(many))).toEqual({ A: 'held' });
  });

  test('is not lost when one of three servers dies: no other client gets in, and work continues', {
    tags: 'slow',
  }, () => {
    const dying = under({ kind: 'crash', targets: ['redis2'], atMost: 1 });
    expect(check(dying, 'one-believer').kind).toBe('holds');
    expect(check(dying, 'somebody-finishes').kind).toBe('holds');
  });

  test('is missed by three clients that get one server each, and then all of them try again', () => {
    const three: Scenario = { ...two, clients: { A: addOne(30, 40), B: addOne(30, 40), C: addOne(30, 40) } };
    const split = ['A: acquire', 'B: acquire', 'C: acquire', ...grant('A', 1), ...grant('B', 2), ...grant('C', 3)];
    const trace = following(three, split);
    expect(messages(trace, 'B')).toContain('redis2: SET lock B1.1 NX PX 30');
    const [first] = chronicle(trace).beliefs;
    expect(first?.from).toBeGreaterThan(6);
    expect(outcomes(trace)).toEqual({ A: 'done', B: 'done', C: 'done' });
  });

  test('is not reached by one answer that arrives twice', () => {
    const doubled = under({ kind: 'duplicate', targets: ['A'], from: servers, oneWay: 'in', atMost: 1 });
    expect(check({ ...doubled, clients: { A: holding(3, 20), B: holding(3, 20) } }, 'one-believer').kind).toBe('holds');
    const trace = replay(compile({ ...doubled, clients: one.clients }), [
      'A: acquire',
      ...grant('A', 1, 2, 3),
      'double redis1→A: OK',
      ...answers('A', 'OK', 1, 1),
    ]);
    expect(trace.stuck).toBeUndefined();
    expect(chronicle(trace).beliefs).toEqual([]);
  });
});

describe('the validity', () => {
  const validUntil = (options: Partial<BackendOptions>) =>
    chronicle(naturally(having(options, alone(acquire, { op: 'work', takes: [5, 5] }, { op: 'release' })))).beliefs[0]
      ?.validUntil;

  test('is the lease from its request, minus the allowance for drift', () => {
    expect(validUntil({})).toBe(30);
    expect(validUntil({ driftAllowance: 3 })).toBe(27);
  });

  test('that is over before the majority is complete counts for nothing: the lock is refused and released', () => {
    const slow = having({ timeout: FOREVER, driftAllowance: 29 }, alone({ ...acquire, patience: 0 }, { op: 'read' }));
    const trace = naturally(slow);
    expect(outcomes(trace)).toEqual({ A: 'held' });
    expect(messages(trace, 'A').filter((sent) => sent.includes('DELEX'))).toHaveLength(3);
    expect(outcomes(naturally(having({ elapsedCheck: false }, slow)))).toEqual({ A: 'done' });
  });

  test('can be extended by a majority, but not without one', () => {
    const extending = alone(
      acquire,
      { op: 'work', takes: [10, 10] },
      { op: 'extend', ttl: 30 },
      { op: 'work', takes: [20, 20] },
      { op: 'stillMine', else: 6 },
      { op: 'write' },
    );
    const dying = (...down: readonly string[]): Scenario => ({
      ...extending,
      faults: [{ kind: 'crash', targets: down, atMost: down.length }],
    });
    const held = ['A: acquire', ...grant('A', 1, 2, 3), ...answers('A', 'OK', 1, 2)];
    const one = following(dying('redis1'), [...held, 'crash redis1']);
    expect(outcomes(one)).toEqual({ A: 'done' });
    expect(chronicle(one).beliefs[0]?.validUntil).toBe(42);
    expect(outcomes(following(dying('redis1', 'redis2'), [...held, 'crash redis1', 'crash redis2']))).toEqual({
      A: 'timeout',
    });
  });

  test('is renewed by a majority, and a majority that has forgotten it reports the loss', () => {
    const renewing: Scenario = {
      ...alone(
        { ...acquire, renew: 10 },
        { op: 'work', takes: [50, 50] },
        { op: 'stillMine', else: 4 },
        { op: 'write' },
      ),
      faults: [
        { kind: 'crash', targets: servers, atMost: 2 },
        { kind: 'restart', targets: servers, atMost: 2 },
      ],
    };
    const held = ['A: acquire', ...grant('A', 1, 2, 3), ...answers('A', 'OK', 1, 2, 3)];
    const once = following(renewing, [...held, 'crash redis1', 'restart redis1']);
    expect(outcomes(once)).toEqual({ A: 'done' });
    expect(chronicle(once).beliefs[0]?.validUntil).toBe(82);
    const twice = following(renewing, [...held, 'crash redis1', 'restart redis1', 'crash redis2', 'restart redis2']);
    expect(outcomes(twice)).toEqual({ A: 'lost' });
  });
});

describe('a release', () => {
  test('goes to all servers, even to one that refused and to one that never answered (F7)', () => {
    const faults: FaultRule[] = [{ kind: 'loss', targets: ['A'], from: servers, oneWay: 'in', atMost: 1 }];
    // A has a record at redis1 and does not know it. redis2 and redis3 have B's.
    const trace = following({ ...two, faults }, [
      'A: acquire',
      'B: acquire',
      ...grant('A', 1),
      ...grant('B', 2, 3),
      'lose redis1→A: OK',
    ]);
    for (const server of servers) expect(messages(trace, 'A')).toContain(`${server}: DELEX lock IFEQ A1`);
    const forgotten = chronicle(trace).leases.find(({ who, server }) => who === 'A' && server === 'redis1');
    expect(forgotten).toMatchObject({ ended: 'released' });
    expect(outcomes(trace)).toEqual({ A: 'done', B: 'done' });
  });

  test('that deletes too few records reports that the lock had been lost', () => {
    const overrun = alone({ ...acquire, ttl: 10 }, { op: 'work', takes: [20, 20] }, { op: 'release' });
    const trace = naturally(overrun);
    const told = trace.steps.flatMap(({ events }) => events).filter((event) => event.kind === 'answered');
    expect(told.at(-1)).toMatchObject({ op: 'release', result: { ok: false, why: 'lost' } });
  });

  test('of a failed attempt does not disturb the next one, however late its messages arrive', { tags: 'slow' }, () => {
    const late = under({ kind: 'delay', targets: ['A'], from: servers, atMost: 1, lasts: [60] });
    expect(check({ ...late, clients: { A: holding(3, 20), B: holding(3, 20) } }, 'one-believer').kind).toBe('holds');
  });

  test('by a bare DEL deletes the holder’s lock as soon as another client fails to get it, without any fault (F9)', () => {
    expect(check(having({ release: 'delete' }), 'only-owner-releases')).toMatchObject({ kind: 'violated', faults: 0 });
    expect(check(having({ release: 'delete' }), 'one-believer')).toMatchObject({ kind: 'violated', faults: 0 });
    expect(check(two, 'only-owner-releases').kind).toBe('holds');
  });
});

describe('time', { tags: 'slow' }, () => {
  const jump: FaultRule = { kind: 'clockJump', targets: ['redis2'], by: [30], atMost: 1 };

  test('F5: one clock that jumps on one server makes two majorities possible', () => {
    expect(check(under(jump), 'one-believer')).toMatchObject({ kind: 'violated', faults: 1 });
    expect(check(under(jump), 'no-lost-update')).toMatchObject({ kind: 'violated', faults: 1 });
    // A clock that is set back ends no lease early.
    expect(check(under({ ...jump, by: [-30] }), 'one-believer').kind).toBe('holds');
  });

  test('F5 as Kleppmann describes it: A has 1, 2, 3 of five; the clock of 3 jumps; B has 3, 4, 5', () => {
    const five: Scenario = { ...having({ replicas: 5 }), faults: [{ ...jump, targets: ['redis3'] }] };
    const trace = following(five, [
      'A: acquire',
      'B: acquire',
      ...grant('A', 1, 2, 3),
      ...grant('B', 4, 5),
      'set the clock of redis3 forward 30 ms',
      ...grant('B', 3),
    ]);
    const beliefs = chronicle(trace).beliefs.slice(0, 2);
    expect(beliefs).toMatchObject([
      { who: 'A', from: 2, until: 18 },
      { who: 'B', from: 2, until: 18 },
    ]);
    expect(trace.broken).toContain('one-believer');
  });

  test('F6: a fast clock does the same, unless holders allow for the drift and stop when their time is up', {
    tags: 'slow',
  }, () => {
    const fast: FaultRule = { kind: 'clockRate', targets: ['redis2'], rates: [[3, 2]], atMost: 1 };
    const stopping = { A: holding(24, 30, 0), B: holding(24, 30, 0) };
    const drifting: Scenario = { ...under(fast), clients: stopping };
    expect(check(drifting, 'one-believer')).toMatchObject({ kind: 'violated', faults: 1 });
    expect(check(having({ driftAllowance: 10 }, drifting), 'one-believer').kind).toBe('holds');
    // The allowance for drift does not help a holder who does not look at its own clock.
    const careless = having({ driftAllowance: 10 }, { ...under(fast), clients: { A: holding(24), B: holding(24) } });
    expect(check(careless, 'one-believer').kind).toBe('violated');
  });

  describe('that passes while the answers are on their way (Kleppmann’s second example)', () => {
    const slow = having(
      { timeout: FOREVER, retry: [16, 16] },
      {
        ...under({ kind: 'delay', targets: ['A'], from: servers, oneWay: 'in', lasts: [24], atMost: 2 }),
        clients: { A: holding(3, 16), B: holding(12, 16) },
      },
    );

    test('is noticed by the elapsed-time check', () => {
      expect(check(slow, 'one-believer').kind).toBe('holds');
    });

    test('goes unnoticed without it, and there are two holders', () => {
      expect(check(having({ elapsedCheck: false }, slow), 'one-believer')).toMatchObject({
        kind: 'violated',
        faults: 1,
      });
    });

    test('is noticed after a pause of the client, when it wakes up', () => {
      const paused = having({ timeout: FOREVER, retry: [29, 29] }, under(pausing(['A'], 1, 40)));
      const inFlight = ['A: acquire', 'B: acquire', ...grant('A', 1, 2, 3), 'pause A for 40 ms'];
      const unchecked = following(having({ elapsedCheck: false }, paused), inFlight);
      expect(unchecked.broken).toContain('one-believer');
      const checked = following(paused, inFlight);
      expect(checked.broken).not.toContain('one-believer');
      expect(outcomes(checked)).toEqual({ A: 'held', B: 'done' });
    });
  });

  test('that passes after the check is not noticed (F2)', () => {
    const pause = under(pausing(['A'], 1, 60));
    expect(check(pause, 'one-believer')).toMatchObject({ kind: 'violated', faults: 1 });
    expect(check(pause, 'no-lost-update')).toMatchObject({ kind: 'violated', faults: 1 });
  });
});

describe('F12: a server that restarts without its memory', { tags: 'slow' }, () => {
  const crash: FaultRule = { kind: 'crash', targets: ['redis2'], atMost: 1 };
  const restart = under(crash, { ...crash, kind: 'restart' });
  const wipe = under(crash, { ...crash, kind: 'wipe' });

  test('votes a second time', () => {
    expect(check(restart, 'one-believer')).toMatchObject({ kind: 'violated', faults: 2 });
  });

  test('does not if each lock is on disk before the answer', () => {
    expect(check(having({ durable: true }, restart), 'one-believer').kind).toBe('holds');
    expect(check(having({ durable: true }, wipe), 'one-believer'), 'on a new disk').toMatchObject({ kind: 'violated' });
  });

  test('does not if it stays silent for a whole lease, with or without its disk; a shorter silence does not help', () => {
    expect(check(having({ delayedRestart: 30 }, restart), 'one-believer').kind).toBe('holds');
    expect(check(having({ delayedRestart: 30 }, wipe), 'one-believer').kind).toBe('holds');
    expect(check(having({ delayedRestart: 3 }, restart), 'one-believer').kind).toBe('violated');
  });
});

describe('conflicting options are refused', () => {
  test.each([
    ['a majority of fewer than three servers', having({ replicas: 2 }), 'redlock needs 3 servers or more'],
    ['fencing by tokens that do not exist', { ...two, resource: 'writes' } as Scenario, "'redlock' gives none"],
    [
      'a failover of servers that have no copies',
      under({ kind: 'failover', targets: ['redis1'], atMost: 1 }),
      'cannot fail over',
    ],
    ['waiting for copies', having({ waitFor: 1 }), 'no replicas'],
  ])('%s', (_what, scenario, words) => {
    expect(problems(scenario).join()).toContain(words);
  });
});
