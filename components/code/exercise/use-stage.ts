// The screen that an exercise is on. The address names it, so that Back and a reload find it again.
import { useEffect, useEffectEvent, useState } from 'react';
import { listen } from '#lib/listen.ts';
import { type AnyExercise, exerciseKindOf } from '#lib/practice/code/kinds.ts';

export type ExerciseStage =
  | { readonly name: 'pick'; readonly line: number | null }
  /** It has an `option` once the prediction is checked. */
  | { readonly name: 'predict'; readonly line: number | null; readonly option?: number }
  /** `turns` is the learner's run through the given SQL, from `turnsTextOf`. */
  | { readonly name: 'mend'; readonly turns?: string }
  /** `program` is the SQL on which that run is replayed: 0 as given, and 1 for the first repair. */
  | { readonly name: 'result'; readonly source: string; readonly program?: number; readonly turns?: string };

export const opening: ExerciseStage = { name: 'pick', line: null };

function hashOf(stage: ExerciseStage, given: string): string {
  if (stage.name === 'pick') return '';
  const turns = 'turns' in stage && stage.turns ? `-${stage.turns}` : '';
  if (stage.name === 'mend') return `#mend${turns}`;
  if (stage.name === 'result' && stage.program !== undefined) return `#orders-${stage.program}${turns}`;
  if (stage.name === 'result') return stage.source === given ? '#run' : '#attack';
  return `#predict-${stage.line ?? 0}${stage.option === undefined ? '' : `-${stage.option}`}`;
}

/** The address does not hold the learner's code, so an attack on it opens the editor. */
export function stageAt(fullHash: string, exercise: AnyExercise): ExerciseStage {
  const { source, review, repairs } = exercise;
  if (!review) return opening;
  const [hash = '', turns] = fullHash.split(/-(?=[AB])/);
  if (hash === '#mend' || hash === '#attack') return { name: 'mend', turns };
  if (hash === '#run') return { name: 'result', source };
  const program = Number(hash.match(/^#orders-(\d)$/)?.[1]);
  if (exerciseKindOf(exercise) === 'sql' && program <= repairs.length)
    return { name: 'result', source, program, turns };
  const [, number, option] = hash.match(/^#predict-(\d+)(?:-(\d))?$/) ?? [];
  if (!number || Number(number) > source.trimEnd().split('\n').length) return opening;
  const isChecked = option !== undefined && Number(option) < review.options.length;
  return { name: 'predict', line: Number(number) || null, ...(isChecked && { option: Number(option) }) };
}

export function useStage(exercise: AnyExercise): readonly [ExerciseStage, (next: ExerciseStage) => void] {
  const [stage, setStage] = useState(opening);
  const [visited] = useState(() => new Map<string, ExerciseStage>());
  const follow = useEffectEvent(() => setStage(visited.get(location.hash) ?? stageAt(location.hash, exercise)));
  useEffect(() => {
    const path = location.pathname;
    const moved = (): unknown => location.pathname === path && follow();
    if (location.hash) follow();
    return listen(window, 'popstate', moved);
  }, []);

  function go(next: ExerciseStage): void {
    setStage(next);
    const hash = hashOf(next, exercise.source);
    // Going back shows the line that was picked.
    if (stage.name === 'pick') visited.set(location.hash, { ...stage, ...('line' in next && { line: next.line }) });
    visited.set(hash, next);
    // Back never returns to a prediction that is still open.
    const isReplaced = stage.name === 'predict' && stage.option === undefined;
    history[isReplaced ? 'replaceState' : 'pushState'](null, '', location.pathname + location.search + hash);
  }
  return [stage, go];
}
