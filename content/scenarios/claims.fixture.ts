import { check, type PropertyId, type Verdict } from '#lib/lock/index.ts';
import { makeMemo } from '#lib/memo.ts';
import { scenarios, searchedScenario } from './index.ts';

// The lessons make the same claims as the scenarios.
const verdicts = makeMemo<Verdict>(Number.POSITIVE_INFINITY);

/** Runs a complete search. An unknown id is an author's mistake and throws, with a list of the existing ids. */
export function checkClaim(scenarioId: string, property: PropertyId): Verdict {
  const scenario = searchedScenario(scenarioId);
  if (!scenario) {
    throw new Error(`there is no scenario '${scenarioId}'; there are ${scenarios.map(({ id }) => id).join(', ')}`);
  }
  return verdicts(`${scenario.id} ${property}`, () => check(scenario, property));
}
