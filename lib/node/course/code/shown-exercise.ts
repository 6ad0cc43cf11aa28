import type { Exercise } from '#lib/code/exercise.ts';
import { programTokens } from '../mdx/highlight.ts';

/** An exercise with the coloured lines of its code, so that its page is readable without the editor. */
export async function shownExercise(
  exercise: Exercise,
): Promise<Exercise & { readonly lines: Awaited<ReturnType<typeof programTokens>> }> {
  return { ...exercise, lines: await programTokens(exercise.source.trimEnd()) };
}
