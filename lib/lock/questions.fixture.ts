// Puts questions to the standard experiment in the flags of the terminal, so that a row of a test can be tried with
// `npm run lab`. Every message takes 1 ms unless the flags say otherwise, which keeps the searches small.
import { struckRun } from './examples.fixture.ts';
import { check } from './experiment/check.ts';
import { readChoices } from './experiment/choices-text.ts';
import { type Choices, type Experiment, experiment, USUAL } from './experiment/experiment.ts';
import { compile } from './experiment/system.ts';
import { type Chronicle, chronicle } from './report/chronicle.ts';
import { replay } from './run/run.ts';
import type { Ms, PropertyId, Scenario, Trace } from './types/index.ts';

const SMALL: Choices = { ...USUAL, network: [1, 1], maxStates: 30_000 };

/** The property is 'one-believer' unless the flags name another. */
function experimentOf(flags: string): Experiment {
  const words = flags.split(' ');
  const textsOf = (name: string): readonly string[] | undefined => {
    const texts = words.filter((_, index) => words[index - 1] === `--${name}`);
    return texts.length > 0 ? texts : undefined;
  };
  const read = readChoices(textsOf, 'terminal', SMALL);
  if (read.kind === 'bad') throw new Error(`--${read.name} must be ${read.expected}`);
  return experiment(read.choices, (textsOf('property')?.[0] ?? 'one-believer') as PropertyId);
}

export function scenarioFor(flags: string): Scenario {
  const made = experimentOf(flags);
  if (made.kind === 'refused') throw new Error(made.why);
  return made.scenario;
}

/** Null if the experiment is accepted. */
export function refusalOf(flags: string): string | null {
  const made = experimentOf(flags);
  return made.kind === 'refused' ? made.why : null;
}

function searched(scenario: Scenario) {
  return check(scenario, Object.keys(scenario.expect)[0] as PropertyId);
}

/** 'holds', 'unknown', or 'violated: ' and the message. */
export function verdictOf(flags: string): string {
  const verdict = searched(scenarioFor(flags));
  return verdict.kind === 'violated' ? `violated: ${verdict.words}` : verdict.kind;
}

/** The shortest run that breaks the property. */
export function counterexampleOf(flags: string): Trace {
  const scenario = scenarioFor(flags);
  const verdict = searched(scenario);
  if (verdict.kind !== 'violated') throw new Error(`the verdict is '${verdict.kind}'`);
  return replay(compile(scenario), verdict.script);
}

type Faults = readonly (readonly [at: Ms, label: string])[];

/** What happens in the quiet run with these faults. */
export function storyOf(flags: string, faults: Faults = []): Chronicle {
  return chronicle(struckRun(scenarioFor(flags), faults));
}

export function outcomesIn({ endings }: Chronicle): { readonly [who: string]: string } {
  return Object.fromEntries(endings.map(({ who, outcome }) => [who, outcome]));
}

export function sentBy(who: string, { messages }: Chronicle): readonly string[] {
  return messages.filter(({ from, to }) => from === who && to !== 'store').map(({ name }) => name);
}
