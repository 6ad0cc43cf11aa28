// The learner changes the code, by typing or by picking a change, and has it attacked.
import type { ReactNode } from 'react';
import { Button } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Heading } from '#components/ui/screen.tsx';
import type { Exercise } from '#lib/code/exercise.ts';
import { violationsOf } from '../attack/findings.ts';
import type { LiveAttack } from '../attack/use-code-attack.ts';
import { ContextHelp } from '../editor/context-help.tsx';
import type { EditorText } from '../editor/use-source.ts';
import { Workbench } from '../editor/workbench.tsx';
import { RepairChoice } from './repair-choice.tsx';

type Props = {
  readonly exercise: Exercise;
  readonly source: EditorText;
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
  const choice = <RepairChoice exercise={exercise} chosen={source.text} own={source.own} onChoose={load} />;
  const demand = (shown: string): ReactNode => (
    <p className={`mt-2 max-w-[46rem] text-muted max-sm:text-sm ${shown}`}>
      <InlineCode text={task} />
    </p>
  );
  const aside = review ? (
    choice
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
      <div className="flex items-baseline justify-between gap-4">
        <Heading isLong isOpening={isOpening}>
          {!review ? title : review.lines.length > 0 ? 'Mend the code' : 'Try a change'}
        </Heading>
        {source.text === source.own && (
          <button
            type="button"
            onClick={() => load(exercise.source)}
            className="-my-3 min-h-11 shrink-0 text-sm text-accent underline underline-offset-4"
          >
            Start over
          </button>
        )}
      </div>
      {/* After a review the task is known, so on a phone it gives way to the code. */}
      {demand(review ? 'max-sm:hidden' : '')}
      {review && <p className="mt-1 -mb-3 font-semibold max-sm:text-sm sm:mt-3">Pick a change, or edit the code.</p>}
      <Workbench
        source={source}
        attack={attack}
        onAttack={onAttack}
        aside={aside}
        original={review ? exercise.source : undefined}
        isAsidePinned={review !== null}
        below={review && demand('sm:hidden')}
      >
        {state?.kind === 'checked' && violationsOf(state).length > 0 && (
          <Button variant="plain" onClick={onRun}>
            See the demo
          </Button>
        )}
      </Workbench>
    </>
  );
}
