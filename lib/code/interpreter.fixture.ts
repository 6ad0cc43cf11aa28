import { attack } from './attack/attack.ts';
import type { CheckOutcome, Goal } from './question.ts';
import type { Interpreter } from './sandbox/interpreter.ts';

export { nodeInterpreter } from '#lib/node/cli/lab/sandbox/interpreter.ts';

export function outcomeOf(interpreter: Interpreter, source: string, goals?: readonly Goal[]): CheckOutcome {
  const steps = attack(interpreter, { source, ...(goals && { goals }) });
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}
