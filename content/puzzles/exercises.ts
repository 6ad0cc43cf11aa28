// The exercises of “Find the bug”, of both kinds.
import type { AnyExercise } from '#lib/practice/code/kinds.ts';
import { exercises } from '../exercises/index.ts';
import { sqlExercises } from '../exercises/sql/index.ts';

export const allExercises: readonly AnyExercise[] = [...exercises, ...sqlExercises];

export const exerciseById = (id: string): AnyExercise | undefined => allExercises.find((one) => one.id === id);
