'use client';
// One exercise, a screen at a time: pick the line, predict, see the attack, mend the code, and attack again.
import { type ReactNode, useEffect, useEffectEvent, useMemo } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Heading, Screen } from '#components/ui/screen.tsx';
import { savePass, saveReview, useExerciseResult } from '#lib/browser/code/results.ts';
import type { Exercise } from '#lib/code/exercise.ts';
import type { CheckOutcome } from '#lib/code/question.ts';
import type { ReviewAnswer } from '#lib/practice/code/result.ts';
import { isPass, violationsOf } from '../attack/findings.ts';
import { useCodeAttack } from '../attack/use-code-attack.ts';
import { useCodeMirror } from '../editor/use-codemirror.ts';
import { useSource } from '../editor/use-source.ts';
import { type Lines, plainLines } from '../listing/tokens.ts';
import { MendScreen } from './mend-screen.tsx';
import { PickScreen } from './pick-screen.tsx';
import { PredictScreen } from './predict-screen.tsx';
import { ResultScreen } from './result-screen.tsx';
import { opening, useStage } from './use-stage.ts';

export type ShownExercise = Exercise & { readonly lines: Lines };

type Props = {
  readonly exercise: ShownExercise;
  /** The line above the heading, where no frame has one. */
  readonly eyebrow?: ReactNode;
  /** Uses the learner's draft, and lets them skip a review that they have done. */
  readonly mayResume?: boolean;
  /** The review is over, so the exercise opens with the attack. */
  readonly isAnswered?: boolean;
  readonly onReviewed?: (answer: ReviewAnswer) => void;
  /** The exercise is passed. */
  readonly onDone?: () => void;
  /** The way out of the exercise, shown from the first attack on. */
  readonly onward: (isPassed: boolean) => ReactNode;
};

export function ExercisePlay(props: Props): ReactNode {
  const { exercise, eyebrow, mayResume = false, isAnswered = false, onReviewed, onDone, onward } = props;
  const { id, goals, review, source: given } = exercise;
  const [stage, setStage] = useStage(exercise, isAnswered ? { name: 'result', source: given } : opening, mayResume);
  // Without `mayResume` the exercise follows another screen, so it takes the focus.
  const isOpening = mayResume && stage === opening;
  // Code that is right holds whatever the learner does, so only a right review passes it.
  const isSound = review?.lines.length === 0;
  const source = useSource(id, [given, ...exercise.repairs.map((repair) => repair.source)], mayResume);
  const attack = useCodeAttack(goals);
  const colouredLines = useCodeMirror()?.colouredLines ?? plainLines;
  const result = useExerciseResult(id);
  const attacked = stage.name === 'result' ? stage.source : given;
  const lines = useMemo(
    () => (attacked === given ? exercise.lines : colouredLines(attacked.trimEnd())),
    [attacked, given, exercise.lines, colouredLines],
  );

  const state = attack.stateOf(attacked);

  // Back or a reload can lead to a result whose attack is gone.
  const lacksAttack = stage.name === 'result' && state === null;
  const attackAgain = useEffectEvent(() => attack.start(attacked, notePass));
  useEffect(() => {
    if (lacksAttack) attackAgain();
  }, [lacksAttack]);

  const mend = (): void => setStage({ name: 'mend' });

  function pass(): void {
    savePass(id);
    onDone?.();
  }

  function notePass(outcome: CheckOutcome): void {
    if (!isSound && isPass(outcome, goals)) pass();
  }

  function check(answer: ReviewAnswer): void {
    setStage({ name: 'predict', ...answer });
    const isRight = saveReview(exercise, answer);
    onReviewed?.(answer);
    if (isSound && isRight) pass();
    // The search runs while the learner reads the explanation.
    attack.start(given, notePass);
  }

  function attackOwn(): void {
    attack.start(source.text, (outcome) => {
      notePass(outcome);
      const isBroken = outcome.kind === 'checked' && violationsOf(outcome).length > 0;
      if (isBroken || isPass(outcome, goals)) setStage({ name: 'result', source: source.text });
    });
  }

  function screen(): ReactNode {
    if (stage.name === 'result') {
      const onStart = (): void => attack.start(attacked, notePass);
      return (
        <ResultScreen
          goals={goals}
          lines={lines}
          state={state}
          onStart={onStart}
          onward={onward}
          isMended={!isSound}
          onReview={mayResume && isSound && !result.isPassed ? () => setStage({ name: 'pick', line: null }) : undefined}
          onStop={attack.stop}
          onEdit={mend}
        />
      );
    }
    if (stage.name === 'mend' || !review) {
      const onRun = (): void => setStage({ name: 'result', source: source.text });
      return (
        <MendScreen
          exercise={exercise}
          source={source}
          attack={attack}
          onRun={onRun}
          isOpening={isOpening}
          onAttack={attackOwn}
        />
      );
    }
    const { line } = stage;
    if (stage.name === 'predict') {
      return (
        <PredictScreen
          exercise={exercise}
          review={review}
          line={line}
          checked={stage.option}
          onBack={() => setStage({ name: 'pick', line })}
          onCheck={(option) => check({ line, option })}
          onNext={() => setStage({ name: 'result', source: given })}
        />
      );
    }
    return (
      <div className="gap-x-12 lg:grid lg:grid-cols-[20rem_minmax(0,1fr)]">
        <div>
          <Heading isLong isOpening={isOpening}>
            {exercise.title}
          </Heading>
          <p className="mt-2 max-w-[46rem] text-muted max-sm:text-sm">
            <InlineCode text={exercise.task} />
          </p>
        </div>
        <PickScreen lines={lines} first={line} onPick={(picked) => setStage({ name: 'predict', line: picked })} />
      </div>
    );
  }

  const showsPass = stage.name === 'result' && state?.kind === 'checked' && isPass(state, goals);
  const isReviewing = review !== null && (stage.name === 'pick' || stage.name === 'predict');
  return (
    <>
      <Screen key={stage.name}>
        {eyebrow && <p className="-mt-3 mb-1 text-sm text-muted">{eyebrow}</p>}
        {mayResume && result.review !== null && stage.name === 'pick' && (
          <p className="-mt-6 mb-1 flex h-5 items-center justify-end text-sm pointer-events-none">
            <button
              type="button"
              onClick={mend}
              className="pointer-events-auto min-h-11 text-accent underline underline-offset-4"
            >
              Go to the editor
            </button>
          </p>
        )}
        {screen()}
      </Screen>
      {!isReviewing && !showsPass && onward(false)}
    </>
  );
}
