// A point that does not lead the verdict, as one folded line. Its tick is for the pick, and no Yes to a sentence
// earns one.
import type { ReactNode } from 'react';
import { MissButton } from '#components/sync/miss-button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { isQuestion, type JudgedAnswer, type JudgedPoint, nearestTo, needOf } from '#lib/practice/verdict/needs.ts';
import { LessonLink, Mark, type MarkKind, Press, Quote, type VerdictActions } from './parts.tsx';
import { Problem, Sentences, sayLabelOf, Traps } from './task-card.tsx';

const sources: Readonly<Record<'pick' | 'reading' | 'earlier', readonly [MarkKind, string]>> = {
  pick: ['right', 'Right pick'],
  reading: ['right', 'Read as right'],
  earlier: ['right', 'Right last time'],
};

function statusOf(answer: JudgedAnswer, point: JudgedPoint): readonly [MarkKind, string] {
  const need = needOf(answer, point);
  // Only the learner has checked words from memory. So they get no tick.
  if (point.by === 'template')
    return need ? ['fix', 'Missed'] : ['none', point.isMended ? 'Added this time' : 'Confirmed'];
  if (need && !isQuestion(need)) return ['fix', 'To fix'];
  if (need && point.wasMissed) return ['ask', 'Did you say it?'];
  if (point.result === 'other' && point.isChanged) return ['none', 'Your first pick counts'];
  return point.result === 'right' ? sources[point.by] : ['none', point.result === 'other' ? 'Not judged' : 'No lock'];
}

type Props = { questionId: string; answer: JudgedAnswer; point: JudgedPoint; actions: VerdictActions };

function PointRow(props: Props): ReactNode {
  const { questionId, answer, point, actions } = props;
  const { id, label, advice, goal, way, result, said } = point;
  const need = needOf(answer, point);
  const [mark, status] = statusOf(answer, point);
  const nearest = need === 'ask' && nearestTo(answer, point);
  const isWrong = need && !isQuestion(need);
  const isRecalled = point.by === 'template';
  const heading = (
    <>
      <Mark kind={mark} sign={isRecalled ? String(answer.points.indexOf(point) + 1) : undefined} />
      <span>
        <InlineCode text={label} />
      </span>
    </>
  );
  return (
    <li>
      <Fold
        heading={heading}
        note={<span className={isWrong ? 'text-wrong' : ''}>{status}</span>}
        className="fold mt-0"
      >
        <div className="space-y-2 pb-1 pl-7.5 wrap-anywhere [&_.verdict-quote]:text-[1.0625rem]/snug">
          {isWrong && <Problem {...props} need={need} />}
          {isWrong && <Quote label={sayLabelOf(answer, { point, need })} text={advice} />}
          {need === 'ask' && (
            <Quote label={`Was this in your ${answer.earlier ? 'new' : 'first'} answer?`} text={advice} />
          )}
          {nearest && <Quote label="Your nearest sentence" text={nearest} isOwn />}
          {isRecalled && said && <Quote label="What to say" text={advice} />}
          {isRecalled && said && <Quote label="You said" text={said} isOwn />}
          {!isRecalled && !isWrong && need !== 'ask' && result !== 'no-lock' && result !== 'other' && (
            <Quote label={way ? 'You picked' : 'The goal'} text={way?.says ?? goal} />
          )}
          {result === 'other' && !need && <Quote label="One answer that works" text={advice} />}
          {need === 'ask' && point.traps && <Traps traps={point.traps} />}
          {need === 'ask' && !nearest && (
            <Sentences answer={answer} onPick={(sentence) => actions.reply(point, sentence)} isAlone={false} />
          )}
          <p className="question-links">
            {nearest && <Press on={() => actions.reply(point, nearest)}>Yes</Press>}
            {need === 'ask' && <Press on={() => actions.reply(point, false)}>No</Press>}
            {said && <Press on={() => actions.reply(point, '')}>Check again</Press>}
            {!isWrong && actions.changePick && <Press on={() => actions.changePick?.(point)}>Change my pick</Press>}
            <LessonLink {...point} />
            <MissButton miss={{ kind: 'point', id, of: questionId }} label={label} />
          </p>
        </div>
      </Fold>
    </li>
  );
}

type ListProps = Omit<Props, 'point'> & { label: string; points: readonly JudgedPoint[] };

export function PointList({ label, points, ...props }: ListProps): ReactNode {
  return (
    <>
      <p className="pb-2 text-sm text-muted">{label}</p>
      <ul aria-label={label} className="border-b border-line">
        {points.map((point) => (
          <PointRow key={point.id} {...props} point={point} />
        ))}
      </ul>
    </>
  );
}
