// One search of a program: one question, at one size.
import {
  ALL_PROPERTIES,
  byClient,
  explore,
  type FaultRule,
  NeedsClock,
  replay,
  type SearchProgress,
  type System,
  scriptOf,
  type Timing,
  type Trace,
  type Verdict,
} from '#lib/lock/index.ts';
import type { CodeProgram } from './program.ts';
import { simplifyTrace } from './readable.ts';
import type { Setup } from './setup.ts';

export type Limits = { readonly effort: number; readonly states: number; readonly timing: Timing };

/** `trace` is the run that breaks a guarantee. */
export type Searched = {
  readonly setup: Setup;
  readonly system: System;
  readonly verdict: Verdict;
  readonly trace: Trace | null;
  readonly effort: number;
};

/** Ends searches in which a counter rises forever. No run of a lock needs nearly as many moves. */
const maxMoves = 500;

export function* search({ runner }: CodeProgram, setup: Setup, limits: Limits): Generator<SearchProgress, Searched> {
  const before = runner.effort();
  const effortWith = (states: number): number => states + runner.effort() - before;
  for (let { isStopwatch } = setup; ;) {
    // Code that reads no clock cannot notice that its own has jumped.
    const matters = ({ kind, targets }: FaultRule): boolean =>
      kind !== 'clockJump' || runner.readsClock() || targets.includes('redis');
    const system = runner.system({ ...setup, isStopwatch, faults: setup.faults.filter(matters) });
    try {
      const steps = explore(system, ALL_PROPERTIES, { states: limits.states, depth: maxMoves, timing: limits.timing });
      let step = steps.next();
      for (; !step.done; step = steps.next(effortWith(step.value.states) > limits.effort ? 'stop' : undefined))
        yield step.value;
      const found = step.value;
      const run = found.kind === 'violated' ? simplifyTrace(system, replay(system, found.script)) : null;
      const trace = run && setup.isOneProcess ? byClient(run, Object.keys(setup.starts)) : run;
      const verdict = trace ? { ...found, script: scriptOf(trace) } : found;
      return { setup, system, verdict, trace, effort: effortWith(verdict.states) };
    } catch (error) {
      // Redis needs the date after all.
      if (isStopwatch && error instanceof NeedsClock) isStopwatch = false;
      else if (!runner.recovers(error)) throw error;
    }
  }
}
