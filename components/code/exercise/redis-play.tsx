// The middle of an exercise on a Redis lock: see the attack, mend the code, and attack again.
import { type ReactNode, useEffect, useEffectEvent, useMemo } from 'react';
import { Button } from '#components/ui/button.tsx';
import { Heading } from '#components/ui/screen.tsx';
import { savePass } from '#lib/browser/code/results.ts';
import type { Exercise } from '#lib/code/exercise.ts';
import type { CheckOutcome } from '#lib/code/question.ts';
import { AttackBar } from '../attack/attack-bar.tsx';
import { Bounds, GuaranteeList } from '../attack/bounds.tsx';
import { isPass, violationsOf } from '../attack/findings.ts';
import { useCodeAttack } from '../attack/use-code-attack.ts';
import { useCodeMirror } from '../editor/use-codemirror.ts';
import { useSource } from '../editor/use-source.ts';
import { plainLines } from '../listing/tokens.ts';
import { RunScreen } from '../run/run-screen.tsx';
import { ExerciseFrame } from './exercise-frame.tsx';
import { MendScreen } from './mend-screen.tsx';
import { ResultScreen } from './result-screen.tsx';
import { type PlayProps, useExercise } from './use-exercise.ts';

const labels = { skip: 'Go to the editor', next: 'See the test' };

export function RedisPlay(props: PlayProps<Exercise>): ReactNode {
  const { exercise } = props;
  const { id, goals, source: given } = exercise;
  const live = useExercise(props);
  const { stage, setStage, mend } = live;
  const source = useSource(id, [given, ...exercise.repairs.map((repair) => repair.source)]);
  const attack = useCodeAttack(goals);
  const colouredLines = useCodeMirror()?.colouredLines ?? plainLines;
  const attacked = stage.name === 'result' ? stage.source : given;
  const lines = useMemo(
    () => (attacked === given ? exercise.lines : colouredLines(attacked.trimEnd())),
    [attacked, given, exercise.lines, colouredLines],
  );

  const state = attack.stateOf(attacked);
  const start = (): void => attack.start(attacked, notePass);

  // Back or a reload can lead to a result whose attack is gone.
  const lacksAttack = stage.name === 'result' && state === null;
  const attackAgain = useEffectEvent(start);
  useEffect(() => {
    if (lacksAttack) attackAgain();
  }, [lacksAttack]);

  function notePass(outcome: CheckOutcome): void {
    if (!live.isSound && isPass(outcome, goals)) savePass(id);
  }

  function noteReview(isRight: boolean): void {
    // Code that is right holds whatever the learner does, so only a right review passes it.
    if (live.isSound && isRight) savePass(id);
    // The search runs while the learner reads the explanation.
    start();
  }

  const showRun = (): void => setStage({ name: 'result', source: source.text });

  function attackOwn(): void {
    attack.start(source.text, (outcome) => {
      notePass(outcome);
      const isBroken = outcome.kind === 'checked' && violationsOf(outcome).length > 0;
      if (isBroken || isPass(outcome, goals)) showRun();
    });
  }

  const showsPass = stage.name === 'result' && state?.kind === 'checked' && isPass(state, goals);

  function screen(): ReactNode {
    if (stage.name !== 'result') {
      return (
        <MendScreen
          exercise={exercise}
          source={source}
          attack={attack}
          onRun={showRun}
          isOpening={live.isOpening}
          onAttack={attackOwn}
        />
      );
    }
    if (showsPass) {
      return (
        <ResultScreen live={live}>
          <div className="mt-3 border-t border-ink">
            <GuaranteeList goals={state.findings} />
          </div>
          <h2 className="mt-4 -mb-2 text-sm font-semibold">Within these bounds</h2>
          <Bounds outcome={state} />
        </ResultScreen>
      );
    }
    const [violation] = state?.kind === 'checked' ? violationsOf(state) : [];
    if (violation) return <RunScreen violation={violation} lines={lines} leave={{ label: 'Mend it', onClick: mend }} />;
    return (
      <>
        <Heading isLong>The test</Heading>
        <AttackBar state={state} onStart={start} onStop={attack.stop}>
          <Button variant="plain" onClick={mend}>
            Edit the code
          </Button>
        </AttackBar>
      </>
    );
  }

  return (
    <ExerciseFrame live={live} labels={labels} onChecked={noteReview} onSkip={mend} showsPass={showsPass}>
      {screen()}
    </ExerciseFrame>
  );
}
