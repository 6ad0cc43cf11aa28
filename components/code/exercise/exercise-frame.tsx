// The screens that all exercises share: pick the statement, and predict. Each kind brings the screens after these.
import type { ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Heading, Screen } from '#components/ui/screen.tsx';
import { PickScreen } from './pick-screen.tsx';
import { PredictScreen } from './predict-screen.tsx';
import type { LiveExercise } from './use-exercise.ts';

type Props = {
  readonly live: LiveExercise;
  readonly labels: {
    /** Follows the task: what the learner must know to judge the code. */
    readonly setting?: string;
    /** Skips a review that was done before. */
    readonly skip: string;
    /** Leads on from the prediction. */
    readonly next: string;
  };
  readonly onChecked: (isRight: boolean) => void;
  readonly onSkip: () => void;
  /** The screen has the way on in its own bar. */
  readonly showsPass: boolean;
  /** The screen of any stage after the review. */
  readonly children: ReactNode;
};

export function ExerciseFrame({ live, labels, onChecked, onSkip, showsPass, children }: Props): ReactNode {
  const { exercise, stage, setStage } = live;
  const { review } = exercise;

  function reviewScreen(): ReactNode {
    if (!review || stage.name === 'mend' || stage.name === 'result') return null;
    const { line } = stage;
    if (stage.name === 'predict') {
      return (
        <PredictScreen
          exercise={exercise}
          review={review}
          line={line}
          checked={stage.option}
          nextLabel={labels.next}
          onBack={() => setStage({ name: 'pick', line })}
          onCheck={(option) => onChecked(live.check({ line, option }))}
          onNext={() => setStage({ name: 'result', source: exercise.source })}
        />
      );
    }
    return (
      <div className="gap-x-12 lg:grid lg:grid-cols-[20rem_minmax(0,1fr)]">
        <div>
          <Heading isLong isOpening={live.isOpening}>
            {exercise.title}
          </Heading>
          <p className="mt-1 max-w-[46rem] text-muted max-sm:text-sm/[1.125rem] sm:mt-2">
            <InlineCode text={[exercise.task, labels.setting].join(' ').trim()} />
          </p>
        </div>
        <PickScreen
          source={exercise.source}
          lines={exercise.lines}
          first={line}
          onPick={(picked) => setStage({ name: 'predict', line: picked })}
        />
      </div>
    );
  }

  const reviewing = reviewScreen();
  return (
    <>
      <Screen key={stage.name}>
        {live.result.review !== null && stage.name === 'pick' && (
          <p className="-mt-6 mb-1 flex h-5 items-center justify-end text-sm pointer-events-none">
            <button
              type="button"
              onClick={onSkip}
              className="pointer-events-auto min-h-11 text-accent underline underline-offset-4"
            >
              {labels.skip}
            </button>
          </p>
        )}
        {reviewing ?? children}
      </Screen>
      {!reviewing && !showsPass && live.onward(false)}
    </>
  );
}
