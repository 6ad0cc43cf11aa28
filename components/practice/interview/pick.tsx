// “Which is yours?” for one point, and what follows the pick. The point's label waits, since it can name the right way.
import type { ReactNode } from 'react';
import { Options } from '#components/question/options.tsx';
import { type Piece, Strip } from '#components/question/round-head.tsx';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import type { PointFinding } from '#lib/practice/interview/findings.ts';
import { isRehearsal } from '#lib/practice/interview/interview.ts';
import { answerIdOf } from '#lib/practice/interview/own-words.ts';
import { mayLackLock, noWay, type PickResult, picksOn, waysToPick } from '#lib/practice/interview/picks.ts';
import type { Point } from '#lib/practice/rubric.ts';
import { PickedWay } from '../picked-way.tsx';
import { PointFeedback, type PointProps } from './findings.tsx';
import { CurrentStep } from './step.tsx';
import type { LiveInterview } from './use-interview.ts';

/** `pieces` is absent when the learner changes a pick, which they can cancel. */
type Props = {
  live: LiveInterview;
  point: Point;
  pieces?: readonly Piece[];
  onPicked: () => void;
  onCancel?: () => void;
};

export function WhichIsYours({ live, point, pieces, onPicked, onCancel }: Props): ReactNode {
  const { rubric, interview, attemptId, press } = live;

  function pick(way: string): void {
    press({ kind: 'choose', point: point.id, way, answerId: answerIdOf(interview) });
    onPicked();
  }

  return (
    <CurrentStep
      title={
        <span className="flex items-center gap-3">
          Which is yours?{' '}
          {pieces && (
            <>
              <span className="ml-auto w-1/4">
                <Strip pieces={pieces} />
              </span>
              <span className="shrink-0 font-sans text-sm font-normal text-muted">{`${pieces.indexOf('now') + 1} of ${pieces.length}`}</span>
            </>
          )}
        </span>
      }
    >
      <div className="touch-manipulation" {...pressOnce}>
        <p className="mt-1 font-serif text-lg/snug">
          <InlineCode text={`${point.lead} …`} />
        </p>
        <Options
          options={waysToPick(rubric, interview, point, attemptId).map(({ id, says }) => ({ id, text: says }))}
          onPick={pick}
        />
        <p className="mt-1.5 flex flex-wrap gap-1.5 *:grow *:rounded-lg *:px-2! sm:mt-2 sm:gap-2">
          <Button size="small" onClick={() => pick(noWay.missing)}>
            I left this out
          </Button>
          <Button size="small" onClick={() => pick(noWay.other)}>
            Another way
          </Button>
          {mayLackLock(interview.answer, point) && (
            <Button size="small" onClick={() => pick(noWay['no-lock'])}>
              I use no lock
            </Button>
          )}
          {onCancel && (
            <Button size="small" variant="plain" onClick={onCancel}>
              Cancel
            </Button>
          )}
        </p>
      </div>
    </CurrentStep>
  );
}

export function pieceOf({ pick, state }: PointFinding): Piece {
  if (!pick) return 'open';
  if (state === 'flawed' || state === 'missing') return 'wrong';
  return state === 'right' ? 'right' : 'done';
}

const titles: Readonly<Record<PickResult, string>> = {
  right: 'That way works',
  flawed: 'That way has a flaw',
  missing: 'Say this next time',
  other: 'The site cannot judge your way',
  'no-lock': 'This applies only with a lock',
};

export function AfterPick({ onNext, ...props }: PointProps & { onNext: () => void }): ReactNode {
  const { point, faults, flaw, pick, state } = props.finding;
  const result = picksOn(props.live.interview, point).at(-1)?.result ?? 'other';
  const isContradicted = result !== 'flawed' && [...faults, flaw].some((one) => one && !one.isDismissed);
  // The sentence would repeat the pick, and the learner has read it before.
  const isBrief = state === 'right' && isRehearsal(props.live.interview);
  return (
    <CurrentStep title={isContradicted ? 'Your words have a flaw to check' : titles[result]} onNext={onNext}>
      {state === 'right' && result === 'right' && !isContradicted && pick?.way && <PickedWay says={pick.way.says} />}
      <PointFeedback {...props} isBrief={isBrief} />
    </CurrentStep>
  );
}
