// What the playground opens with, for an address.
import { asToldOnItsPage } from '#content/scenarios/catalogue/page-scenes.ts';
import { scenarioById, searchedScenario } from '#content/scenarios/index.ts';
import { type DemoQuery, fromQuery } from '#lib/demo/demo-url.ts';
import { type DemoSetting, firstExperiment, settingFromQuery, systemOf } from '#lib/demo/knobs-setting.ts';
import { maxShortSteps } from '#lib/demo/long-run.ts';
import { atEndOf, continueNaturally, firstTrace, isOver } from '#lib/demo/trace-of.ts';
import { type System, scriptOf, type Trace } from '#lib/lock/index.ts';
import type { ShownRun } from '../player/use-demo.ts';

/** The prepared run with this id as its author wrote it, or else the reader's own run. */
export function firstSettingOf(id: string): DemoSetting {
  const scenario = scenarioById(id);
  if (!scenario) return firstExperiment;
  const model = (scenario.searchOn && searchedScenario(id)) || null;
  return { kind: 'scenario', base: asToldOnItsPage(scenario), model, knobs: null };
}

/** A link can end in the middle of a run. Unless that is broken there, Next has to lead on. */
function withEnding(system: System, trace: Trace): Trace {
  if (trace.violations.length > 0 || isOver(trace)) return trace;
  return continueNaturally(system, scriptOf(trace), trace.steps.length + maxShortSteps);
}

/** `trouble` says why a part of the address was left out. */
export function openingOf(id: string, query: DemoQuery): { readonly shown: ShownRun; readonly trouble?: string } {
  const read = settingFromQuery(firstSettingOf(id), query);
  if (read.kind === 'bad') return { ...openingOf(id, {}), trouble: read.why };
  const { setting } = read;
  const made = systemOf(setting);
  if (made.kind === 'refused') return { ...openingOf(id, {}), trouble: made.why };
  const { system } = made;
  const asked = fromQuery(system, query);
  if (asked.kind === 'place')
    return { shown: { system, setting, trace: withEnding(system, asked.trace), cursor: asked.cursor } };
  return {
    shown: { system, setting, ...atEndOf(firstTrace(system)) },
    ...(asked.kind === 'bad' && { trouble: asked.why }),
  };
}
