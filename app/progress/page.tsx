// What the learner can say, what they missed, and what they will recall.
import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { type LargeNumber, Totals } from '#components/cards/stats/totals.tsx';
import { Forwards } from '#components/lessons/mdx/forwards.tsx';
import { NewDay } from '#components/plan/new-day.tsx';
import { AnswerList } from '#components/progress/answer-list.tsx';
import { Calibration } from '#components/progress/calibration.tsx';
import { LastMorningSummary } from '#components/progress/last-morning.tsx';
import { OpenMistakes } from '#components/progress/open-mistakes.tsx';
import { RefreshOnBack } from '#components/progress/refresh-on-back.tsx';
import { WeekChart } from '#components/progress/week-chart.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { ListHead } from '#components/ui/list/rows.tsx';
import { MainLink } from '#components/ui/screen.tsx';
import { maxChosen } from '#lib/cards/deck/choice.ts';
import { studyAddress } from '#lib/cards/deck/choice-address.ts';
import type { LocalDay } from '#lib/day.ts';
import { loadForecast } from '#lib/node/server/cards/coming-days.ts';
import { loadTonight, wholePlan } from '#lib/node/server/plan/tonight.ts';
import { loadLastMorning } from '#lib/node/server/progress/last-morning.ts';
import { listedMistakesOf } from '#lib/node/server/progress/listed-mistakes.ts';
import { loadOverview, type Overview } from '#lib/node/server/progress/overview.ts';
import { answersWithSureness } from '#lib/node/server/quiz/quiz-answers.ts';
import { readSettings } from '#lib/node/server/request/reads.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import type { Evening } from '#lib/plan/types.ts';
import { answerActionOf } from '#lib/progress/continuations.ts';
import { nextAnswerOf, nextChapterOf } from '#lib/progress/next-steps.ts';
import { recallInWords } from '#lib/progress/recall.ts';
import { quizAddress } from '#lib/quiz/address.ts';
import { type Calibrated, calibrationOf } from '#lib/quiz/calibration.ts';

export const metadata: Metadata = {
  title: 'Progress',
  description: 'The answers that you can say, the mistakes to fix, and the cards that you will recall.',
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
  const begun = overview.rows.findIndex((row) => row === nextChapterOf(overview) && row.reading !== 'unread');
  const reading = overview.readWords || (begun >= 0 && `Chapter ${begun + 1} begun`);
  const forecast = overview.forecastRecall();
  const recall = recallInWords(forecast, overview.interview, day.date);
  return (
    <article className="page page-wide">
      <NewDay today={day} />
      <RefreshOnBack renderedAt={now} />
      <EnterClicksMainButton />
      <header className="flex items-center justify-between gap-x-4">
        <h1 className="page-title">Progress</h1>
        <p className="flex gap-x-5 text-[0.9375rem] *:py-2.5 *:no-underline *:hover:underline">
          <Anchor href="/cheat-sheet">Cheat sheet</Anchor>
        </p>
      </header>
      <p className="text-muted sm:mt-1 sm:text-lg">
        {!overview.hasBegun && 'Nothing here yet. Do any of these, and the page fills in.'}
        {reading && (
          <Anchor href="/lessons" className="-my-2.5 inline-block py-2.5 no-underline hover:underline">
            {reading}
          </Anchor>
        )}
      </p>
      <Forwards links={formerAnchors} />
      {morning && <LastMorningSummary {...morning} isReviewed={coming?.length === 0} />}
      <Totals totals={totalsOf(overview, forecast.today)} className="mt-3 lg:mt-5 lg:-mb-3.5 lg:gap-x-11" />
      <div className="mt-5 grid grid-cols-1 gap-x-11 gap-y-7 lg:mt-7 lg:grid-cols-3">
        <Answers {...overview} />
        <Mistakes {...overview} day={day} calibration={calibrationOf([...overview.predictions, ...quizAnswers])} />
        <section aria-labelledby="recall">
          <ListHead id="recall">What you will recall</ListHead>
          {recall ? (
            <>
              <p className={sentenceClass}>{recall}</p>
              <p className="mt-1 text-sm text-muted">Missed questions and your own cards are not counted.</p>
            </>
          ) : (
            <EmptyPart text="Review some cards of the course, and see here how many you will still know in four weeks.">
              <Anchor href="/review" className={buttonClass()}>
                Review cards
              </Anchor>
            </EmptyPart>
          )}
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

/** A section that has nothing yet says what will be there, and how to get it. */
function EmptyPart({ text, children }: { readonly text: string; readonly children: ReactNode }): ReactNode {
  return (
    <div className="mt-4 flex flex-col gap-y-4 rounded-[10px] border border-dashed border-read p-4 lg:min-h-50 lg:p-6">
      <p className="font-serif text-base/[1.35] sm:text-lg/[1.35]">{text}</p>
      <p className="mt-auto flex *:min-h-12 *:grow *:text-center">{children}</p>
    </div>
  );
}

/** Each stands above its section. */
function totalsOf({ answers, mistakes }: Overview, known: number): readonly LargeNumber[] {
  const ready = answers.filter(({ state }) => state === 'ready').length;
  return [
    [ready || answers.length, 'answer', ready ? 'ready' : 'begun', 'No interview answer yet'],
    [mistakes.length, 'mistake', 'to fix', 'Nothing to fix'],
    [known, 'card', 'known', 'No card known yet'],
  ];
}

function Answers(overview: Overview): ReactNode {
  const { answers, mistakes, deadline } = overview;
  const next = nextAnswerOf(overview);
  const href = next?.href ?? '/practice';
  const action = next ? answerActionOf(next) : 'Practise another answer';
  // That heading would praise answers that are not ready.
  const hasOnlyBegun = answers.length > 0 && answers.every(({ state }) => state !== 'ready');
  const button =
    mistakes.length === 0 ? (
      <MainLink href={href}>{action}</MainLink>
    ) : (
      <Anchor href={href} className={`${buttonClass()} max-sm:grow`}>
        {action}
      </Anchor>
    );
  return (
    <section aria-labelledby="ready">
      <ListHead id="ready">{hasOnlyBegun ? 'Your answers' : 'What you can say'}</ListHead>
      {answers.length > 0 ? (
        <>
          <AnswerList answers={answers} isImminent={deadline === 'imminent'} />
          {mistakes.length === 0 && <p className="mt-4 flex">{button}</p>}
        </>
      ) : (
        <EmptyPart text="Practise an interview answer, and see here what it still needs.">{button}</EmptyPart>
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
        <div className="flex flex-col">
          <OpenMistakes mistakes={listedMistakesOf(mistakes.map(({ card }) => card))} />
          {/* Below the list, a phone would not show it. */}
          <p className="mt-3 flex max-lg:order-first lg:mt-4">
            <MainLink href={studyAddress({ state: 'missed' })}>
              {length === 1 ? 'Retry it' : length > maxChosen ? `Retry ${maxChosen} of them` : `Retry these ${length}`}
            </MainLink>
          </p>
          {mistakes.some(({ missedAt }) => missedAt >= day.start) && (
            <p className="mt-2 text-sm text-muted">A mistake stays here until you get it right on a later day.</p>
          )}
        </div>
      ) : (
        <EmptyPart
          text={`${hasBegun ? 'You have no mistakes to fix. ' : ''}What you get wrong stays here until you know it.`}
        >
          <a href={quizAddress()} className={buttonClass()}>
            Take the quiz
          </a>
        </EmptyPart>
      )}
      {calibration.some(({ came }) => came.length > 0) && (
        <Fold heading={<h3 id="calibration">How often you are right when you are sure</h3>} className="fold mt-4">
          <Calibration rows={calibration} />
        </Fold>
      )}
    </section>
  );
}
