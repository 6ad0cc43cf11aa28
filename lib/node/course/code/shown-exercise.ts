// What the page of an exercise gets from the server.
import { loadSqlRecord } from '#content/exercises/sql/load-record.ts';
import type { Exercise } from '#lib/code/exercise.ts';
import type { SqlExercise } from '#lib/code/sql/exercise.ts';
import type { SqlRecord } from '#lib/code/sql/record.ts';
import type { AnyExercise } from '#lib/practice/code/kinds.ts';
import { programTokens } from '../mdx/highlight.ts';

type Lines = Awaited<ReturnType<typeof programTokens>>;

export type ShownSqlExercise = SqlExercise & {
  readonly lines: Lines;
  readonly repairLines: readonly Lines[];
  readonly record: SqlRecord;
};

export type ShownExercise = (Exercise & { readonly lines: Lines }) | ShownSqlExercise;

const linesOf = ({ source }: { readonly source: string }): Promise<Lines> => programTokens(source.trimEnd());

/** With the coloured lines of its code, so that its page is readable without the editor, and with its own record. */
export async function shownExercise(exercise: AnyExercise): Promise<ShownExercise> {
  const lines = await linesOf(exercise);
  if (!('calls' in exercise)) return { ...exercise, lines };
  const repairLines = await Promise.all(exercise.repairs.map(linesOf));
  return { ...exercise, lines, repairLines, record: await loadSqlRecord(exercise.id) };
}
