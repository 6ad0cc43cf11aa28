// The verdict on any spoken answer: one good line, one thing to do, and every other point as a folded line. A later try
// shows only itself, and what it has changed.
import type { MouseEvent, ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { inWords } from '#lib/practice/interview/wording.ts';
import {
  fixesOf,
  isFromMemory,
  isQuestion,
  type JudgedAnswer,
  type JudgedPoint,
  mendedIn,
  tasksOf,
} from '#lib/practice/verdict/needs.ts';
import type { StandingLine } from '#lib/practice/verdict/ready.ts';
import { allOf, clipped, goodLineOf, headingOf, inSentence, selfCheckOf } from '#lib/practice/verdict/wording.ts';
import { CurrentStep } from '../step.tsx';
import { MendedCard, Pieces } from './mended.tsx';
import { Mark, Press, Quote, Say, type VerdictActions } from './parts.tsx';
import { PointList } from './point-row.tsx';
import { AskCard, FixCard, isCut, Traps } from './task-card.tsx';

type Props = {
  readonly questionId: string;
  readonly answer: JudgedAnswer;
  readonly standing: StandingLine;
  readonly actions: VerdictActions;
  /** Takes the place of the good line. */
  readonly news?: string | false;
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

/** A tick above a wrong pick would read as a pass. */
function GoodLine({ text, isMixed }: { text: string; isMixed: boolean }): ReactNode {
  return (
    <p
      className={`flex items-center gap-2 text-[0.90625rem]/tight font-medium sm:mt-3 sm:mb-2 sm:text-base ${isMixed ? 'text-muted' : 'text-(--right)'}`}
    >
      {!isMixed && <Mark kind="right" />}
      <span>
        <InlineCode text={text} />
      </span>
    </p>
  );
}

const banner = 'verdict-won rounded-t-[10px] pt-4 text-[1.8125rem]/[1.12] sm:pt-8 sm:text-5xl/[1.12]';

function screenOf(props: Props): Screen {
  const { questionId, answer, standing, actions } = props;
  const { points, text, earlier } = answer;
  const [task] = tasksOf(answer);
  const mended = mendedIn(answer);
  const good = earlier === undefined && goodLineOf(answer);
  const isMixed = points.some(({ result }) => result === 'flawed');
  const gain = good || (mended.length > 0 && `You confirmed ${inWords(mended.length, 'new part')}.`);
  const praise = gain && <GoodLine text={gain} isMixed={isMixed || !good} />;
  const isRecalled = isFromMemory(answer);
  const { line, place } = selfCheckOf(answer);
  const checked = (
    <p className="flex gap-2.5 font-medium sm:mt-3 sm:text-base">
      <span>{line}</span> {place && <span className="font-[600] text-accent">{place}</span>}
    </p>
  );
  // While the learner checks new words, nothing is praised yet.
  const lead = isRecalled || (earlier !== undefined && isQuestion(task?.need)) ? checked : praise;
  if (task) {
    const Card = isQuestion(task.need) ? AskCard : FixCard;
    const card = <Card {...task} questionId={questionId} answer={answer} actions={actions} />;
    return {
      key: task.need + task.point.id,
      lead: (
        <>
          {lead}
          {lead === praise && isQuestion(task.need) && (
            <p className="mt-1.5 sm:text-base">Last, check what you said before the follow-ups.</p>
          )}
        </>
      ),
      title: headingOf(answer, task, isRecalled && fixesOf(answer).length > 1 ? 'First,' : gain ? 'Now' : undefined),
      card,
      shown: isCut(task.point) ? [] : [task.point],
    };
  }
  if (isRecalled)
    return {
      key: 'done',
      title: <span className="mt-2 block text-[1.8125rem]/[1.12] sm:mt-4 sm:text-[2.25rem]/[1.12]">{line}</span>,
      wide: (
        <p className="verdict-quote mt-3 sm:mt-5">
          <b className="font-[600]">{standing.title}.</b> {standing.next}
        </p>
      ),
      card: <PointList {...props} label="Parts of the answer" points={points} />,
      shown: points,
    };
  const needed = points.filter(({ result }) => result !== 'no-lock');
  const mendedCard = mended[0] && <MendedCard {...{ questionId, answer, mended, actions }} />;
  // A banner would read as a pass, so an answer that has earned no mark leads with its standing.
  if (mended.length > 0 && standing.mark !== 'none') {
    const isWhole = needed.length > 1;
    const covered = isWhole ? allOf(needed.length, 'part') : mended[0]!.topic;
    return {
      key: 'mended',
      lead: <p className="mb-2 font-medium sm:text-base">By your own check</p>,
      title: <span className={banner}>You now cover {covered}.</span>,
      wide: (
        <>
          <Pieces points={isWhole ? needed : mended} />
          <p className="mt-2.5 flex gap-2.5 text-sm sm:mt-4 sm:text-base">
            <Mark kind={standing.mark} />
            <span>
              <b className="font-[600]">{standing.title}.</b> {standing.next}
            </span>
          </p>
          {mendedCard}
        </>
      ),
      card: null,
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
  const unjudged = points.find(({ result }) => result === 'other');
  if (unjudged && standing.mark === 'none')
    return {
      key: 'done',
      lead,
      title: standing.title,
      wide: <p className="verdict-quote mt-2">{standing.next}</p>,
      card: (
        <div className="verdict-card">
          <Say label="One answer that works" text={unjudged.advice} />
        </div>
      ),
      shown: [],
    };
  const confirmed = mendedCard ? [] : deciding.filter(({ said }) => said);
  return {
    key: 'done',
    lead,
    title: (
      <span className="flex items-center gap-3.5 text-[2.375rem]/none sm:mt-4 sm:text-[4rem]/none">
        {standing.mark !== 'none' && (
          <Mark kind={standing.mark} className="*:size-12 *:text-2xl sm:*:size-16 sm:*:text-4xl" />
        )}
        {standing.title}
      </span>
    ),
    wide: (
      <>
        <p className="verdict-quote mt-2 text-muted sm:mt-3">{standing.next}</p>
        {mendedCard}
      </>
    ),
    card: confirmed.length > 0 && (
      <div className="verdict-card [&_.verdict-quote]:font-[600]">
        {confirmed.map((point) => (
          <Quote
            key={point.id}
            label={<InlineCode text={`You confirmed: ${inSentence(point.label)}`} />}
            text={clipped(point.said || '', 84 / confirmed.length - 10)}
            isOwn
          >
            <Press on={() => actions.reply(point, '')}>Check again</Press>
          </Quote>
        ))}
      </div>
    ),
    shown: confirmed,
  };
}

/** Shows a line that was opened. Keeps the focus near a press that removes its own button, or even its folded line. */
function onClick({ target, currentTarget: all }: MouseEvent): void {
  const line = (target as Element).closest('details')?.querySelector('summary');
  setTimeout(() => {
    if (line?.contains(target as Element)) line.closest('li > [open]')?.scrollIntoView({ block: 'nearest' });
    if ((target as Element).isConnected || document.activeElement !== document.body) return;
    const next = line?.isConnected ? line : all.querySelector<HTMLElement>('.verdict-card [data-sentences]');
    (next ?? all.querySelector('h2'))?.focus({ preventScroll: true });
  });
}

export function Verdict(props: Props): ReactNode {
  const { answer, news, limits, onward, children } = props;
  const { key, lead, title, wide, card, shown } = screenOf(props);
  const tasks = tasksOf(answer);
  const isAsking = isQuestion(tasks[0]?.need);
  // From memory, every part gets its own screen. So it is listed only once it has its reply.
  const isRecalled = isFromMemory(answer);
  const rest = answer.points.filter(({ said, wasMissed, result }) =>
    isRecalled ? said : answer.earlier === undefined || (wasMissed ? !said : result === 'other'),
  );
  const others = [...new Set([...fixesOf(answer), ...rest])].filter((point) => !shown.includes(point));
  const traps = isAsking && tasks[0]?.point.traps;
  const label = isRecalled && isAsking ? 'Checked' : `${shown.length > 0 ? 'Other parts' : 'Parts'} of the answer`;
  return (
    <div data-verdict={tasks[0]?.need ?? key} {...pressOnce} {...{ onClick }}>
      <CurrentStep
        key={key}
        lead={news ? <p className="font-medium text-ink sm:mt-3 sm:text-base">{news}</p> : lead}
        title={title}
      >
        {wide}
        <div className="mt-3 grid items-start gap-x-13 gap-y-3.5 sm:mt-5 lg:grid-cols-[minmax(0,41.5rem)_minmax(0,1fr)] lg:grid-rows-[auto_1fr]">
          <div className="min-w-0">
            {card}
            {!isAsking && onward}
          </div>
          <div className="verdict-side min-w-0 lg:contents">
            <div className="min-w-0 lg:row-span-2">
              {traps && <Traps traps={traps} />}
              {!traps && others.length > 0 && <PointList {...props} label={label} points={others} />}
              <div className="pt-3 pb-4 text-[0.8125rem] text-muted sm:text-sm">{limits}</div>
            </div>
            {/* They hold long texts and pictures, which need the wide column. */}
            <div className="min-w-0 lg:pt-3">{children}</div>
          </div>
        </div>
      </CurrentStep>
    </div>
  );
}
