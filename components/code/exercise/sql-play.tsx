// The middle of an SQL exercise: pick the order of two sessions' statements, choose a repair, and see the order again.
import { type ReactNode, useState } from 'react';
import type { ShownSqlExercise } from '#lib/node/course/code/shown-exercise.ts';
import { ExerciseFrame } from './exercise-frame.tsx';
import { SqlMendScreen } from './sql-mend-screen.tsx';
import { SqlRoundScreen } from './sql-round-screen.tsx';
import { type PlayProps, useExercise } from './use-exercise.ts';

const labels = {
  setting: 'Two calls run at once, on two connections to a default PostgreSQL. `sql` sends values as parameters.',
  skip: 'Skip the review',
  next: 'Pick the order',
};

export function SqlPlay(props: PlayProps<ShownSqlExercise>): ReactNode {
  const { exercise } = props;
  const { source } = exercise;
  const live = useExercise(props);
  const { stage, setStage, result } = live;
  const [picked, setPicked] = useState(0);
  const [isReviewRight, setReviewRight] = useState<boolean>();
  const [showsPass, setShowsPass] = useState(false);

  return (
    <ExerciseFrame
      live={live}
      labels={labels}
      onChecked={setReviewRight}
      onSkip={() => setStage({ name: 'result', source })}
      showsPass={showsPass}
    >
      {stage.name === 'mend' && (
        <SqlMendScreen
          exercise={exercise}
          program={picked}
          lines={exercise.repairLines[picked - 1] ?? exercise.lines}
          onPick={setPicked}
          onTry={() => setStage({ name: 'result', source, program: picked, turns: stage.turns })}
        />
      )}
      {stage.name === 'result' && (
        <SqlRoundScreen
          key={`${stage.program} ${stage.turns}`}
          live={live}
          exercise={exercise}
          tried={stage.program}
          turns={stage.turns}
          isReviewRight={isReviewRight ?? (result.review === 'right' || result.isPassed)}
          onShowsPass={setShowsPass}
        />
      )}
    </ExerciseFrame>
  );
}
