// What the learner can say, what they missed, and what they will recall.
import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { Forwards } from '#components/lessons/mdx/forwards.tsx';
import { NewDay } from '#components/plan/new-day.tsx';
import { AnswerList } from '#components/progress/answer-list.tsx';
import { Calibration } from '#components/progress/calibration.tsx';
import { LastMorningSummary } from '#components/progress/last-morning.tsx';
import { OpenMistakes } from '#components/progress/open-mistakes.tsx';
import { RefreshOnBack } from '#components/progress/refresh-on-back.tsx';
import { WeekChart } from '#components/progress/week-chart.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { ListHead } from '#components/ui/list/rows.tsx';
import { MainLink } from '#components/ui/screen.tsx';
import { studyAddress } from '#lib/cards/deck/choice-address.ts';
import type { LocalDay } from '#lib/day.ts';
import { numberText } from '#lib/in-words.ts';
import { loadForecast } from '#lib/node/server/cards/coming-days.ts';
import { loadTonight, wholePlan } from '#lib/node/server/plan/tonight.ts';
import { loadLastMorning } from '#lib/node/server/progress/last-morning.ts';
import { listedMistakesOf } from '#lib/node/server/progress/listed-mistakes.ts';
import { loadOverview, type Overview } from '#lib/node/server/progress/overview.ts';
import { answersWithSureness } from '#lib/node/server/quiz/quiz-answers.ts';
import { readSettings } from '#lib/node/server/request/reads.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { answerActionOf } from '#lib/plan/progress/continuations.ts';
import { nextAnswerOf } from '#lib/plan/progress/next-steps.ts';
import { recallInWords } from '#lib/plan/progress/recall.ts';
import type { Evening } from '#lib/plan/types.ts';
import { type Calibrated, calibrationOf } from '#lib/quiz/calibration.ts';

export const metadata: Metadata = {
  title: 'Progress',
  description: 'The answers that you can say, your open mistakes, and the cards that you will recall.',
};
export const dynamic = 'force-dynamic';

const formerAnchors = { chapters: '/lessons#chapters', other: '/review/deck' };
const sentenceClass = 'mt-3 font-serif text-base/[1.35] sm:text-[1.0625rem]/[1.35]';

export default async function ProgressPage(): Promise<ReactNode> {
  // No user has the empty id, so a visitor sees the page with nothing done.
  const userId = (await viewer())?.id ?? '';
  const now = Date.now();
  const day = await learnerDay(now);
  const coming = await loadComing(userId, now, day);
  const [overview, quizAnswers, { counts }] = await Promise.all([
    loadOverview(userId, coming ?? [], now, day),
    answersWithSureness(userId),
    loadForecast(userId, day),
  ]);
  const morning = await loadLastMorning(userId, overview, day);
  const recall = recallInWords(overview.recall, overview.interview, day.date);
  return (
    <article className="page page-wide">
      <NewDay today={day} />
      <RefreshOnBack renderedAt={now} />
      <EnterClicksMainButton />
      <header className="flex items-center justify-between gap-x-4">
        <h1 className="page-title">Progress</h1>
        <p className="flex gap-x-5 text-[0.9375rem] *:py-2.5 *:no-underline *:hover:underline">
          {overview.readWords && (
            <Anchor href="/lessons" className="max-sm:hidden">
              {overview.readWords}
            </Anchor>
          )}
          <Anchor href="/cheat-sheet">Cheat sheet</Anchor>
        </p>
      </header>
      <Forwards links={formerAnchors} />
      {morning && <LastMorningSummary {...morning} isReviewed={coming?.length === 0} />}
      <Totals {...overview} />
      <div className="mt-5 grid grid-cols-1 gap-x-11 gap-y-7 lg:mt-7 lg:grid-cols-3">
        <Answers {...overview} />
        <Mistakes {...overview} day={day} calibration={calibrationOf([...overview.predictions, ...quizAnswers])} />
        <section aria-labelledby="recall">
          <ListHead id="recall">What you will recall</ListHead>
          <p className={`${sentenceClass} ${recall ? '' : 'text-muted'}`}>
            {recall || 'Once you know some cards, you see here how long they will last.'}{' '}
            {!recall && <Anchor href="/review">Review cards</Anchor>}
          </p>
          <WeekChart counts={counts} today={day.date} />
        </section>
      </div>
    </article>
  );
}

/** The evenings of the learner's plan. Null without one, and after it was stopped. */
async function loadComing(userId: string, now: number, day: LocalDay): Promise<readonly Evening[] | null> {
  const settings = await readSettings(userId);
  if (!settings || settings.isStopped) return null;
  return (await wholePlan(userId, settings, await loadTonight(userId, now, day))).coming;
}

/** Each stands above its section. A zero would only discourage, so its place stays empty. */
function Totals({ answers, mistakes, recall }: Overview): ReactNode {
  const ready = answers.filter(({ state }) => state === 'ready').length;
  const totals = [
    [ready || answers.length, (count: number) => `${count === 1 ? 'answer' : 'answers'} ${ready ? 'ready' : 'begun'}`],
    [mistakes.length, (count: number) => (count === 1 ? 'open mistake' : 'open mistakes')],
    [recall.today, (count: number) => (count === 1 ? 'card in memory' : 'cards in memory')],
  ] as const;
  if (totals.every(([count]) => count === 0)) return null;
  return (
    <div className="mt-2 grid grid-cols-3 gap-x-2 lg:mt-6 lg:-mb-3.5 lg:gap-x-11">
      {totals.map(([count, wordsFor], at) => (
        <p key={at} className="text-[0.8125rem] text-muted max-lg:empty:hidden lg:font-serif lg:text-xl">
          {count > 0 && (
            <>
              <span className="font-serif text-[2.75rem]/none font-[620] tracking-tight text-ink max-lg:block lg:mr-1.5 lg:text-[4rem]/none">
                {numberText(count)}
              </span>{' '}
              {wordsFor(count)}
            </>
          )}
        </p>
      ))}
    </div>
  );
}

function Answers(overview: Overview): ReactNode {
  const { answers, mistakes, deadline } = overview;
  const next = nextAnswerOf(overview);
  const href = next?.href ?? '/practice';
  const action = next ? answerActionOf(next) : 'Practise another answer';
  const hasOnlyBegun = answers.length > 0 && answers.every(({ state }) => state !== 'ready');
  return (
    <section aria-labelledby="ready">
      <ListHead id="ready">{hasOnlyBegun ? 'Your answers' : 'What you can say'}</ListHead>
      {answers.length > 0 ? (
        <AnswerList answers={answers} isImminent={deadline === 'imminent'} />
      ) : (
        <p className={`${sentenceClass} text-muted`}>
          The interview answers that you practise show here.{' '}
          {mistakes.length > 0 && <Anchor href={href}>{action}</Anchor>}
        </p>
      )}
      {mistakes.length === 0 && (
        <p className="mt-4 flex">
          <MainLink href={href}>{action}</MainLink>
        </p>
      )}
    </section>
  );
}

type MistakesProps = Overview & { readonly day: LocalDay; readonly calibration: readonly Calibrated[] };

function Mistakes({ mistakes, hasBegun, day, calibration }: MistakesProps): ReactNode {
  const { length } = mistakes;
  return (
    <section aria-labelledby="mistakes">
      <ListHead id="mistakes">What you missed</ListHead>
      {length > 0 ? (
        <>
          <OpenMistakes mistakes={listedMistakesOf(mistakes.map(({ card }) => card))} />
          <p className="mt-4 flex">
            <MainLink href={studyAddress({ state: 'missed' })}>
              {length === 1 ? 'Retry it' : `Retry these ${numberText(length)}`}
            </MainLink>
          </p>
          {mistakes.some(({ missedAt }) => missedAt >= day.start) && (
            <p className="mt-2 text-sm text-muted">A mistake stays here until you get it right on a later day.</p>
          )}
        </>
      ) : (
        <p className={`${sentenceClass} text-muted`}>
          {hasBegun ? 'You have no open mistakes.' : 'What you get wrong shows here, until you know it.'}
        </p>
      )}
      {calibration.some(({ came }) => came.length > 0) && (
        <Fold heading={<h3 id="calibration">How often you are right when you are sure</h3>} className="fold mt-4">
          <Calibration rows={calibration} />
        </Fold>
      )}
    </section>
  );
}
