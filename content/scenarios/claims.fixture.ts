import { check, type PropertyId, type Verdict } from '#lib/lock/index.ts';
import { scenarios, searchedScenario } from './index.ts';

/**
 * Runs a complete search and returns the result. For tests: it takes up to a few seconds, so call it once and keep the
 * result. An unknown id is an author's mistake and throws, with a list of the existing ids.
 */
export function checkClaim(scenarioId: string, property: PropertyId): Verdict {
  const scenario = searchedScenario(scenarioId);
  if (!scenario) {
    throw new Error(`there is no scenario '${scenarioId}'; there are ${scenarios.map(({ id }) => id).join(', ')}`);
  }
  return check(scenario, property);
}
