// What a demo shows, as plain data that fits into an address and into a message to the search worker: a scenario of the
// course with its settings, or a standard experiment. The page, the server and the worker make the same system from it.

import {
  asReleased,
  type Choices,
  compile,
  type Experiment,
  experiment,
  LIMITS,
  nearestPossible,
  type PropertyId,
  propertyById,
  renewsEvery,
  type Scenario,
  type System,
  scriptOf,
  USUAL,
  withChoices,
} from '#lib/lock/index.ts';
import type { SceneWords } from '#lib/story/run.ts';
import { msPerSecondOf } from '#lib/story/terms.ts';
import {
  choicesFromQuery,
  choicesToQuery,
  firstProperty,
  knobsFromQuery,
  knobsToPairs,
  withKnownFaults,
} from './choices-url.ts';
import { type DemoQuery, fromQuery, playgroundPath } from './demo-url.ts';
import { sameFaults, scheduleOf } from './same-faults-elsewhere.ts';
import { atEndOf, firstTrace, isFirstRun, type RunPosition } from './trace-of.ts';
import { countsRealTime, sceneOf } from './wording.ts';

export type DemoSetting =
  /**
   * `base` is the demo as its author wrote it, and `model` the smaller one on which its claims are searched. Null
   * knobs: as written.
   */
  | {
      readonly kind: 'scenario';
      readonly base: Scenario;
      readonly model: Scenario | null;
      readonly knobs: Choices | null;
    }
  | { readonly kind: 'experiment'; readonly choices: Choices; readonly property: PropertyId };

type MadeSystem =
  { readonly kind: 'system'; readonly system: System } | { readonly kind: 'refused'; readonly why: string };
type ChangedSetting =
  | {
      readonly kind: 'setting';
      readonly setting: DemoSetting;
      readonly system: System;
      readonly notes: readonly string[];
    }
  | { readonly kind: 'refused'; readonly why: string };

/** A good day. It allows a pause, so that the search has something to find. */
export const firstExperiment: DemoSetting = {
  kind: 'experiment',
  choices: { ...USUAL, faults: [{ kind: 'pause', atMost: 1 }] },
  property: firstProperty,
};

export function scenarioOf(setting: DemoSetting): Experiment {
  if (setting.kind === 'experiment') return experimentOf(setting.choices, setting.property);
  const { base, knobs } = setting;
  if (knobs === null) return { kind: 'scenario', scenario: base };
  const made = withChoices(base, knobs);
  if (made.kind === 'refused' || made.scenario === base) return made;
  // The new scenario keeps no settings that would show its scale.
  return toldWith(made.scenario, knobs, {
    ...made.scenario.words,
    ...(msPerSecondOf(base) > 1 && { isRealTime: true }),
  });
}

function toldWith(scenario: Scenario, { hold, stagger, ttl }: Choices, scene: SceneWords): Experiment {
  const words: SceneWords = { ...scene, lengths: { hold, stagger, ttl } };
  return { kind: 'scenario', scenario: { ...scenario, words } };
}

function experimentOf(choices: Choices, property: PropertyId): Experiment {
  const made = experiment(choices, property);
  if (made.kind === 'refused') return made;
  const title = `${made.scenario.title}: an experiment`;
  // An experiment in real time comes from an attack on a design, whose picture counts tokens from 1.
  const words = countsRealTime(choices) ? { isRealTime: true } : sceneOf(made.scenario);
  return toldWith({ ...made.scenario, title }, choices, words);
}

/** With other settings, the demo opens with the same faults as the author's run. */
export function systemOf(setting: DemoSetting, steps?: number): MadeSystem {
  const made = scenarioOf(setting);
  if (made.kind === 'refused') return made;
  const system = compile(made.scenario);
  if (setting.kind === 'scenario' && setting.base !== made.scenario) {
    const asWritten = compile(setting.base);
    const { trace } = sameFaults(asWritten, scheduleOf(asWritten, firstTrace(asWritten)), system, steps);
    return { kind: 'system', system: compile({ ...made.scenario, script: scriptOf(trace) }) };
  }
  return { kind: 'system', system };
}

export function knobsOfSetting(setting: DemoSetting): Choices {
  return setting.kind === 'experiment' ? setting.choices : (setting.knobs ?? baseOf(setting));
}

/** The settings that a reset goes back to. */
export function baseOf(setting: DemoSetting): Choices {
  return (setting.kind === 'scenario' && setting.base.madeFrom?.choices) || USUAL;
}

/** These settings, or the nearest that go together, with a sentence for each other setting that had to change. */
export function changeSetting(setting: DemoSetting, asked: Choices): ChangedSetting {
  if (setting.kind === 'scenario') {
    const known = withKnownFaults(baseOf(setting), asked);
    const { choices: knobs, notes } = nearestPossible(known, (tried) => withChoices(setting.base, tried));
    const isTurned = knobsToPairs(baseOf(setting), knobs).length > 0;
    // A link has no knob for the second lock, so keep it. `withChoices` leaves it out where it is impossible.
    const { twoLocks } = baseOf(setting);
    return made({ ...setting, knobs: isTurned ? { ...knobs, ...(twoLocks && { twoLocks }) } : null }, notes);
  }
  // Another lock may refuse these options.
  const options = asked.lock === setting.choices.lock ? asked.options : {};
  const { choices, notes } = nearestPossible({ ...asked, options }, (tried) => experiment(tried, firstProperty));
  const next = made({ ...setting, choices }, notes);
  if (next.kind === 'setting' || setting.property === firstProperty) return next;
  // The question may make no sense for another lock. The first one always does.
  const title = propertyById(setting.property)?.title ?? setting.property;
  const note = `“${title}” does not apply here, so the search checks a different guarantee.`;
  return made({ ...setting, choices, property: firstProperty }, [...notes, note]);
}

function made(setting: DemoSetting, notes: readonly string[]): ChangedSetting {
  const result = systemOf(setting);
  return result.kind === 'refused' ? result : { kind: 'setting', setting, system: result.system, notes };
}

/** `knob=value` pairs; none for a demo as it was written. */
export function pairsOf(setting: DemoSetting): readonly string[] {
  if (setting.kind === 'experiment') return choicesToQuery(setting.choices, setting.property).split('&');
  return setting.knobs === null ? [] : knobsToPairs(baseOf(setting), setting.knobs);
}

export function pathOf(setting: DemoSetting): string {
  return setting.kind === 'experiment' ? playgroundPath : `/demos/${setting.base.id}`;
}

/** `run` is a query that names a run and a moment. */
export function addressOfSetting(setting: DemoSetting, run = ''): string {
  const query = [...pairsOf(setting), run.slice(1)].filter(Boolean).join('&');
  return `${pathOf(setting)}${query && `?${query}`}`;
}

type FromSettingQuery =
  { readonly kind: 'setting'; readonly setting: DemoSetting } | { readonly kind: 'bad'; readonly why: string };

/** What an address asks for. `base` is the setting with which its page opens. */
export function settingFromQuery(base: DemoSetting | null, query: DemoQuery): FromSettingQuery {
  if (base && Object.keys(query).length === 0) return { kind: 'setting', setting: base };
  let setting: DemoSetting;
  if (base?.kind === 'scenario') {
    const read = knobsFromQuery(baseOf(base), query);
    if (read.kind === 'bad') return read;
    setting = { ...base, knobs: read.choices };
  } else {
    const read = choicesFromQuery(query);
    if (read.kind === 'bad') return read;
    setting = { kind: 'experiment', choices: read.choices, property: read.property };
  }
  setting = withAcceptedHeartbeat(setting);
  const result = scenarioOf(setting);
  return result.kind === 'refused'
    ? { kind: 'bad', why: `The link’s settings conflict: ${result.why}.` }
    : { kind: 'setting', setting: asLinked(setting, query) };
}

/** The moves of an old link may fit only the defaults of its release. */
function asLinked(setting: DemoSetting, query: DemoQuery): DemoSetting {
  const hasMoves = (tried: DemoSetting) => {
    const made = systemOf(tried);
    return made.kind === 'system' && fromQuery(made.system, query).kind !== 'bad';
  };
  if (query.moves === undefined || hasMoves(setting)) return setting;
  const asked = knobsOfSetting(setting);
  const silent: Choices = asked.renew === 'auto' ? { ...asked, renew: 'none' } : asked;
  const waiting: Choices = { ...asked, options: { ...asked.options, lateGrant: 'wait' } };
  return [silent, waiting, asReleased(asked)].map((choices) => withKnobs(setting, choices)).find(hasMoves) ?? setting;
}

/** Whether these settings go together. */
export const fits = (setting: DemoSetting, knobs: Choices): boolean =>
  scenarioOf(withKnobs(setting, knobs)).kind === 'scenario';

function withKnobs(setting: DemoSetting, choices: Choices): DemoSetting {
  return setting.kind === 'experiment' ? { ...setting, choices } : { ...setting, knobs: choices };
}

/** An old link may have a heartbeat that is too slow for its library. It opens with a faster one. */
function withAcceptedHeartbeat(setting: DemoSetting): DemoSetting {
  const asked = knobsOfSetting(setting);
  const every = renewsEvery(asked);
  if (every === null || every >= asked.ttl || scenarioOf(setting).kind === 'scenario') return setting;
  const faster = withKnobs(setting, { ...asked, renew: 'third' });
  return scenarioOf(faster).kind === 'scenario' ? faster : setting;
}

/** The run to show when a turned knob replaces the system: the same faults, to the end. */
export function carriedOver(from: System, { trace }: RunPosition, to: System): RunPosition {
  const asOpened = isFirstRun(from, trace);
  const next = asOpened ? firstTrace(to) : sameFaults(from, scheduleOf(from, trace), to).trace;
  return atEndOf(next);
}

/** The smaller setting on which claims are searched: a crowd has too many schedules. */
export function modelOf(setting: DemoSetting): DemoSetting | null {
  if (setting.kind === 'experiment') return null;
  const { knobs, model } = setting;
  if (knobs === null) return model && { kind: 'scenario', base: model, model: null, knobs: null };
  return knobs.clients > LIMITS.clients ? { ...setting, model: null, knobs: { ...knobs, clients: 2 } } : null;
}
