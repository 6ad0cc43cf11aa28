// The learner predicts what breaks. Only then are the pick and the prediction judged, so neither gives the other away.
import { type ReactNode, useEffect, useRef } from 'react';
import { judgedStateOf } from '#components/question/option.tsx';
import { Options, type ShownOption } from '#components/question/options.tsx';
import { ComesBack } from '#components/sync/comes-back.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Actions, Heading, MainButton } from '#components/ui/screen.tsx';
import { Verdict, verdictTint } from '#components/ui/verdict.tsx';
import type { CodeReview, Exercise } from '#lib/code/exercise.ts';
import { isInSpan, type LineSpan, spanNameOf, statementAt } from '#lib/code/statements.ts';
import { isRightReview } from '#lib/practice/code/result.ts';
import { shownOrder } from '#lib/quiz/quiz.ts';
import { Excerpt, type LineMark, Listing, listingClass } from '../listing/listing.tsx';
import type { Lines } from '../listing/tokens.ts';
import { isContradictory, reviewVerdictOf } from './review-verdict.ts';

type Props = {
  readonly exercise: Pick<Exercise, 'id' | 'lesson' | 'source'> & { readonly lines: Lines };
  readonly review: CodeReview;
  readonly line: number | null;
  /** The option that was checked. */
  readonly checked: number | undefined;
  readonly nextLabel: string;
  readonly onBack: () => void;
  readonly onCheck: (option: number) => void;
  readonly onNext: () => void;
};

export function PredictScreen(props: Props): ReactNode {
  const { exercise, review, line, checked, nextLabel, onBack, onCheck, onNext } = props;

  const isChecked = checked !== undefined;
  // The right half of an answer that contradicts itself earns no tick.
  const isLucky = isChecked && isContradictory(review, { line, option: checked }) && review.options[checked]?.isRight;
  const options = shownOrder({ id: exercise.id, kind: 'single', options: review.options }).map((at): ShownOption => {
    const { text, isRight } = review.options[at]!;
    if (isLucky && isRight)
      return { id: `${at}`, text, state: 'missed', verdict: 'This does not fit your first answer.' };
    return { id: `${at}`, text, state: isChecked ? judgedStateOf(isRight, at === checked) : undefined };
  });
  const picked = line === null ? null : statementAt(exercise.source, line);
  const bug = review.lines[0] === undefined ? null : statementAt(exercise.source, review.lines[0]);

  function markOf(number: number): LineMark | null {
    const isBug = isChecked && bug !== null && isInSpan(bug, number);
    if (!picked || !isInSpan(picked, number)) return isBug ? { words: 'the bug', className: bugClass } : null;
    if (!isChecked) return { words: 'your pick', className: 'bg-accent-soft' };
    const isRight = isRightReview(review, { line, option: checked });
    const tint = isRight || !review.lines.includes(number) ? verdictTint(isRight) : 'bg-accent-soft';
    return {
      words: isBug ? 'your pick, the bug' : 'your pick',
      className: `${tint} ${isBug ? bugClass : ''}`,
    };
  }

  return (
    <div className="flex grow flex-col">
      <Heading isLong>What breaks?</Heading>
      <div className="mt-2 grid gap-x-12 gap-y-5 lg:grid-cols-2">
        <div className="min-w-0">
          <p className="mb-2 text-muted">
            {picked ? `You picked ${spanNameOf(picked)}.` : 'You say nothing is wrong.'}
          </p>
          {picked && <Quote lines={exercise.lines} span={picked} />}
          <Options options={options} onPick={(id) => onCheck(Number(id))} />
          {isChecked && <Feedback exercise={exercise} review={review} line={line} option={checked} />}
        </div>
        <div className={`min-w-0 ${listingClass}`}>
          <Listing lines={exercise.lines} markOf={markOf} />
        </div>
      </div>
      <Actions>
        {isChecked ? (
          <MainButton onClick={onNext}>{nextLabel}</MainButton>
        ) : (
          <Button className="min-h-13" onClick={onBack}>
            Back
          </Button>
        )}
      </Actions>
    </div>
  );
}

const bugClass = 'shadow-[inset_4px_0_var(--ink)]';

/** On a narrow screen the listing is below the fold, so a statement that is named is shown too. */
function Quote({ lines, span }: { lines: Lines; span: LineSpan }): ReactNode {
  return (
    <p data-quoted={span[0]} className={`my-2 bg-raised py-1 lg:hidden ${listingClass}`}>
      <Excerpt lines={lines} span={span} />
    </p>
  );
}

type FeedbackProps = Pick<Props, 'exercise' | 'review' | 'line'> & { readonly option: number };

/** It takes the focus, since the options are disabled now, and a screen reader then reads it. */
function Feedback({ exercise: { id, source, lines, lesson }, review, line, option }: FeedbackProps): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    box.current?.focus({ preventScroll: true });
    box.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  const isRight = isRightReview(review, { line, option });
  const [main] = review.lines;
  return (
    <div ref={box} tabIndex={-1} data-feedback="" className="mt-4 outline-none">
      <p>
        <Verdict right={isRight}>{reviewVerdictOf(source, review, { line, option })}</Verdict>
      </p>
      {main !== undefined && <Quote lines={lines} span={statementAt(source, main)} />}
      <p className="mt-2 font-serif text-lg">
        <InlineCode text={review.why} />
      </p>
      <p className="text-sm text-muted">
        {!isRight && <ComesBack ids={[id]} />}{' '}
        <Anchor href={`/lessons/${lesson}`} data-leads-away="" className="inline-flex min-h-11 items-center">
          Read about this
        </Anchor>
      </p>
    </div>
  );
}
