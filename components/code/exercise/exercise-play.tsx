'use client';
// One exercise, a screen at a time: pick the line, predict, see the attack, mend the code, and attack again.
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Heading, Screen } from '#components/ui/screen.tsx';
import { savePass, saveReview, useExerciseResult } from '#lib/browser/code/results.ts';
import type { Exercise } from '#lib/code/exercise.ts';
import type { Outcome } from '#lib/code/question.ts';
import type { ReviewAnswer } from '#lib/practice/code/result.ts';
import { isPass, violationsOf } from '../attack/findings.ts';
import { useAttack } from '../attack/use-attack.ts';
import { useCodeMirror } from '../editor/use-codemirror.ts';
import { useSource } from '../editor/use-source.ts';
import { type Lines, plainLines } from '../listing/tokens.ts';
import { MendScreen } from './mend-screen.tsx';
import { PickScreen } from './pick-screen.tsx';
import { PredictScreen } from './predict-screen.tsx';
import { ResultScreen } from './result-screen.tsx';

export type ShownExercise = Exercise & { readonly lines: Lines };

type Props = {
  readonly exercise: ShownExercise;
  readonly eyebrow: ReactNode;
  /** Uses the learner's draft, and lets them skip a review that they have done. */
  readonly mayResume?: boolean;
  readonly onReviewed?: (answer: ReviewAnswer) => void;
  /** An attack has held all goals. */
  readonly onDone?: () => void;
  /** The way out of the exercise, shown from the first attack on. */
  readonly onward: (isPassed: boolean) => ReactNode;
};

type Stage =
  | { readonly name: 'pick' | 'predict'; readonly line: number | null }
  | { readonly name: 'mend' }
  | { readonly name: 'result'; readonly source: string };

const opening: Stage = { name: 'pick', line: null };

/** In the address from the editor on, so that a reload returns to it. */
const mendHash = '#mend';

export function ExercisePlay({ exercise, eyebrow, mayResume = false, onReviewed, onDone, onward }: Props): ReactNode {
  const { id, goals, review, source: given } = exercise;
  const [stage, setStage] = useState(opening);
  const source = useSource(id, [given, ...exercise.repairs.map((repair) => repair.source)], mayResume);
  const attack = useAttack(goals);
  const colouredLines = useCodeMirror()?.colouredLines ?? plainLines;
  const isReviewed = useExerciseResult(id).review !== null;
  const attacked = stage.name === 'result' ? stage.source : given;
  const lines = useMemo(
    () => (attacked === given ? exercise.lines : colouredLines(attacked.trimEnd())),
    [attacked, given, exercise.lines, colouredLines],
  );

  useEffect(() => {
    if (mayResume && location.hash === mendHash) setStage({ name: 'mend' });
  }, [mayResume]);

  function mend(): void {
    if (mayResume && review) history.replaceState(null, '', mendHash);
    setStage({ name: 'mend' });
  }

  function notePass(outcome: Outcome): void {
    if (!isPass(outcome, goals)) return;
    savePass(id);
    onDone?.();
  }

  function check(answer: ReviewAnswer): void {
    saveReview(exercise, answer);
    onReviewed?.(answer);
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
      const state = attack.stateOf(attacked);
      return (
        <ResultScreen
          {...{ goals, lines, state, onStart, onward }}
          isGiven={attacked === given}
          onStop={attack.stop}
          onEdit={mend}
        />
      );
    }
    if (stage.name === 'mend' || !review) {
      const onRun = (): void => setStage({ name: 'result', source: source.text });
      return <MendScreen {...{ exercise, source, attack, onRun }} isOpening={stage === opening} onAttack={attackOwn} />;
    }
    const { line } = stage;
    if (stage.name === 'predict') {
      return (
        <PredictScreen
          {...{ exercise, review, line }}
          onBack={() => setStage({ name: 'pick', line })}
          onCheck={(option) => check({ line, option })}
          onNext={() => setStage({ name: 'result', source: given })}
        />
      );
    }
    return (
      <>
        <Heading isLong isOpening={stage === opening}>
          {exercise.title}
        </Heading>
        <p className="mt-2 max-w-[46rem] text-muted max-sm:text-sm">
          <InlineCode text={exercise.task} />
        </p>
        <PickScreen lines={lines} first={line} onPick={(picked) => setStage({ name: 'predict', line: picked })} />
      </>
    );
  }

  const state = attack.stateOf(attacked);
  const showsPass = stage.name === 'result' && state?.kind === 'checked' && isPass(state, goals);
  const isReviewing = review !== null && (stage.name === 'pick' || stage.name === 'predict');
  return (
    <>
      <Screen key={stage.name}>
        <p className="-mt-3 mb-1 flex max-w-[46rem] justify-between gap-4 text-sm text-muted">
          <span>{eyebrow}</span>
          {mayResume && isReviewed && stage.name === 'pick' && (
            <button type="button" onClick={mend} className="-my-3 min-h-11 text-accent underline underline-offset-4">
              Go to the editor
            </button>
          )}
        </p>
        {screen()}
      </Screen>
      {!isReviewing && !showsPass && onward(false)}
    </>
  );
}
