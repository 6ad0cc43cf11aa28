// How long a learner waits for the verdict on an exercise: its program, and each of its repairs.
import { exercises } from '#content/exercises/index.ts';
import { attack } from '#lib/code/attack/attack.ts';
import { nodeInterpreter } from '#lib/node/cli/lab/sandbox/interpreter.ts';

type ExerciseRow = { readonly exercise: string; readonly programMs: number; readonly slowestRepairMs: number };

export async function benchOfExercises(): Promise<readonly ExerciseRow[]> {
  const interpreter = await nodeInterpreter();
  return exercises.map(({ id, source, goals, repairs }) => {
    const msFor = (program: string): number => {
      const began = performance.now();
      Array.from(attack(interpreter, { source: program, goals }));
      return Math.round(performance.now() - began);
    };
    return {
      exercise: id,
      programMs: msFor(source),
      slowestRepairMs: Math.max(...repairs.map((one) => msFor(one.source))),
    };
  });
}
