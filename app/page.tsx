import Link from 'next/link';
import type { ReactNode } from 'react';
import { Done } from '#components/home/done.tsx';
import { GoodLuck, HowDidItGo } from '#components/home/ending.tsx';
import { Returning } from '#components/home/returning.tsx';
import { Tonight as TonightSteps } from '#components/home/tonight.tsx';
import { Welcome } from '#components/home/welcome.tsx';
import { CalendarLink } from '#components/plan/calendar-link.tsx';
import { NewDay } from '#components/plan/new-day.tsx';
import { Fence } from '#components/progress/fence.tsx';
import { LastMorningSummary } from '#components/progress/last-morning.tsx';
import { RefreshOnBack } from '#components/progress/refresh-on-back.tsx';
import { rushRuns } from '#content/live/rush.ts';
import type { LocalDay } from '#lib/day.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { namesOfCourse } from '#lib/node/course/plan-names.ts';
import { changedLessons } from '#lib/node/server/lessons/reading.ts';
import { loadEnding } from '#lib/node/server/plan/ending.ts';
import { breakBefore } from '#lib/node/server/plan/history.ts';
import { isUnderWay } from '#lib/node/server/plan/plan.ts';
import { knownIdeas } from '#lib/node/server/plan/taught.ts';
import { loadTonight, morningLessonsOf, wholePlan } from '#lib/node/server/plan/tonight.ts';
import { loadMarks } from '#lib/node/server/progress/chapters.ts';
import { loadLastMorning } from '#lib/node/server/progress/last-morning.ts';
import { loadOverview, type Overview } from '#lib/node/server/progress/overview.ts';
import { readSettings } from '#lib/node/server/request/reads.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import type { StoredSettings } from '#lib/node/store/plans.ts';
import { isOver } from '#lib/plan/dates.ts';
import { hasMarks, type MarkedChapter } from '#lib/plan/progress/marks.ts';
import { currentStep } from '#lib/plan/shown.ts';
import { acceptOffer, endPlan, startEvening } from './plan/actions.ts';

export const dynamic = 'force-dynamic';

const firstCards = ['seat-14a-race', 'recall-ttl-too-short', 'recall-fencing-token'];

/** Later, the plan has taught most of what the placement test asks. */
const placementEvenings = 2;

export default async function HomePage() {
  const who = await viewer();
  const now = Date.now();
  const settings = who && (await readSettings(who.id));
  if (!who) return <WithoutPlan />;
  const day = await learnerDay(now);
  const changed = await changedLessons(who.id);
  if (settings && !settings.isStopped) {
    return (
      <article className="page page-wide">
        <NewDay today={day} refreshesOnReturn />
        <Planned userId={who.id} settings={settings} now={now} day={day} />
        <ChangedLessons changed={changed} />
        {who.guest && (
          <p className="mt-10 text-sm text-muted">
            Saved without an account. <Link href="/phone">Open on my phone</Link> or{' '}
            <Link href="/sign-up">sign up</Link>.
          </p>
        )}
      </article>
    );
  }
  const overview = await loadOverview(who.id, [], now, day);
  const { hasBegun, steps, due } = overview;
  if (!hasBegun && !settings) return <WithoutPlan />;
  const { chapters, chapter } = await loadMarks(who.id, overview, day);
  return (
    <WithoutPlan fence={fenceOf(chapters, overview)}>
      <NewDay today={day} refreshesOnReturn />
      <RefreshOnBack renderedAt={now} />
      <Returning chapter={chapter} steps={steps} due={due} ended={settings} />
      <ChangedLessons changed={changed} />
    </WithoutPlan>
  );
}

/** An empty fence would only show how much there is to do. */
const fenceOf = (chapters: readonly MarkedChapter[], { readWords }: Overview): ReactNode =>
  hasMarks(chapters) && <Fence chapters={chapters} readWords={readWords} />;

/** The home page of a learner with a plan. It puts the next step first. */
async function Planned({
  userId,
  settings,
  now,
  day,
}: {
  userId: string;
  settings: StoredSettings;
  now: number;
  day: LocalDay;
}) {
  // A plan that is made on the day itself is for an interview that is still to come.
  if (isOver(settings.interview, day, now) && settings.startedOn !== day.date) return <HowDidItGo end={endPlan} />;
  const tonight = await loadTonight(userId, now, day);
  const { plan, evening, begun } = tonight;
  const { finished, coming } = await wholePlan(userId, settings, tonight);
  const overview = await loadOverview(userId, coming, now, day);
  const isDone = currentStep(evening) < 0;
  const morning = await loadLastMorning(userId, overview, day);
  const summary = morning && <LastMorningSummary {...morning} isReviewed={isDone} />;
  const shown = {
    ...tonight,
    // So close to the interview, the fence's gaps can no longer be filled.
    fence: !morning && fenceOf((await loadMarks(userId, overview, day)).chapters, overview),
    settings,
    finished,
    names: namesOfCourse(),
    start: startEvening,
  };
  if (isDone) {
    return settings.interview === day.date ? (
      <GoodLuck end={endPlan} summary={summary} />
    ) : (
      <Done
        {...shown}
        ending={await loadEnding(userId, day, tonight.tomorrow?.tonight ?? [])}
        coming={coming}
        morningLessons={morningLessonsOf(tonight)}
        summary={summary}
        calendar={<CalendarLink />}
      />
    );
  }
  const pause = begun || !isUnderWay(settings, day.date) ? null : await breakBefore(userId, day, finished, plan);
  const isEarly = !begun && finished.length < placementEvenings && evening.steps.some(({ kind }) => kind === 'lesson');
  return (
    <TonightSteps
      {...shown}
      summary={settings.interview === day.date && summary}
      accept={acceptOffer}
      pause={pause}
      offersPlacement={isEarly && settings.interview !== day.date && (await knownIdeas(userId)) === null}
    />
  );
}

function ChangedLessons({ changed }: { changed: Awaited<ReturnType<typeof changedLessons>> }) {
  const slugs = Object.keys(changed);
  if (slugs.length === 0) return null;
  const title = lessonBySlug(slugs[0]!)?.title;
  return (
    <p className="my-4 text-sm text-muted">
      {slugs.length === 1 ? (
        <>
          <Link href={`/lessons/${slugs[0]}`}>{title}</Link> has changed since you read it.
        </>
      ) : (
        <>
          <Link href="/lessons">{slugs.length} lessons</Link> have changed since you read them.
        </>
      )}
    </p>
  );
}

/** The server computes the runs, so that the page needs no engine. */
function WithoutPlan({ fence, children }: { readonly fence?: ReactNode; readonly children?: ReactNode }): ReactNode {
  const cards = firstCards.flatMap((id) => allCards().find((card) => card.id === id) ?? []);
  return (
    <Welcome cards={cards} runs={rushRuns()} fence={fence}>
      {children}
    </Welcome>
  );
}
