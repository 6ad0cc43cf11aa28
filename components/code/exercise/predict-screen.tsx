// The learner predicts what breaks. Only then are the line and the prediction judged, so neither gives the other away.
import { type FormEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { ChoiceAnswer } from '#components/quiz/choice-answer.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Heading, headingId, mainButtonClass } from '#components/ui/screen.tsx';
import { Verdict, verdictTint } from '#components/ui/verdict.tsx';
import type { Exercise } from '#lib/code/exercise.ts';
import { isRightLine, isRightReview } from '#lib/practice/code/result.ts';
import { BottomBar } from '../listing/bottom-bar.tsx';
import { type LineMark, Listing, listingClass } from '../listing/listing.tsx';
import type { Lines } from '../listing/tokens.ts';
import { lineVerdictOf } from './line-verdict.ts';

type Review = NonNullable<Exercise['review']>;

type Props = {
  readonly exercise: Exercise & { readonly lines: Lines };
  readonly review: Review;
  readonly line: number | null;
  readonly onBack: () => void;
  readonly onCheck: (option: number) => void;
  readonly onNext: () => void;
};

export function PredictScreen({ exercise, review, line, onBack, onCheck, onNext }: Props): ReactNode {
  const [option, setOption] = useState<number>();
  const [isChecked, setChecked] = useState(false);
  const options = review.options.map(({ text, isRight }) => ({ text, correct: isRight, why: '' }));

  function submit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault();
    if (isChecked) onNext();
    else if (option === undefined) event.currentTarget.querySelector('input')?.focus();
    else {
      setChecked(true);
      onCheck(option);
    }
  }

  function markOf(number: number): LineMark | null {
    const isBug = isChecked && review.lines.includes(number);
    if (number !== line) return isBug ? { words: 'the bug', className: bugClass } : null;
    if (!isChecked) return { words: 'your pick', className: 'bg-accent-soft' };
    return {
      words: isBug ? 'your pick, the bug' : 'your pick',
      className: `${verdictTint(isBug)} ${isBug ? bugClass : ''}`,
    };
  }

  return (
    <form onSubmit={submit} className="flex grow flex-col">
      <Heading isLong>What breaks?</Heading>
      <div className="mt-2 grid gap-x-12 gap-y-5 lg:grid-cols-2">
        <div className="min-w-0">
          <p className="mb-2 text-muted">{line === null ? 'You say nothing is wrong.' : `You picked line ${line}.`}</p>
          <ChoiceAnswer
            quiz={{ id: exercise.id, kind: 'single', options }}
            given={option === undefined ? null : [option]}
            answered={isChecked}
            choose={(given) => setOption(Array.isArray(given) ? given[0] : undefined)}
            titleId={headingId}
          />
          {isChecked && option !== undefined && <Feedback {...{ review, line, option }} lesson={exercise.lesson} />}
        </div>
        <div className={`min-w-0 ${listingClass}`}>
          <Listing lines={exercise.lines} markOf={markOf} />
        </div>
      </div>
      <BottomBar>
        <Button
          type="submit"
          variant={option === undefined ? 'quiet' : 'primary'}
          data-enter=""
          // The second half of a double click must not skip the explanation.
          onClick={(event) => isChecked && event.detail > 1 && event.preventDefault()}
          className={`${mainButtonClass} min-w-40`}
        >
          {isChecked ? 'See the attack' : option === undefined ? 'Pick an answer' : 'Check'}
        </Button>
        {!isChecked && (
          <Button variant="plain" onClick={onBack}>
            Back
          </Button>
        )}
      </BottomBar>
    </form>
  );
}

const bugClass = 'shadow-[inset_4px_0_var(--ink)]';

type FeedbackProps = { review: Review; line: number | null; option: number; lesson: string };

/** It takes the focus, since the options are disabled now, and a screen reader then reads it. */
function Feedback({ review, line, option, lesson }: FeedbackProps): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    box.current?.focus({ preventScroll: true });
    box.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  const isPredicted = review.options[option]?.isRight === true;
  return (
    <div ref={box} tabIndex={-1} data-feedback="" className="mt-4 outline-none">
      <p className="sr-only">{isPredicted ? 'Right prediction.' : 'Wrong prediction.'}</p>
      <p>
        <Verdict right={isRightLine(review, line)}>{lineVerdictOf(review.lines, line)}</Verdict>
      </p>
      <p className="mt-2 font-serif text-lg">
        <InlineCode text={review.why} />
      </p>
      <p className="text-sm text-muted">
        {!isRightReview(review, { line, option }) && 'This miss is a card in your review. '}
        <Anchor href={`/lessons/${lesson}`} data-leads-away="" className="inline-flex min-h-11 items-center">
          Read the lesson
        </Anchor>
      </p>
    </div>
  );
}
