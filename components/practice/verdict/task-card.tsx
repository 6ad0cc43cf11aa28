// The one thing to do: what breaks and the sentence to say, or a question about the learner's own sentence.
import { type ReactNode, useState } from 'react';
import { Options } from '#components/question/options.tsx';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Actions } from '#components/ui/screen.tsx';
import { flawRunOf } from '#content/flaws/flaw-runs.ts';
import { findQuote } from '#lib/practice/interview/sentences.ts';
import {
  type JudgedAnswer,
  type JudgedPoint,
  nearestTo,
  sentencesOf,
  type VerdictTask,
} from '#lib/practice/verdict/needs.ts';
import { clipped } from '#lib/practice/verdict/wording.ts';
import { FlawPicture } from './flaw-picture.tsx';
import { LessonLink, Press, Quote, Say, type VerdictActions } from './parts.tsx';

type Props = VerdictTask & { questionId: string; answer: JudgedAnswer; actions: VerdictActions };

/** What a phone's first screen holds, beside the heading and the labels. */
const maxWords = 58;
const fits = (...texts: readonly (string | undefined)[]): boolean => texts.join(' ').split(/\s+/).length <= maxWords;

/** In words. A longer one is cut, and stands whole in a folded line. */
const maxSuspicion = { quote: 14, breakingCase: 28 } as const;
export const isCut = ({ suspicion }: JudgedPoint): boolean =>
  suspicion !== undefined &&
  (clipped(suspicion.quote, maxSuspicion.quote) !== suspicion.quote ||
    clipped(suspicion.breakingCase, maxSuspicion.breakingCase) !== suspicion.breakingCase);

type BreaksProps = { text: string; isUnsaid?: boolean; children?: ReactNode };

/** Without a label above it, the case itself is red. What was only left unsaid has broken nothing. */
function Breaks({ text, isUnsaid = false, children }: BreaksProps): ReactNode {
  return (
    <div className={`not-first:mt-3 sm:not-first:mt-5 ${isUnsaid ? '' : 'border-l-[3px] border-broken pl-3 sm:pl-4'}`}>
      {children && <p className="verdict-label">{children}</p>}
      <p className={`verdict-quote ${children ? '' : 'text-broken'}`}>
        <InlineCode text={text} />
      </p>
    </div>
  );
}

const wrong = (label: string): ReactNode => <b className="font-[600] text-wrong">{label}</b>;

/** What is wrong with a point, and why. Only the leading one has its picture. */
export function Problem({
  questionId,
  answer,
  point,
  need,
  actions,
  isLead = false,
}: Props & { isLead?: boolean }): ReactNode {
  const { way, suspicion, advice, ask } = point;
  if (suspicion) {
    const shown = (part: keyof typeof maxSuspicion): string =>
      isLead ? clipped(suspicion[part], maxSuspicion[part]) : suspicion[part];
    const label = `${suspicion.reader} ${suspicion.isSure ? 'found' : 'suspects'} this case`;
    const disagree = (
      <Press on={() => actions.disagree?.(point)}>
        {answer.earlier && !suspicion.quote ? 'I fixed this' : 'I disagree'}
      </Press>
    );
    return (
      <div>
        {suspicion.quote ? (
          <Quote label={wrong('You said')} text={shown('quote')} isOwn>
            {disagree}
          </Quote>
        ) : (
          <p className="verdict-label justify-end">{disagree}</p>
        )}
        <Breaks text={shown('breakingCase')}>{label.replace(/^your/, 'Your')}</Breaks>
      </div>
    );
  }
  const change = actions.changePick && <Press on={() => actions.changePick?.(point)}>Change my pick</Press>;
  if (need === 'add' || !way?.flaw)
    return (
      <div>
        <Breaks text={point.case} isUnsaid={point.result === 'right'}>
          Why it matters{' '}
          {point.said === false ? <Press on={() => actions.reply(point, '')}>I did say it</Press> : change}
        </Breaks>
      </div>
    );
  const run = isLead && flawRunOf(questionId, point.id, way.id);
  return (
    <div>
      {!run && (!isLead || fits(ask, way.says, way.flaw, advice)) && (
        <p className="mb-2.5 border-b border-line pb-2.5 text-sm text-muted sm:mb-4 sm:pb-3.5 sm:text-base">
          <InlineCode text={ask} />
        </p>
      )}
      <Quote label={wrong(point.isChanged ? 'Your first pick counts' : 'You picked')} text={way.says}>
        {change}
      </Quote>
      {run ? (
        <FlawPicture questionId={questionId} run={run} caption={<InlineCode text={way.flaw} />} />
      ) : (
        <Breaks text={way.flaw} />
      )}
    </div>
  );
}

export function sayLabelOf(answer: JudgedAnswer, { point, need }: VerdictTask): string {
  if (findQuote(answer.text, point.advice)) return 'Keep to what you said';
  if (point.isChanged) return 'What to say';
  return need === 'add' && !point.way?.flaw ? 'Add this when you say it again' : 'Say this instead';
}

export function FixCard(props: Props): ReactNode {
  const { answer, point } = props;
  return (
    <div className="verdict-card">
      <Problem {...props} isLead />
      <Say label={sayLabelOf(answer, props)} text={point.advice}>
        <LessonLink {...point} />
      </Say>
    </div>
  );
}

type SentencesProps = { answer: JudgedAnswer; onPick: (sentence: string) => void; isAlone?: boolean };

/** In a folded line it is a question of its own, so digits pick only with its focus. */
export function Sentences({ answer, onPick, isAlone = true }: SentencesProps): ReactNode {
  return (
    <div data-sentences="" data-question={isAlone ? undefined : 'open'} tabIndex={-1} className="outline-none">
      <p className="verdict-label">Which of your sentences says it?</p>
      <Options
        isAlone={isAlone}
        options={sentencesOf(answer).map((text) => ({ id: text, text: <span data-own-words="">{text}</span> }))}
        onPick={onPick}
      />
    </div>
  );
}

export function Traps({ traps }: { traps: readonly string[] }): ReactNode {
  const label = 'It doesn’t count if you meant one of these';
  return (
    <>
      <p className="pb-1.5 text-sm font-[600] text-wrong">{label}</p>
      <ul aria-label={label} className="list-['✕__'] space-y-1 pl-5 text-sm marker:text-wrong sm:text-[0.9375rem]">
        {traps.map((says) => (
          <li key={says}>
            <InlineCode text={says} />
          </li>
        ))}
      </ul>
    </>
  );
}

/** Yes and No look alike, and Enter presses neither, so that a Yes is the learner's own choice. */
export function AskCard({ answer, point, need, actions }: Props): ReactNode {
  const [chosen, setChosen] = useState<string>();
  const nearest = chosen ?? nearestTo(answer, point);
  const sentences = sentencesOf(answer);
  const [isChoosing, setChoosing] = useState(!nearest && fits(point.advice, ...sentences));
  const deciding = answer.points.filter(
    (one) => one.decides > 0 && one.result === 'right' && one.isFound && !one.wasMissed,
  );
  const place = `${deciding.filter(({ said }) => said).length + 1} of ${deciding.length}`;
  const isDeciding = need === 'confirm' && point.decides > 0;
  const choose = (): void => setChoosing(true);
  function compare(sentence: string): void {
    setChosen(sentence);
    setChoosing(false);
    scrollTo({ top: 0, behavior: 'instant' });
  }
  // A press is the Yes, unless the point has known flaws: the list of sentences pushes those off a phone's screen.
  const pick = point.traps ? compare : (sentence: string): void => actions.reply(point, sentence);
  return (
    <>
      <div className="verdict-card">
        <Say label="What to say" text={point.advice}>
          {isDeciding && deciding.length > 1 && answer.earlier === undefined && (
            <span className="font-[600] text-accent">{place}</span>
          )}
        </Say>
        {isChoosing && <Sentences answer={answer} onPick={pick} />}
        {!isChoosing && nearest && (
          <Quote label={need === 'ask' && !chosen ? 'Your nearest sentence' : 'You said'} text={nearest} isOwn>
            {sentences.length > 1 && <Press on={choose}>My other sentences</Press>}
          </Quote>
        )}
        {!isChoosing && !nearest && (
          <p className="verdict-label">Not sure? {sentences.length > 0 && <Press on={choose}>Show my answer</Press>}</p>
        )}
      </div>
      <Actions>
        <Button className="min-h-13 flex-1 px-2!" onClick={() => actions.reply(point, false)}>
          {nearest && !isChoosing ? 'No, not quite' : 'I left it out'}
        </Button>
        {!isChoosing && (
          <Button className="min-h-13 flex-1 px-2!" onClick={nearest ? () => actions.reply(point, nearest) : choose}>
            {nearest ? 'Yes, that says it' : 'I did say it'}
          </Button>
        )}
      </Actions>
    </>
  );
}
