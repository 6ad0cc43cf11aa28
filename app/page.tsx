import { Done } from '#components/home/done.tsx';
import { GoodLuck, HowDidItGo } from '#components/home/ending.tsx';
import { Tonight as TonightSteps } from '#components/home/tonight.tsx';
import { CalendarLink } from '#components/plan/calendar-link.tsx';
import { NewDay } from '#components/plan/new-day.tsx';
import { LastMorningSummary } from '#components/progress/last-morning.tsx';
import { RefreshOnBack } from '#components/progress/refresh-on-back.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import type { LocalDay } from '#lib/day.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { namesOfCourse } from '#lib/node/course/plan-names.ts';
import { changedLessons } from '#lib/node/server/lessons/reading.ts';
import { loadEnding } from '#lib/node/server/plan/ending.ts';
import { breakBefore } from '#lib/node/server/plan/history.ts';
import { isUnderWay } from '#lib/node/server/plan/plan.ts';
import { knownIdeas } from '#lib/node/server/plan/taught.ts';
import { loadTonight, morningLessonsOf, wholePlan } from '#lib/node/server/plan/tonight.ts';
import { loadLastMorning } from '#lib/node/server/progress/last-morning.ts';
import { loadOverview } from '#lib/node/server/progress/overview.ts';
import { readSettings } from '#lib/node/server/request/reads.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import type { StoredSettings } from '#lib/node/store/plans.ts';
import { isOver } from '#lib/plan/dates.ts';
import { currentStep } from '#lib/plan/shown.ts';
import { HomeWithoutPlan, loadFence, VisitorHome } from './home-without-plan.tsx';
import { acceptOffer, endPlan, startEvening } from './plan/actions.ts';

export const dynamic = 'force-dynamic';

/** Later, the plan has taught most of what the placement test asks. */
const placementEvenings = 2;

export default async function HomePage() {
  const who = await viewer();
  const now = Date.now();
  if (!who) return <VisitorHome />;
  const settings = await readSettings(who.id);
  const day = await learnerDay(now);
  const changed = await changedLessons(who.id);
  if (settings && !settings.isStopped) {
    return (
      <article className="page page-wide">
        <NewDay today={day} refreshesOnReturn />
        <RefreshOnBack renderedAt={now} />
        <Planned userId={who.id} settings={settings} now={now} day={day} />
        <ChangedLessons changed={changed} />
        {who.guest && (
          <p className="mt-10 text-sm text-muted">
            Saved without an account. <Anchor href="/phone">Open on my phone</Anchor> or{' '}
            <Anchor href="/sign-up">sign up</Anchor>.
          </p>
        )}
      </article>
    );
  }
  return (
    <HomeWithoutPlan
      userId={who.id}
      settings={settings}
      now={now}
      day={day}
      note={<ChangedLessons changed={changed} />}
    />
  );
}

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
    fence: !morning && (await loadFence(userId, overview, day)),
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
          <Anchor href={`/lessons/${slugs[0]}`}>{title}</Anchor> has changed since you read it.
        </>
      ) : (
        <>
          <Anchor href="/lessons">{slugs.length} pages of the lessons</Anchor> have changed since you read them.
        </>
      )}
    </p>
  );
}
