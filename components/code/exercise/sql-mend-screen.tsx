// The learner picks a change to an SQL exercise, reads it, and runs it.
import { type ReactNode, useEffect, useRef } from 'react';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Actions, Heading, mainButtonClass } from '#components/ui/screen.tsx';
import { type SqlExercise, sourcesOf } from '#lib/code/sql/exercise.ts';
import { changedLines, changedSpan } from '../listing/changes.ts';
import { Listing, listingClass } from '../listing/listing.tsx';
import { ScrollBox, scrollToLines } from '../listing/scroll-box.tsx';
import type { Lines } from '../listing/tokens.ts';
import { RepairChoice } from './repair-choice.tsx';

type Props = {
  readonly exercise: SqlExercise;
  /** 0 for the given code, and 1 for the first repair. */
  readonly program: number;
  readonly lines: Lines;
  readonly onPick: (program: number) => void;
  readonly onTry: () => void;
};

const changedMark = { words: 'changed', className: 'bg-raised shadow-[inset_2px_0_var(--muted)]' };

export function SqlMendScreen({ exercise, program, lines, onPick, onTry }: Props): ReactNode {
  const { source: given, review, task } = exercise;
  const sources = sourcesOf(exercise);
  const source = sources[program] ?? given;
  const changed = changedLines(source, given);
  const box = useRef<HTMLElement>(null);
  useEffect(() => {
    if (box.current && source !== given) scrollToLines(box.current, changedSpan(source, given));
  }, [source, given]);
  return (
    // Enter on a radio button submits.
    <form
      onSubmit={(event) => {
        event.preventDefault();
        onTry();
      }}
      className="flex grow flex-col"
    >
      <Heading isLong>{review.lines.length > 0 ? 'Mend the code' : 'Try a change'}</Heading>
      <p className="mt-2 max-w-[46rem] text-muted max-sm:hidden">
        <InlineCode text={task} />
      </p>
      <p className="mt-1 mb-1.5 font-semibold max-sm:text-sm sm:mt-3">Pick a change.</p>
      <div className="flex grow flex-col gap-x-12 gap-y-2 lg:grid lg:grid-cols-[20rem_minmax(0,1fr)] lg:items-start">
        <RepairChoice exercise={exercise} chosen={source} onChoose={(text) => onPick(sources.indexOf(text))} />
        <ScrollBox
          ref={box}
          aria-label="Code"
          className={`${listingClass} grow border-y border-line py-1 max-sm:h-0 max-sm:min-h-44`}
        >
          <Listing lines={lines} markOf={(line) => (changed.includes(line) ? changedMark : null)} />
        </ScrollBox>
      </div>
      <Actions>
        <Button type="submit" variant="primary" data-enter="" className={mainButtonClass}>
          Run it
        </Button>
      </Actions>
    </form>
  );
}
