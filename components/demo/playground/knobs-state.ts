'use client';
// The settings of the playground: what the last change moved along, and why a change was not possible.
import { useState } from 'react';
import { type FaultInA, runWithFaultInA } from '#lib/demo/fault-in-a.ts';
import { baseOf, carriedOver, changeSetting, type DemoSetting, knobsOfSetting } from '#lib/demo/knobs-setting.ts';
import { atEndOf } from '#lib/demo/trace-of.ts';
import { type Choices, faultCount, type System, withFaultCount } from '#lib/lock/index.ts';
import type { SendAction, ShownRun } from '../player/use-demo.ts';

export type KnobsHook = {
  readonly shown: ShownRun;
  readonly setting: DemoSetting;
  readonly knobs: Choices;
  readonly notes: readonly string[];
  set(change: Partial<Choices>): void;
  /** Other choices of the experiment than its knobs. */
  replace(setting: DemoSetting): void;
  /** Shows the run that has only this fault, and allows the fault if need be. */
  strike(kind: FaultInA | 'none'): void;
};

/** A slider passes many stops. */
const sliders: readonly (keyof Choices)[] = ['clients', 'ttl', 'renew', 'hold'];

export function useKnobs(shown: ShownRun, setting: DemoSetting, send: SendAction): KnobsHook {
  const [said, setSaid] = useState<{ readonly of: System; readonly notes: readonly string[] } | null>(null);
  const knobs = knobsOfSetting(setting);
  const refuse = (why: string): void => setSaid({ of: shown.system, notes: [`Not possible: ${why}.`] });

  function turn(from: DemoSetting, choices: Choices, slider?: string): void {
    const made = changeSetting(from, choices);
    if (made.kind === 'refused') {
      refuse(made.why);
      return;
    }
    const { system, notes } = made;
    setSaid({ of: system, notes });
    send({ do: 'change', slider, to: { system, setting: made.setting, ...carriedOver(shown.system, shown, system) } });
  }

  function set(change: Partial<Choices>): void {
    const choices = { ...knobs, ...change };
    const slider = sliders.find((name) => Object.keys(change).join() === name && typeof change[name] === 'number');
    // A turn made during hydration arrives twice. The second would clear its notes and add a step to undo.
    if (JSON.stringify(choices) !== JSON.stringify(knobs)) turn(setting, choices, slider);
  }

  function strike(kind: FaultInA | 'none'): void {
    const made =
      kind === 'none' || faultCount(knobs, kind) > 0
        ? ({ kind: 'setting', setting, system: shown.system, notes: [] } as const)
        : changeSetting(setting, withFaultCount(knobs, kind, 1, baseOf(setting).faults));
    const trace = made.kind === 'setting' && runWithFaultInA(made.system, kind);
    if (!trace) {
      refuse(made.kind === 'refused' ? made.why : `in this run, no ${kind} can strike A before it writes`);
      return;
    }
    setSaid({ of: made.system, notes: made.notes });
    send({ do: 'change', to: { system: made.system, setting: made.setting, ...atEndOf(trace) } });
  }

  const notes = said?.of === shown.system ? said.notes : [];
  return { shown, setting, knobs, notes, set, strike, replace: (to) => turn(to, knobsOfSetting(to)) };
}
