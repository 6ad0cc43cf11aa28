// Names the flags that have no effect, since the answer would look like one to another question. No list says which
// flag goes with which lock: the experiment is made once more without each flag, and the two are compared.
import { isDeepStrictEqual } from 'node:util';
import {
  type Choices,
  compile,
  countStates,
  experiment,
  type PropertyId,
  questionOf,
  renewsEvery,
  run,
  type Scenario,
  type System,
  seeded,
  settingTexts,
  USUAL,
  writeChoices,
} from '#lib/lock/index.ts';

/** A flag may matter only if a fault strikes at one certain move, so faults need more runs. */
const sampleRuns = { calm: 10, withFaults: 150 };
const maxSteps = 150;
const maxStates = 100_000;

/** These say what is searched and how. The notes on faults come from the engine, and `ttlNote` looks at the ttl. */
const notCompared: readonly (keyof Choices)[] = ['lock', 'faults', 'ttl', 'options', 'timing', 'maxStates'];

type Flag = { readonly words: string; readonly without: Choices };

/** `choices` must make an experiment. */
export function idleFlagNotes(choices: Choices, property: PropertyId, isTtlGiven: boolean): readonly string[] {
  const asked = scenarioOf(choices, property);
  if (asked === null) return [];
  const isSame = comparisonWith(asked, property);
  const idle = flagsOf(choices, property).flatMap(({ words, without }) => {
    const other = scenarioOf(without, property);
    return other && isSame(other) ? [`${words} has no effect here: the runs are the same without it.`] : [];
  });
  return [...(isTtlGiven ? ttlNote(choices, asked, property) : []), ...idle];
}

function scenarioOf(choices: Choices, property: PropertyId): Scenario | null {
  const made = experiment(choices, property);
  return made.kind === 'scenario' ? made.scenario : null;
}

/** Leaves out the flags that only repeat what is assumed anyway. */
function flagsOf(choices: Choices, property: PropertyId): readonly Flag[] {
  const wordsOf = (without: Choices) =>
    writeChoices(choices, 'terminal', without).map(({ name, texts }) => `--${name} ${texts.join()}`);
  const names = (Object.keys(choices) as (keyof Choices)[]).filter((name) => !notCompared.includes(name));
  const settings = names.flatMap((name) => {
    const { [name]: _, ...others } = choices;
    const without = { ...USUAL, ...others };
    if (name === 'renew' && renewsEvery(choices) === renewsEvery(without)) return [];
    return wordsOf(without).map((words) => ({ words, without }));
  });
  const options = (Object.keys(choices.options) as (keyof Choices['options'])[]).flatMap((name) => {
    const { [name]: value, ...others } = choices.options;
    const without = { ...choices, options: others };
    const scenario = scenarioOf(without, property);
    if (scenario === null || isDeepStrictEqual(questionOf(scenario, property).options[name], value)) return [];
    return [{ words: `--option ${settingTexts.options.write({ [name]: value }, 'terminal')}`, without }];
  });
  return [...settings, ...options];
}

/** The ttl also sets the usual lengths of back-offs and faults, so it changes runs even without a lease. */
function ttlNote(choices: Choices, scenario: Scenario, property: PropertyId): readonly string[] {
  const { lease, backend } = questionOf(scenario, property);
  const other = scenarioOf({ ...choices, ttl: (lease ?? USUAL.ttl) + 1 }, property);
  if (other === null || questionOf(other, property).lease !== lease) return [];
  const why = lease === null ? 'there is no lease here' : `idleTimeout ends this lock after ${lease} ms`;
  const hint = backend.knobs.includes('rowLock') ? ' For a lease in a row, use --option rowLock=lease-row.' : '';
  return [`--ttl has no effect on the lock: ${why}. It only scales back-offs, faults and waits.${hint}`];
}

/**
 * Two experiments are the same if they make the same claim, random runs of them agree in every move and event, and they
 * have equally many states. Too many states to count are counted on a fixed network.
 */
function comparisonWith(asked: Scenario, property: PropertyId): (other: Scenario) => boolean {
  const claimOf = ({ within, latecomer }: Scenario) => (property === 'nobody-stuck' ? [within, latecomer] : []);
  const system = compile(asked);
  const samples: unknown[] = [];
  const counts: (number | null)[] = [];
  return (other) => {
    if (!isDeepStrictEqual(claimOf(asked), claimOf(other))) return false;
    if (isDeepStrictEqual({ ...asked, within: 0 }, { ...other, within: 0 })) return true;
    const otherSystem = compile(other);
    for (let seed = 0; seed < sampleRuns[asked.faults.length > 0 ? 'withFaults' : 'calm']; seed += 1) {
      samples[seed] ??= sampleOf(system, seed);
      if (samples[seed] !== sampleOf(otherSystem, seed)) return false;
    }
    for (const [index, size] of [(one: Scenario) => one, onFixedNetwork].entries()) {
      if (counts[index] === undefined) counts[index] = statesOf(size(asked));
      if (counts[index] !== null) return counts[index] === statesOf(size(other));
    }
    return false;
  };
}

/** Faults come early in some runs and late in others. */
function sampleOf(system: System, seed: number): string {
  const { steps } = run(system, seeded(seed, seed % 2 === 0 ? 0.15 : 0.04), maxSteps);
  return JSON.stringify(steps.map(({ move, at, events }) => [move.label, at, events]));
}

function onFixedNetwork(scenario: Scenario): Scenario {
  const [, slowest] = scenario.network;
  return { ...scenario, network: [slowest, slowest], bounds: { ...scenario.bounds, timing: 'corners' } };
}

function statesOf(scenario: Scenario): number | null {
  return countStates({ ...scenario, bounds: { ...scenario.bounds, states: maxStates, depth: maxStates } });
}
