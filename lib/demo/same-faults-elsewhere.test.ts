import { describe, expect, test } from 'vitest';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import {
  compile,
  experiment,
  type FaultChoice,
  lockIds,
  replay,
  type Scenario,
  type System,
  scriptOf,
  start,
  type Trace,
  traceHash,
  USUAL,
} from '#lib/lock/index.ts';
import { baseOf, changeSetting, type DemoSetting } from './knobs-setting.ts';
import { sameFaults, scheduleOf } from './same-faults-elsewhere.ts';
import { continueNaturally, firstTrace, replayScript } from './trace-of.ts';

const paused = scenarioById('pause-no-fence') as Scenario;

function on(base: Scenario, lock: string): System {
  const setting: DemoSetting = { kind: 'scenario', base, model: null, knobs: null };
  const turned = changeSetting(setting, { ...baseOf(setting), lock });
  if (turned.kind === 'refused') throw new Error(turned.why);
  return turned.system;
}

function standard(lock: string, faults: readonly FaultChoice[]): System {
  const made = experiment({ ...USUAL, lock, faults }, 'no-lost-update');
  if (made.kind === 'refused') throw new Error(made.why);
  return compile(made.scenario);
}

/** Natural moves until the client's next line is this one, and then the fault. */
function struckAt(system: System, faultLabel: RegExp, steps: number): Trace {
  const quiet = continueNaturally(system, []);
  const script = scriptOf(quiet).slice(0, steps);
  const world = quiet.steps[steps - 1]?.world ?? start(system);
  const offered = replay(system, [...script, 'no such move']).stuck?.offered ?? [];
  const label = offered.find((one) => faultLabel.test(one))?.replace(/ @ \d+(–\d+)?$/, '');
  if (!label) throw new Error(`no ${faultLabel} at ${world.now.$at} ms among ${offered.join('; ')}`);
  return continueNaturally(system, [...script, label]);
}

const faultsIn = (trace: Trace) => trace.steps.filter(({ move }) => move.kind === 'fault');

describe('the same faults in another system', () => {
  test('in the same system the run is the same', { tags: 'slow' }, () => {
    for (const base of scenarios) {
      const system = compile(base);
      const first = firstTrace(system);
      const again = sameFaults(system, scheduleOf(system, first), system);
      expect(again.missed, base.id).toEqual([]);
      expect(traceHash(again.trace), base.id).toBe(traceHash(first));
    }
  });

  test('a pause between the check and the write happens there on every lock', () => {
    const system = compile(paused);
    const schedule = scheduleOf(system, firstTrace(system));
    for (const lock of lockIds) {
      const other = on(paused, lock);
      const { trace, missed } = sameFaults(system, schedule, other);
      expect(missed, lock).toEqual([]);
      const at = trace.steps.findIndex(({ move }) => move.label === 'pause A for 60 ms');
      const lines = trace.steps.slice(0, at).filter(({ move }) => move.label.startsWith('A: '));
      const expected = other.backend.locks === false ? 'A: work' : 'A: still mine?';
      expect(lines.at(-1)?.move.label, lock).toBe(expected);
      // The write must not have happened yet.
      expect(
        trace.steps.slice(0, at).some(({ move }) => move.label === 'A: write'),
        lock,
      ).toBe(false);
    }
  });

  test('reports a fault that was impossible', () => {
    const cut = standard('redis-replica', [{ kind: 'failover', atMost: 1 }]);
    const struck = struckAt(cut, /fails over/, 6);
    const { trace, missed } = sameFaults(cut, scheduleOf(cut, struck), standard('redis', []));
    expect(missed).toEqual(['failover']);
    expect(faultsIn(trace)).toEqual([]);
  });

  test('a lost answer is lost on another lock too, on its way to the same client', () => {
    const loss = [{ kind: 'loss', atMost: 1, oneWay: 'in' }] as const;
    const redis = standard('redis', loss);
    const struck = struckAt(redis, /^lose redis→A/, 3);
    const { trace, missed } = sameFaults(redis, scheduleOf(redis, struck), standard('etcd', loss));
    expect(missed).toEqual([]);
    expect(faultsIn(trace)[0]?.move.label).toMatch(/^lose etcd→A: /);
  });

  test('a message that was late stays late', () => {
    const slow = scenarioById('slow-packet') as Scenario;
    const system = compile(slow);
    const again = sameFaults(system, scheduleOf(system, firstTrace(system)), system).trace;
    const write = again.steps.find(({ move }) => /^deliver A→store: write/.test(move.label));
    const onTime = continueNaturally(system, []).steps.find(({ move }) => /^deliver A→store: write/.test(move.label));
    expect(write?.at.$at).toBeGreaterThan(50);
    expect(onTime?.at.$at).toBeLessThan(50);
  });

  test('the result can be replayed in its system', () => {
    const system = compile(paused);
    const { trace } = sameFaults(system, scheduleOf(system, firstTrace(system)), on(paused, 'redlock'));
    const again = replayScript(on(paused, 'redlock'), scriptOf(trace));
    expect(again?.steps.at(-1)?.at).toEqual(trace.steps.at(-1)?.at);
  });
});
