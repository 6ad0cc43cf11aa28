// How ready a learner is, topic by topic, and what to do next. Below: how often they are right when they are certain,
// and the levels.
import type { Metadata } from 'next';
import Link from 'next/link';
import { AtLevel } from '#components/lessons/at-level.tsx';
import { NewDay } from '#components/plan/new-day.tsx';
import { Calibration } from '#components/progress/calibration.tsx';
import { type CampaignPart, Levels } from '#components/progress/levels.tsx';
import { NextStep } from '#components/progress/next-step.tsx';
import { type Surprise, Surprises } from '#components/progress/surprises.tsx';
import { TopicTable } from '#components/progress/topic-table.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { breakLevels, repairLevels } from '#content/levels/index.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import { dayName } from '#lib/day.ts';
import { lessonAsking } from '#lib/node/course/lessons.ts';
import { minutesAt } from '#lib/node/course/mdx/minutes.ts';
import { pathLessons } from '#lib/node/course/path.ts';
import { interviewCourse } from '#lib/node/course/topics.ts';
import { loadDeck } from '#lib/node/server/plan/due-cards.ts';
import { loadPlan } from '#lib/node/server/plan/plan.ts';
import { eveningToPlan } from '#lib/node/server/plan/tonight.ts';
import { loadReadiness, type ReadinessNow } from '#lib/node/server/progress/readiness.ts';
import { answersWithSureness } from '#lib/node/server/quiz/quiz-answers.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { listLevelsWon } from '#lib/node/store/level-results.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import { listPredictions, type StoredPrediction } from '#lib/node/store/predictions.ts';
import type { Course } from '#lib/plan/readiness.ts';
import type { Plan, Step } from '#lib/plan/types.ts';
import { calibrationOf, firstOfEach } from '#lib/quiz/calibration.ts';
import { pose } from '#lib/quiz/prediction.ts';

export const metadata: Metadata = {
  title: 'Progress',
  description: 'What you should recall on the day of your interview, topic by topic, and what to do next.',
};
export const dynamic = 'force-dynamic';

const dayAndMonth = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'long', timeZone: 'UTC' });

export default async function ProgressPage() {
  const who = await viewer();
  if (!who) return <NothingYet />;
  const now = Date.now();
  const day = await learnerDay(now);
  const course = interviewCourse(await findDepth(who.id));
  const from = await eveningToPlan(who.id, now, day);
  const [ready, { settings, plan }, predictions, answers, deck, won] = await Promise.all([
    loadReadiness(who.id, course, now, day),
    loadPlan(who.id, from.now, from.day),
    listPredictions(who.id),
    answersWithSureness(who.id),
    loadDeck(who.id, day),
    listLevelsWon(who.id),
  ]);
  const judged = [...predictions, ...answers];
  const hasStudied = ready.rows.some(({ recalled, answered, said }) =>
    [recalled, answered, said].some(({ age }) => age !== null),
  );
  if (!hasStudied && deck.inDeck + judged.length + won.length === 0) return <NothingYet />;
  const isWon = new Set(won.map(({ level }) => level));
  const waitingIn = (slug: string) => deck.cards.filter(({ card, front }) => front && card.lesson === slug).length;
  const surprises = firstOfEach(predictions)
    .filter(({ sureness, correct }) => sureness === 3 && !correct)
    .toReversed()
    .flatMap((one) => surpriseOf(one, waitingIn) ?? []);
  const known = settings ? plan : { tonight: [cardsStep(deck.cards.map(({ card }) => card.id))], later: [] };
  const begins = beginnings(course, known, from.day.date, day.date);
  const date = ready.interview && dayAndMonth.format(Date.parse(ready.interview));
  return (
    <article className="page page-wide">
      <NewDay today={day} />
      <h1 className="mb-2 font-serif text-[2rem] leading-[1.15] font-[600] tracking-[-0.015em] text-balance md:text-[2.5rem]">
        {titleOf(ready)}
      </h1>
      {ready.next && <NextStep next={ready.next} />}
      <section aria-label="Topics" className="mt-8">
        <TopicTable rows={ready.rows} begins={begins} expected={date ? `Expected on ${date}` : 'Expected today'} />
        <p className="mt-3 max-w-[42rem] text-sm text-pretty text-muted">
          {date
            ? `Expected: the share of cards that you will still know on ${date}, without another review.`
            : 'Expected: the share of cards that you know today.'}{' '}
          It counts the {ready.cards} cards in the main lessons. A card that you have not seen counts as not known.
          {!date && (
            <>
              {' '}
              <Link href="/plan">Set your interview date</Link> to see a forecast for that day.
            </>
          )}
        </p>
        <p className="mt-3">
          <Link href="/review/stats">Card statistics</Link>: forecast, retention and study days.
        </p>
      </section>
      <section aria-labelledby="calibration" className="mt-14">
        <h2 id="calibration" className="mb-3 text-lg font-[600]">
          How often you are right when you are sure
        </h2>
        {judged.length > 0 ? (
          <Calibration rows={calibrationOf(judged)} />
        ) : (
          <p className="max-w-[42rem]">
            You have not predicted anything yet. Demos in the lessons ask you what will happen, and the{' '}
            <Link href="/quiz">quiz</Link> asks how sure you are.
          </p>
        )}
      </section>
      {surprises.length > 0 && (
        <section aria-labelledby="surprises" className="mt-12">
          <h2 id="surprises" className="mb-3 text-lg font-[600]">
            Certain and wrong
          </h2>
          <Surprises surprises={surprises} />
        </section>
      )}
      <section aria-labelledby="levels" className="mt-12">
        <h2 id="levels" className="mb-3 text-lg font-[600]">
          Levels
        </h2>
        <Levels
          parts={[
            partOf('/demos/break', 'Break it', 'broken, or shown to hold', breakLevels, isWon),
            partOf('/demos/fix', 'Fix it', 'repaired', repairLevels, isWon),
          ]}
        />
      </section>
    </article>
  );
}

/** Without a plan, only the due cards are known. */
const cardsStep = (cards: readonly string[]): Step => ({ kind: 'cards', cards, minutes: 0 });

/** For each topic, the evening on which its first card is asked or its first lesson is read: `tomorrow`. */
function beginnings(
  { topics }: Course,
  { tonight, later }: Pick<Plan, 'tonight' | 'later'>,
  first: string,
  today: string,
): Readonly<Record<string, string>> {
  const asked = new Set(tonight.flatMap((step) => (step.kind === 'cards' ? step.cards : [])));
  const evenings = [
    { date: first, lessons: tonight.flatMap((step) => (step.kind === 'lesson' ? [step.slug] : [])) },
    ...later,
  ];
  return Object.fromEntries(
    topics.flatMap(({ id, cards }) => {
      const begun = cards.some((card) => asked.has(card.id))
        ? evenings[0]
        : evenings.find(({ lessons }) => cards.some(({ lesson }) => lessons.includes(lesson)));
      return begun ? [[id, begun.date === today ? 'tonight' : dayName(begun.date, today)]] : [];
    }),
  );
}

/** When most cards were never seen, the predicted share would only say that. */
function titleOf({ seen, cards, expected, interview }: ReadinessNow): string {
  if (seen === 0) return 'You have not reviewed a card yet';
  if (seen * 2 < cards) return `You have seen ${seen} of ${cards} cards`;
  return `You should recall ${Math.round(expected * 100)}% ${interview ? 'on the day' : 'today'}`;
}

function NothingYet() {
  const [first] = pathLessons();
  return (
    <article className="page">
      <PageHeader title="Progress">
        <p>Read a lesson and review its cards. This page then shows how much you will recall in your interview.</p>
      </PageHeader>
      {first && (
        <Link href={`/lessons/${first.slug}`} className={`${buttonClass('primary')} max-md:min-h-13 max-md:w-full`}>
          <AtLevel text={(depth) => `Read the first lesson, ${minutesAt(first.sections, depth)} min`} />
        </Link>
      )}
    </article>
  );
}

function partOf(
  href: string,
  name: string,
  done: string,
  levels: readonly { readonly id: string; readonly title: string }[],
  isWon: ReadonlySet<string>,
): CampaignPart {
  const open = levels.find(({ id }) => !isWon.has(id));
  return {
    href,
    name,
    done,
    won: levels.filter(({ id }) => isWon.has(id)).length,
    of: levels.length,
    next: open ? { href: `${href}/${open.id}`, title: open.title } : null,
  };
}

/** Null if the course no longer asks this. */
function surpriseOf(
  { key, demo, question, given }: StoredPrediction,
  waitingIn: (slug: string) => number,
): Surprise | null {
  const [scenario, lesson] = [scenarioById(demo), lessonAsking(demo, question)];
  if (!scenario || !lesson) return null;
  const { ask, told, options } = pose(scenario, question);
  return {
    key,
    ask,
    told,
    given: options.find(({ id }) => id === given)?.text ?? given,
    demo: { id: scenario.id, title: scenario.title },
    lesson: { slug: lesson.slug, title: lesson.title },
    waiting: waitingIn(lesson.slug),
  };
}
