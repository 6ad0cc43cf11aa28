// The two kinds of exercise: a Redis lock that the engine attacks, and SQL whose orders are recorded.
import type { Exercise } from '#lib/code/exercise.ts';
import type { SqlExercise } from '#lib/code/sql/exercise.ts';

export type AnyExercise = Exercise | SqlExercise;

export type ExerciseKind = 'redis' | 'sql';

export const exerciseKindOf = (exercise: AnyExercise): ExerciseKind => ('calls' in exercise ? 'sql' : 'redis');
