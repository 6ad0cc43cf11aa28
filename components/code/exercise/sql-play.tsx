// The middle of an SQL exercise: pick the order of two sessions' statements, choose a repair, and try all orders.
import { type ReactNode, useState } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { countOrders } from '#lib/code/sql/orders.ts';
import type { ShownSqlExercise } from '#lib/node/course/code/shown-exercise.ts';
import { OrderScreen } from '../orders/order-screen.tsx';
import { ExerciseFrame } from './exercise-frame.tsx';
import { ResultScreen } from './result-screen.tsx';
import { SqlMendScreen } from './sql-mend-screen.tsx';
import { type PlayProps, useExercise } from './use-exercise.ts';

const labels = {
  setting: 'Two calls run at once, on two connections to a default PostgreSQL. `sql` sends values as parameters.',
  skip: 'Go to the changes',
  next: 'Pick the order',
};

export function SqlPlay(props: PlayProps<ShownSqlExercise>): ReactNode {
  const { exercise } = props;
  const { record, repairs, task, source } = exercise;
  const live = useExercise(props);
  const { stage, setStage } = live;
  const [picked, setPicked] = useState(0);
  const judged = stage.name === 'result' ? stage.program : undefined;
  const program = stage.name === 'result' ? (judged ?? 0) : picked;
  const lines = exercise.repairLines[program - 1] ?? exercise.lines;
  const { why } = repairs[program - 1] ?? exercise.review;
  const { all, breaking } = countOrders(record, program);
  const showsPass = judged !== undefined && breaking === 0;

  function tryAll(): void {
    if (breaking === 0) live.noteHeld();
    setStage({ name: 'result', source, program });
  }

  function screen(): ReactNode {
    if (stage.name !== 'result')
      return <SqlMendScreen exercise={exercise} program={program} lines={lines} onPick={setPicked} onTry={tryAll} />;
    if (showsPass) {
      return (
        <ResultScreen live={live} isEarned={live.result.isPassed}>
          <p className="mt-3 border-t border-b border-t-ink border-b-line py-2">
            <span className="block font-medium">All {all} orders hold on PostgreSQL</span>
            <span className="text-sm text-muted">
              <InlineCode text={task} />
            </span>
          </p>
          <p className="mt-3 font-serif text-lg">
            <InlineCode text={why} />
          </p>
          <p className="mt-3 text-sm text-muted">
            Every order of the two sessions’ statements was recorded on a real PostgreSQL, with default settings.
          </p>
        </ResultScreen>
      );
    }
    const isBroken = judged !== undefined;
    const ask = breaking > 0 ? 'Pick an order that breaks it' : 'Pick the order';
    return (
      <OrderScreen
        key={judged}
        exercise={exercise}
        program={program}
        lines={lines}
        title={isBroken ? `${breaking} of ${all} orders ${breaking === 1 ? 'breaks' : 'break'} it` : ask}
        text={isBroken ? why : task}
        opensBroken={isBroken}
        leave={breaking > 0 ? { label: 'Mend it', onClick: live.mend } : { label: 'Try all orders', onClick: tryAll }}
      />
    );
  }

  return (
    <ExerciseFrame live={live} labels={labels} showsPass={showsPass}>
      {screen()}
    </ExerciseFrame>
  );
}
