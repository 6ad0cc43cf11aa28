// Checks a scenario and creates its actors, so that a mistake shows here (problems.ts) and not in the middle of a run.
import { backends } from '../backends/registry.ts';
import { assemble } from '../run/assemble.ts';
import type { Backend, Scenario, System } from '../types/index.ts';
import { problems } from './problems.ts';

export { boundsOf, start } from '../run/assemble.ts';

/** Throws an error with the first problem of the scenario. Call `problems` to get all of them. */
export function compile(scenario: Scenario): System {
  const [problem] = problems(scenario);
  if (problem) throw new Error(`scenario '${scenario.id}': ${problem}`);
  return assemble(scenario, backends[scenario.backend] as Backend);
}
