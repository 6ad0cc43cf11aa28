// Surveys a lock as the checker does, but stops at its first bug.
import { attack } from './attack/attack.ts';
import { filesOf } from './entry/locks.fixture.ts';
import { nodeInterpreter } from './interpreter.fixture.ts';
import { verdictOf } from './verdict/verdict.ts';

const interpreter = await nodeInterpreter();

export function firstVerdictOf(files) {
  const steps = attack(interpreter, filesOf(files));
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value.kind === 'rejected' ? { kind: 'rejected', headline: value.words } : verdictOf(value);
    const verdict = value.found && verdictOf(value.found);
    if (verdict?.kind !== 'bug') continue;
    steps.return(value.found);
    return verdict;
  }
}
