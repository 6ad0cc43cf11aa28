// Surveys a lock as the checker does, but stops at its first bug.
import { attack } from './attack/attack.ts';
import { filesOf } from './entry/locks.fixture.ts';
import { nodeInterpreter } from './interpreter.fixture.ts';
import { surveyBudget } from './search/goals.ts';
import { verdictOf } from './verdict/verdict.ts';

const interpreter = await nodeInterpreter();

/** Three clients and uneven messages take most of the time. soundness.test.ts gives the right locks those too. */
const twoClients = {
  ...surveyBudget,
  stages: surveyBudget.stages.filter(({ size }) => size.clients === 2 && size.network[1] === 1),
};

export function firstVerdictOf(files, budget = twoClients) {
  const steps = attack(interpreter, filesOf(files), budget);
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value.kind === 'rejected' ? { kind: 'rejected', headline: value.words } : verdictOf(value);
    const verdict = value.found && verdictOf(value.found);
    if (verdict?.kind !== 'bug') continue;
    steps.return(value.found);
    return verdict;
  }
}
