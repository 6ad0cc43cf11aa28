// The verdict on any spoken answer: one good line, one thing to do, and every other point as a folded line. A later try
// shows only itself, and what it has changed.
import type { MouseEvent, ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import {
  fixesOf,
  isQuestion,
  type JudgedAnswer,
  type JudgedPoint,
  mendedIn,
  nearestTo,
  tasksOf,
} from '#lib/practice/verdict/needs.ts';
import type { StandingLine } from '#lib/practice/verdict/ready.ts';
import { allOf, clipped, goodLineOf, headingOf, inSentence } from '#lib/practice/verdict/wording.ts';
import { CurrentStep } from '../step.tsx';
import { MendedBanner, MendedCard, Pieces } from './mended.tsx';
import { Mark, Press, Quote, Say, type VerdictActions } from './parts.tsx';
import { PointRow } from './point-row.tsx';
import { AskCard, FixCard, isCut } from './task-card.tsx';

type Props = {
  readonly questionId: string;
  readonly answer: JudgedAnswer;
  readonly standing: StandingLine;
  readonly actions: VerdictActions;
  /** The one line on what was checked. */
  readonly limits: ReactNode;
  /** The buttons that lead on. */
  readonly onward: ReactNode;
  /** More folded lines. */
  readonly children: ReactNode;
};

/** `shown` has the points that the card is about. `wide` stands above both columns. */
type Screen = {
  readonly key: string;
  readonly lead?: ReactNode;
  readonly title: ReactNode;
  readonly wide?: ReactNode;
  readonly card: ReactNode;
  readonly shown: readonly JudgedPoint[];
};

function GoodLine({ text }: { text: string }): ReactNode {
  return (
    <p className="flex items-center gap-2 text-[0.90625rem]/tight font-medium text-(--right) sm:mt-3 sm:mb-2 sm:text-base">
      <Mark kind="right" />
      <span>
        <InlineCode text={text} />
      </span>
    </p>
  );
}

function screenOf({ questionId, answer, standing, actions }: Props): Screen {
  const { points, text, earlier } = answer;
  const [task] = tasksOf(answer);
  const mended = mendedIn(answer);
  const good = earlier === undefined && goodLineOf(answer);
  const room = !task || !isQuestion(task.need) || (nearestTo(answer, task.point) ?? text).length > 110 ? 0 : 13;
  const lead = mended[0] ? <MendedBanner point={mended[0]} maxWords={room} /> : good && <GoodLine text={good} />;
  if (task) {
    const Card = isQuestion(task.need) ? AskCard : FixCard;
    const card = <Card {...task} questionId={questionId} answer={answer} actions={actions} />;
    return {
      key: task.need + task.point.id,
      lead,
      title: headingOf(task, Boolean(good)),
      card,
      shown: isCut(task.point) ? [] : [task.point],
    };
  }
  const needed = points.filter(({ result }) => result !== 'no-lock');
  const isWhole = standing.mark !== 'none' && needed.length > 1;
  if (mended.length > 0) {
    const covered = isWhole ? allOf(needed.length, 'point') : mended[0]!.topic;
    const banner = 'verdict-won rounded-t-[10px] pt-4 text-[1.8125rem]/[1.12] sm:pt-8 sm:text-5xl/[1.12]';
    return {
      key: 'mended',
      title: <span className={banner}>Now you cover {covered}.</span>,
      wide: (
        <>
          <Pieces points={isWhole ? needed : mended} />
          <MendedCard questionId={questionId} answer={answer} mended={mended} actions={actions} />
        </>
      ),
      card: (
        <p className="flex gap-2.5 text-sm sm:text-base">
          <Mark kind={standing.mark} />
          <span>
            <b className="font-[600]">{standing.title}.</b> {standing.next}
          </span>
        </p>
      ),
      shown: mended,
    };
  }
  const deciding = needed.filter(({ decides, result }) => decides > 0 && result !== 'other');
  if (text === '' && deciding.length > 0) {
    const title = deciding.length > 1 ? 'These sentences decide the answer.' : 'This sentence decides the answer.';
    const card = deciding.map(({ id, advice }, at) => (
      <Say key={id} label={at === 0 && 'Say it once more, aloud'} text={advice} />
    ));
    return { key: 'aloud', lead, title, card: <div className="verdict-card *:not-first:pt-0">{card}</div>, shown: [] };
  }
  const confirmed = deciding.filter(({ said }) => said);
  return {
    key: 'done',
    title: (
      <span className="flex items-center gap-3.5 text-[2.375rem]/none sm:mt-4 sm:text-[4rem]/none">
        {standing.mark !== 'none' && (
          <Mark kind={standing.mark} className="*:size-12 *:text-2xl sm:*:size-16 sm:*:text-4xl" />
        )}
        {standing.title}
      </span>
    ),
    wide: <p className="verdict-quote mt-2 text-muted sm:mt-3">{standing.next}</p>,
    card: confirmed.length > 0 && (
      <div className="verdict-card [&_.verdict-quote]:font-[600]">
        {confirmed.map((point) => (
          <Quote
            key={point.id}
            label={<InlineCode text={`You confirmed: ${inSentence(point.label)}`} />}
            text={clipped(point.said || '', 84 / confirmed.length - 10)}
            isOwn
          >
            <Press on={() => actions.reply(point, '')}>Undo</Press>
          </Quote>
        ))}
      </div>
    ),
    shown: confirmed,
  };
}

/** Keeps the focus near a press that removes its own button, or even its folded line. */
function onClick({ target, currentTarget: all }: MouseEvent): void {
  const line = (target as Element).closest('details')?.querySelector('summary');
  setTimeout(() => {
    if ((target as Element).isConnected || document.activeElement !== document.body) return;
    const next = line?.isConnected ? line : all.querySelector<HTMLElement>('.verdict-card [data-sentences]');
    (next ?? all.querySelector('h2'))?.focus({ preventScroll: true });
  });
}

export function Verdict(props: Props): ReactNode {
  const { questionId, answer, actions, limits, onward, children } = props;
  const { key, lead, title, wide, card, shown } = screenOf(props);
  const tasks = tasksOf(answer);
  const others = [
    ...new Set([
      ...fixesOf(answer),
      ...answer.points.filter((one) => answer.earlier === undefined || (one.wasMissed && !one.said)),
    ]),
  ].filter((point) => !shown.includes(point));
  return (
    <div data-verdict={tasks[0]?.need ?? key} {...pressOnce} {...{ onClick }}>
      <CurrentStep key={key} lead={lead} title={title}>
        {wide}
        <div className="mt-3 grid items-start gap-x-13 gap-y-3.5 sm:mt-5 lg:grid-cols-[minmax(0,41.5rem)_minmax(0,1fr)]">
          <div className="min-w-0">
            {card}
            {!isQuestion(tasks[0]?.need) && onward}
          </div>
          <div className="verdict-side min-w-0">
            {others.length > 0 && (
              <>
                <p className="pb-2 text-sm text-muted max-lg:hidden">The other parts of a full answer</p>
                <ul
                  aria-label="The other parts of a full answer"
                  className="border-b border-line max-lg:*:first:*:border-0"
                >
                  {others.map((point) => (
                    <PointRow key={point.id} questionId={questionId} answer={answer} point={point} actions={actions} />
                  ))}
                </ul>
              </>
            )}
            <div className="pt-3 pb-4 text-[0.8125rem] text-muted sm:text-sm">{limits}</div>
            {children}
          </div>
        </div>
      </CurrentStep>
    </div>
  );
}
