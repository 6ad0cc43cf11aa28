// Tries every flag, option and fault with every lock. If it changes no run, the lab must refuse it or name it. The lab
// compares samples and counts; this test walks through all runs of both experiments side by side.
// @module-tag slow

import { describe, expect, test, vi } from 'vitest';
import {
  apply,
  compile,
  faultKinds,
  fingerprint,
  lockIds,
  type Move,
  moves,
  optionTexts,
  questionOf,
  type System,
  settingTexts,
  start,
  type TraceStep,
  type World,
} from '#lib/lock/index.ts';
import { UsageError } from '../usage-error.ts';
import { scenarioOf } from './asked.ts';
import { readFlags } from './flags.ts';
import { lab } from './index.ts';

vi.setConfig({ testTimeout: 60_000 });

/** An unusual value for each flag, except those that say what is searched and how. */
const settings = [
  '--task book',
  '--clients 1',
  '--rounds 2',
  '--two-locks same-order',
  '--ttl 20',
  '--ttl forever',
  '--hold 2',
  '--min-hold 20',
  '--renew 4',
  '--release blind',
  '--fence writes',
  '--recheck no',
  '--margin 25',
  '--on-lost ignore',
  '--bound 1',
  '--patience 0',
  '--stagger 3',
  '--within 9',
  '--defaults 7b1ab2b',
];
const aboutTheSearch = ['lock', 'network', 'fault', 'option', 'timing', 'max-states'];

const examples: { readonly [values: string]: string } = {
  'such as 10-20': '3-3',
  'ms or forever': '7',
  '1 to 9': '3',
  'a number': '1',
};
const options = optionTexts().flatMap(({ name, values }) =>
  (examples[values] ?? values).split(', ').map((value) => `--option ${name}=${value}`),
);

const wordsOf = (flags: string) => `${flags} --network 1-1 --property no-lost-update`.split(' ');

/** Null if the lab refuses the flags. */
function systemOf(flags: string): System | null {
  try {
    return compile(scenarioOf(readFlags(wordsOf(flags)), 'no-lost-update'));
  } catch (error) {
    if (error instanceof UsageError) return null;
    throw error;
  }
}

async function outputOf(command: string, flags: string): Promise<string> {
  const lines: string[] = [];
  await lab([command, ...wordsOf(flags)], (line) => lines.push(line));
  return lines.join('\n');
}

/** Do both have the same runs? `shown` is what an observer sees of a step. */
function runAlike(one: System, other: System, shown = ({ move, events }: TraceStep): unknown => [move.label, events]) {
  const seen = new Set<string>();
  const open: (readonly [World, World])[] = [[start(one), start(other)]];
  const stepsOf = (system: System, world: World) =>
    moves(system, world).map((move: Move) => apply(system, world, move, move.window[0]));
  for (let pair = open.pop(); pair; pair = open.pop()) {
    const key = pair.map((world) => fingerprint(world)).join();
    if (seen.has(key)) continue;
    seen.add(key);
    const steps = stepsOf(one, pair[0]);
    const others = stepsOf(other, pair[1]);
    const told = (all: readonly TraceStep[]) => JSON.stringify(all.map((step) => [step.move.window, shown(step)]));
    if (told(steps) !== told(others)) return false;
    open.push(...steps.map(({ world }, index) => [world, others[index]!.world] as const));
  }
  return true;
}

test('each flag has a value to try', () => {
  const tried = settings.map((flag) => flag.split(' ')[0]?.slice(2));
  const flags = Object.values(settingTexts).map(({ flag }) => flag);
  expect(flags.filter((flag) => !tried.includes(flag) && !aboutTheSearch.includes(flag))).toEqual([]);
});

/** Two clients of Redlock have too many runs for this walk. */
const locks = lockIds.map((id) => (id === 'redlock' ? '--lock redlock --clients 1' : `--lock ${id}`));

const leaseRow = '--lock sql --option rowLock=lease-row';

for (const lock of [...locks, leaseRow]) {
  describe(lock, () => {
    const usual = systemOf(lock) as System;

    test('names each flag and option that changes no run', async () => {
      const assumed: { readonly [name: string]: unknown } = questionOf(usual.scenario, 'no-lost-update').options;
      for (const flag of [...settings, ...options]) {
        const [, name = '', value] = /^--option (\w+)=(.*)/.exec(flag) ?? [];
        const system = `${assumed[name]}` === value ? null : systemOf(`${lock} ${flag}`);
        if (system === null || !runAlike(usual, system)) continue;
        const named = flag.startsWith('--ttl') ? '--ttl' : flag;
        expect(await outputOf('run', `${lock} ${flag}`), flag).toContain(`${named} has no effect`);
      }
    });

    test('names each fault that can never happen', async () => {
      for (const kind of faultKinds) {
        const system = systemOf(`${lock} --fault ${kind}:1`);
        if (system === null || !runAlike(usual, system)) continue;
        expect(await outputOf('check', `${lock} --fault ${kind}:1`)).toContain(`The ${kind} had no room to strike`);
      }
    });

    test('names each clock whose jump changes no run', async () => {
      // The end of a lease is reported by the server's wall clock, even where that clock does not decide it.
      const shown = ({ move, events }: TraceStep) =>
        move.kind === 'take' && [move.label, events.filter(({ kind }) => kind !== 'granted')];
      for (const node of Object.keys(usual.actors).filter((id) => !/^B$|[2-9]$/.test(id))) {
        const flags = `${lock} --fault clockJump:1@${node}`;
        const system = systemOf(flags);
        if (system === null) continue;
        const faults = system.scenario.faults.map((rule) => ({ ...rule, by: [0] }));
        if (!runAlike(system, { ...system, scenario: { ...system.scenario, faults } }, shown)) continue;
        expect(await outputOf('run', flags), node).toMatch(/cannot end|a jump of a clock has no effect/);
      }
    });
  });
}

test.each([
  ['--lock redis --fault pause:1 --fence writes', '--fence'],
  ['--lock redis --fault crash:1@redis,restart:1 --option durable=true', 'durable'],
  ['--lock etcd --hold 50 --renew third --fault partition:1@A --on-lost ignore', '--on-lost'],
  ['--lock zookeeper --fault loss:1@A --option sweep=7', 'sweep'],
  ['--lock sql --option data=outside --ttl 20', '--ttl'],
])('a flag that matters only in some runs is not named: %s', async (flags, name) => {
  expect(await outputOf('run', flags)).not.toMatch(new RegExp(`${name}.* has no effect`));
});

test('a run without a seed says that its faults do not happen', async () => {
  expect(await outputOf('run', '--lock redis --fault pause:1')).toContain('--fault has no effect');
  expect(await outputOf('run', '--lock redis --fault pause:1 --seed 1')).not.toContain('no effect');
});
