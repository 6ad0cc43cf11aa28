// The screens that all exercises share: pick the statement, and predict. Each kind brings the screens after these.
import type { ReactNode } from 'react';
import { storyClass } from '#components/puzzles/puzzle-frame.tsx';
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
      <div className="max-w-[46rem]">
        <p className={`mb-1.5 ${storyClass}`}>
          <InlineCode text={[exercise.task, labels.setting].join(' ').trim()} />
        </p>
        <Heading isLong isOpening={live.isOpening}>
          Which statement is wrong, if any?
        </Heading>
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
        {reviewing ?? children}
        {live.result.review !== null && stage.name === 'pick' && (
          <p className="question-links">
            <button type="button" onClick={onSkip}>
              {labels.skip}
            </button>
          </p>
        )}
      </Screen>
      {!reviewing && !showsPass && live.onward(false)}
    </>
  );
}
