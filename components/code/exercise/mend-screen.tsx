// The learner changes the code, by typing or by picking a change, and has it attacked.
import type { ReactNode } from 'react';
import { Button } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Heading } from '#components/ui/screen.tsx';
import type { Exercise } from '#lib/code/exercise.ts';
import { violationsOf } from '../attack/findings.ts';
import type { LiveAttack } from '../attack/use-attack.ts';
import { ContextHelp } from '../editor/context-help.tsx';
import type { Source } from '../editor/use-source.ts';
import { Workbench } from '../editor/workbench.tsx';
import { RepairChoice } from './repair-choice.tsx';

type Props = {
  readonly exercise: Exercise;
  readonly source: Source;
  readonly attack: LiveAttack;
  readonly isOpening: boolean;
  readonly onAttack: () => void;
  readonly onRun: () => void;
};

export function MendScreen({ exercise, source, attack, isOpening, onAttack, onRun }: Props): ReactNode {
  const { review, title, task } = exercise;
  const state = attack.stateOf(source.text);
  function load(text: string): void {
    attack.stop();
    source.load(text);
  }
  const choice = <RepairChoice exercise={exercise} source={source} onLoad={load} />;
  const aside = review ? (
    <>
      <p className="font-semibold">Pick a change, or edit the code.</p>
      {choice}
    </>
  ) : (
    <>
      <ContextHelp />
      <Fold
        heading={<span className="font-medium">Pick a lock instead of typing</span>}
        note=""
        style={{ marginTop: 0 }}
      >
        {choice}
      </Fold>
    </>
  );
  return (
    <>
      <Heading isLong isOpening={isOpening}>
        {!review ? title : review.lines.length > 0 ? 'Mend the code' : 'Try a change'}
      </Heading>
      <p className="mt-2 max-w-[46rem] text-muted max-sm:text-sm">
        <InlineCode text={task} />
      </p>
      <Workbench {...{ source, attack, onAttack, aside }} original={review ? exercise.source : undefined}>
        {state?.kind === 'checked' && violationsOf(state).length > 0 && (
          <Button variant="plain" onClick={onRun}>
            See the run
          </Button>
        )}
      </Workbench>
    </>
  );
}
