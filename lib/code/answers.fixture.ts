// Opens a file as the checker does, and searches it for some goals with little effort.
import { nodeInterpreter } from '#lib/node/cli/lab/sandbox/interpreter.ts';
import { openLock } from './entry/open-lock.ts';
import type { Goal, LockReading } from './question.ts';
import type { SearchAnswer } from './search/examine.ts';
import { answersTo } from './search/goals.ts';
import { type CodeProgram, programWithOwnTtl, realTtl } from './search/program.ts';
import { usualStages } from './search/stages.ts';

const interpreter = await nodeInterpreter();

export const faultlessGoals: readonly Goal[] = (
  ['one-believer', 'no-lost-update', 'only-owner-releases', 'nobody-stuck'] as const
).map((guarantee) => ({ guarantee, trouble: 'none' }));

/** Is called while the sandbox is still open. */
type Look<Seen> = (program: CodeProgram, reading: LockReading, answers: readonly SearchAnswer[]) => Seen;

export function answersFor<Seen>(source: string, goals: readonly Goal[], clients = 2, look?: Look<Seen>) {
  const { sandbox, ...opened } = openLock(interpreter, { source });
  // Messages that take longer or shorter add the most states.
  const stages = usualStages(15_000, 60_000).filter(({ size }) => size.clients <= clients && size.network[1] === 1);
  try {
    const program = programWithOwnTtl(sandbox, realTtl);
    const steps = answersTo(program, goals, { stages }, () => true);
    for (;;) {
      const step = steps.next();
      if (step.done)
        return { ...opened, program, answers: step.value, seen: look?.(program, opened.reading, step.value) };
    }
  } finally {
    sandbox.close();
  }
}
