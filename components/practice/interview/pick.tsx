// The ways under a point's question, and what follows a pick that is not right. The point's label waits, since it can
// name the right way.
import { type ReactNode, useState } from 'react';
import { Options } from '#components/question/options.tsx';
import type { Piece } from '#components/question/round-head.tsx';
import { Button } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import type { FollowUp } from '#lib/practice/interview/chain.ts';
import { isMissed } from '#lib/practice/interview/findings.ts';
import { type Interview, repliesTo } from '#lib/practice/interview/interview.ts';
import { answerIdOf } from '#lib/practice/interview/own-words.ts';
import { mayLackLock, noWay, picksOn, waysToPick } from '#lib/practice/interview/picks.ts';
import type { Point } from '#lib/practice/rubric.ts';
import { PickedWay } from '../picked-way.tsx';
import { CurrentStep } from '../step.tsx';
import { Say } from '../verdict/parts.tsx';
import { Replied, Strong } from './follow-up.tsx';
import type { LiveInterview } from './use-interview.ts';

const replyTo = (interview: Interview, { id }: Point): string | undefined =>
  repliesTo(interview, id).findLast(({ turn }) => turn)?.turn?.text;

/** `onCancel` is for a learner who changes a pick. */
type Props = { live: LiveInterview; point: Point; onPicked: () => void; onCancel?: (() => void) | undefined };

export function WhichIsYours({ live, point, onPicked, onCancel }: Props): ReactNode {
  const { rubric, interview, attemptId, press } = live;
  const [group, setGroup] = useState<string>();
  const lists = waysToPick(rubric, interview, point, attemptId);
  const ways = lists.find(({ name }) => name === group)?.ways;

  function pick(way: string): void {
    press({ kind: 'choose', point: point.id, way, answerId: answerIdOf(interview) });
    onPicked();
  }

  return (
    <CurrentStep key={group} title={point.ask} isLong>
      <div className="touch-manipulation" {...pressOnce}>
        <Replied reply={replyTo(interview, point)} />
        <p className="mt-3 -mb-1 font-[600] sm:mt-6 sm:text-lg">
          {group
            ? 'More exactly, which did you say?'
            : ways
              ? 'Which did you say?'
              : 'What kind of answer did you give?'}
        </p>
        {ways ? (
          <Options options={ways.map(({ id, says }) => ({ id, text: says }))} onPick={pick} />
        ) : (
          <Options options={lists.map(({ name = '' }) => ({ id: name, text: name }))} onPick={setGroup} />
        )}
        <p className="mt-2 flex flex-wrap gap-1.5 *:grow *:rounded-lg *:px-2! sm:gap-2">
          {group ? (
            <Button size="small" onClick={() => setGroup(undefined)}>
              Back
            </Button>
          ) : (
            <Button size="small" onClick={() => pick(noWay.missing)}>
              I left it out
            </Button>
          )}
          <Button size="small" onClick={() => pick(noWay.other)}>
            Something else
          </Button>
          {!group && mayLackLock(interview.answer, point) && (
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

export function pieceOf({ finding, needs }: FollowUp): Piece {
  if (needs) return 'open';
  if (finding && isMissed(finding)) return 'wrong';
  return finding?.state === 'right' ? 'right' : 'done';
}

type MissProps = { live: LiveInterview; point: Point; onNext: () => void };

/** The strong reply is folded, since it is written for one design, and the learner may have another. */
export function AfterMiss({ live: { interview }, point, onNext }: MissProps): ReactNode {
  const { way, result } = picksOn(interview, point).at(-1)!;
  const isOther = result === 'other';
  return (
    <CurrentStep
      lead={<InlineCode text={point.ask} />}
      title={way ? 'That answer has a flaw' : isOther ? 'We can’t judge that answer' : 'Say this next time'}
      onNext={onNext}
    >
      {isOther && <Replied reply={replyTo(interview, point)} />}
      {way?.flaw ? (
        <PickedWay says={way.says} flaw={way.flaw} />
      ) : (
        <p className="mt-2">
          <b className="font-medium">{isOther ? 'Could this happen with yours?' : 'Without it:'}</b>{' '}
          <InlineCode text={point.case} />
        </p>
      )}
      <div className="verdict-card my-3">
        <Say label={isOther ? 'One answer that works' : 'What to say'} text={way?.advice ?? point.advice} />
      </div>
      <Fold heading="One way to say it at length" style={{ margin: 0 }}>
        <Strong text={point.reply} />
      </Fold>
    </CurrentStep>
  );
}
