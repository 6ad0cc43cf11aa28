'use client';
// One exercise of either kind, a screen at a time. Only a Redis lock loads the editor and the interpreter.
import type { ReactNode } from 'react';
import type { ShownExercise } from '#lib/node/course/code/shown-exercise.ts';
import { RedisPlay } from './redis-play.tsx';
import { SqlPlay } from './sql-play.tsx';
import type { PlayProps } from './use-exercise.ts';

export function ExercisePlay({ exercise, ...rest }: PlayProps<ShownExercise>): ReactNode {
  return 'record' in exercise ? <SqlPlay exercise={exercise} {...rest} /> : <RedisPlay exercise={exercise} {...rest} />;
}
