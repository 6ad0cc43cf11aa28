import Link from 'next/link';
import { modelOf } from '#components/demo/demo-by-id.tsx';
import { Done } from '#components/home/done.tsx';
import { FirstMinute } from '#components/home/first-minute.tsx';
import { Tonight as TonightSteps } from '#components/home/tonight.tsx';
import { CalendarLink } from '#components/plan/calendar-link.tsx';
import { NewDay } from '#components/plan/new-day.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { scenarioById } from '#content/scenarios/index.ts';
import { cardsOf } from '#lib/cards/card.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { namedLevels } from '#lib/node/course/path.ts';
import { namesOfCourse } from '#lib/node/course/plan-names.ts';
import { changedLessons } from '#lib/node/server/lessons/reading.ts';
import { dueCount } from '#lib/node/server/plan/due-cards.ts';
import { loadTonight, type Tonight } from '#lib/node/server/plan/tonight.ts';
import { isReturning } from '#lib/node/server/progress/progress.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { findSettings, type StoredSettings } from '#lib/node/store/plans.ts';
import { currentStep } from '#lib/plan/shown.ts';
import { startEvening } from './plan/actions.ts';
import { Setup } from './plan/setup.tsx';

export const dynamic = 'force-dynamic';

const firstCards = ['seat-14a-window', 'recall-ttl-too-short', 'recall-fencing-token'];
const firstDemos = ['seat-14a', 'seat-14a-locked', 'seat-14a-paused', 'seat-14a-fenced'];

/** A visitor who has just kept their first cards is still in the introduction, so the page must not change yet. */
const firstVisitMs = 10 * 60_000;

export default async function HomePage() {
  const who = await viewer();
  const now = Date.now();
  const settings = who && (await findSettings(who.id));
  if (!who || (!settings && who.guest && !(await isReturning(who.id, firstVisitMs, now)))) return <Newcomer />;
  const day = await learnerDay(now);
  const changed = await changedLessons(who.id);
  if (settings) {
    const tonight = await loadTonight(who.id, now, day, namedLevels);
    return (
      <>
        <NewDay today={day} />
        <Planned {...tonight} settings={settings} guest={who.guest} changed={changed} />
      </>
    );
  }
  const due = await dueCount(who.id, day);
  return (
    <article className="page page-wide">
      <Setup />
      {due > 0 && (
        <p className="mt-6">
          {cardsOf(due)} {due === 1 ? 'is' : 'are'} due. <Link href="/review">Review</Link>
        </p>
      )}
      <ChangedLessons changed={changed} />
    </article>
  );
}

/** The home page of a learner with a plan. It puts the next step first. */
function Planned({
  guest,
  changed,
  ...tonight
}: Tonight & {
  settings: StoredSettings;
  guest: boolean;
  changed: Awaited<ReturnType<typeof changedLessons>>;
}) {
  const { plan, evening, begun } = tonight;
  const names = namesOfCourse();
  const isOver = begun && currentStep(evening) < 0;
  const shown = { ...tonight, names, start: startEvening };
  return (
    <article className="page page-wide">
      {isOver || plan.tonight.length + evening.steps.length === 0 ? (
        <Done {...shown} calendar={<CalendarLink />} />
      ) : (
        <TonightSteps {...shown} />
      )}
      <ChangedLessons changed={changed} />
      {guest && (
        <p className="mt-10 text-sm text-muted">
          Saved for this browser. <Link href="/sign-up">Add an account</Link> to use other devices.
        </p>
      )}
    </article>
  );
}

function ChangedLessons({ changed }: { changed: Awaited<ReturnType<typeof changedLessons>> }) {
  const slugs = Object.keys(changed);
  if (slugs.length === 0) return null;
  const title = lessonBySlug(slugs[0]!)?.title;
  return (
    <p className="mt-10 text-sm text-muted">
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

function Newcomer() {
  const cards = firstCards.flatMap((id) => allCards().find((card) => card.id === id) ?? []);
  const demos = firstDemos.flatMap((id) => {
    const scenario = scenarioById(id);
    return scenario ? [{ scenario, model: modelOf(scenario) }] : [];
  });
  return (
    <article className="page page-wide">
      <PageHeader title="Seat 14A has been sold 47 times.">
        <p>Distributed locks for your system-design interview. Watch each one break.</p>
      </PageHeader>
      <FirstMinute cards={cards} demos={demos} />
    </article>
  );
}
