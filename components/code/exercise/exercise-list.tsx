'use client';
// The exercises with the learner's results, and a button to the first one that is not passed.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { useExerciseResults } from '#lib/browser/code/results.ts';
import type { Exercise } from '#lib/code/exercise.ts';
import type { ExerciseResult } from '#lib/practice/code/result.ts';

/** It never says whether there is something to mend. */
function markOf(result: ExerciseResult | undefined): string {
  if (!result) return '';
  if (!result.isPassed) return 'Started';
  return result.review === 'missed' ? 'Passed after a miss' : 'Passed';
}

export function ExerciseList({ exercises }: { exercises: readonly Pick<Exercise, 'id' | 'title'>[] }): ReactNode {
  const results = useExerciseResults();
  const rows = exercises.map((one) => ({ ...one, result: results.find(({ exercise }) => exercise === one.id) }));
  const passed = rows.filter(({ result }) => result?.isPassed).length;
  const next = rows.find(({ result }) => !result?.isPassed);
  return (
    <>
      <p className="-mt-2 mb-6 flex items-center justify-between gap-4">
        <Anchor href={`/practice/code/${next?.id ?? 'own'}`} className={buttonClass('primary')}>
          {!next ? 'Check your own lock' : rows.some(({ result }) => result) ? 'Continue' : 'Start'}
        </Anchor>
        <span className="text-sm text-muted tabular-nums">
          {passed} of {rows.length} passed
        </span>
      </p>
      <ol className="border-t border-ink">
        {rows.map(({ id, title, result }, at) => (
          <li key={id} className="border-b border-line">
            <Anchor
              href={`/practice/code/${id}`}
              className="group flex items-baseline gap-x-2 py-3 text-ink no-underline"
            >
              <span className="w-7 shrink-0 text-muted tabular-nums">{at + 1}</span>
              <span className="grow font-serif text-lg font-[580] group-hover:underline sm:text-xl">{title}</span>
              <span className={`text-sm whitespace-nowrap ${result?.isPassed ? 'text-held' : 'text-muted'}`}>
                {markOf(result)}
              </span>
            </Anchor>
          </li>
        ))}
      </ol>
    </>
  );
}
