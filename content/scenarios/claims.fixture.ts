import { check, type PropertyId, type Verdict } from '#lib/lock/index.ts';
import { scenarios, searchedScenario } from './index.ts';

// The lessons make the same claims as the scenarios.
const verdicts = new Map<string, Verdict>();

/** Runs a complete search. An unknown id is an author's mistake and throws, with a list of the existing ids. */
export function checkClaim(scenarioId: string, property: PropertyId): Verdict {
  const scenario = searchedScenario(scenarioId);
  if (!scenario) {
    throw new Error(`there is no scenario '${scenarioId}'; there are ${scenarios.map(({ id }) => id).join(', ')}`);
  }
  const key = `${scenario.id} ${property}`;
  const verdict = verdicts.get(key) ?? check(scenario, property);
  verdicts.set(key, verdict);
  return verdict;
}
