// Ties a record to all that was run for it.
import { createHash } from 'node:crypto';
import { type SqlExercise, sourcesOf } from '#lib/code/sql/exercise.ts';

export function checksumOf(exercise: SqlExercise): string {
  const { calls, schema, rows, check } = exercise;
  const text = JSON.stringify([sourcesOf(exercise), calls, schema, rows, check]);
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}
