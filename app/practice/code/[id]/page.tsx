// One exercise in code. Static; its code is coloured in the build.
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { ExercisePage } from '#components/code/exercise/exercise-page.tsx';
import { allExercises, exerciseById } from '#content/puzzles/exercises.ts';
import { puzzlePlaceOf } from '#content/puzzles/list.ts';
import { shownExercise } from '#lib/node/course/code/shown-exercise.ts';

type Props = { params: Promise<{ id: string }> };

export const dynamicParams = false;

export function generateStaticParams() {
  return allExercises.map(({ id }) => ({ id }));
}

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const exercise = exerciseById((await params).id);
  return exercise ? { title: `Find the bug: ${exercise.title}`, description: exercise.task } : {};
}

export default async function CodeExercisePage({ params }: Props) {
  const exercise = exerciseById((await params).id);
  if (!exercise) notFound();
  return <ExercisePage key={exercise.id} exercise={await shownExercise(exercise)} place={puzzlePlaceOf(exercise.id)} />;
}
