// How ready a learner is, measured against their plan and their spoken answers. Below: how often they are right when
// they are certain, and the puzzles.

import type { Metadata } from 'next';
import Link from 'next/link';
import { AtLevel } from '#components/lessons/at-level.tsx';
import { NewDay } from '#components/plan/new-day.tsx';
import { Calibration } from '#components/progress/calibration.tsx';
import { type QuestionRow, Questions } from '#components/progress/questions.tsx';
import { type Surprise, Surprises } from '#components/progress/surprises.tsx';
import { TopicTable } from '#components/progress/topic-table.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import { exercises } from '#content/exercises/index.ts';
import { breakPuzzles, repairPuzzles } from '#content/puzzles/index.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import { cardsOf } from '#lib/cards/card.ts';
import { defaultDepth, depthNames } from '#lib/cards/depth.ts';
import { dayName } from '#lib/day.ts';
import { lessonAsking } from '#lib/node/course/lessons.ts';
import { minutesAt } from '#lib/node/course/mdx/minutes.ts';
import { pathLessons, pathParts } from '#lib/node/course/path.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { interviewCourse } from '#lib/node/course/topics.ts';
import { loadDeck } from '#lib/node/server/plan/due-cards.ts';
import { isUnderWay } from '#lib/node/server/plan/plan.ts';
import { loadTonight, wholePlan } from '#lib/node/server/plan/tonight.ts';
import { loadReadiness, type ReadinessNow } from '#lib/node/server/progress/readiness.ts';
import { loadSpoken } from '#lib/node/server/progress/spoken.ts';
import { answersWithSureness } from '#lib/node/server/quiz/quiz-answers.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { listExerciseResults } from '#lib/node/store/exercise-work.ts';
import { listPredictions, type StoredPrediction } from '#lib/node/store/predictions.ts';
import { listPuzzlesWon } from '#lib/node/store/puzzle-results.ts';
import { eveningsOf, topicsOf } from '#lib/plan/posts.ts';
import type { Course } from '#lib/plan/readiness.ts';
import { cardsIn, type Evening, ranks } from '#lib/plan/types.ts';
import { calibrationOf, firstOfEach } from '#lib/quiz/calibration.ts';
import { pose } from '#lib/quiz/prediction.ts';

export const metadata: Metadata = {
  title: 'Progress',
  description: 'Which questions you can answer, and what you should recall on the day of your interview.',
};
export const dynamic = 'force-dynamic';

const dayAndMonth = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'long', timeZone: 'UTC' });

export default async function ProgressPage() {
  const who = await viewer();
  if (!who) return <NothingYet />;
  const now = Date.now();
  const day = await learnerDay(now);
  const tonight = await loadTonight(who.id, now, day);
  const { settings } = tonight;
  const level = settings?.level ?? defaultDepth;
  const { finished = [], coming = [] } = settings ? await wholePlan(who.id, settings, tonight) : {};
  const planned = plannedIds(isUnderWay(settings, day.date) || settings?.interview === day.date ? coming : null);
  const course = interviewCourse(level, planned);
  const [ready, spoken, predictions, answers, deck, won, results] = await Promise.all([
    loadReadiness(who.id, course, now, day),
    loadSpoken(who.id, level),
    listPredictions(who.id),
    answersWithSureness(who.id),
    loadDeck(who.id, day),
    listPuzzlesWon(who.id),
    listExerciseResults(who.id),
  ]);
  const judged = [...predictions, ...answers];
  const hasStudied = ready.rows.some(({ recalled, answered, said }) =>
    [recalled, answered, said].some(({ age }) => age !== null),
  );
  if (!settings && !hasStudied && deck.inDeck + judged.length + won.length + results.length === 0)
    return <NothingYet />;
  const isWon = new Set(won.map(({ puzzle }) => puzzle));
  const isPassed = new Set(results.flatMap(({ exercise, isPassed }) => (isPassed ? exercise : [])));
  const waitingIn = (slug: string) => deck.cards.filter(({ card, front }) => front && card.lesson === slug).length;
  const surprises = firstOfEach(predictions)
    .filter(({ sureness, correct }) => sureness === 3 && !correct)
    .toReversed()
    .flatMap((one) => surpriseOf(one, waitingIn) ?? []);
  const begins = beginnings(course, coming, day.date);
  const questions = allQuestions().flatMap(({ id, title }): readonly QuestionRow[] => {
    const evening = coming.find(({ steps }) => topicsOf(steps.filter(({ kind }) => kind === 'answer')).includes(id));
    const unsaid = planned.has(id) && { canAnswer: false, state: evening ? whenIs(evening.date, day.date) : 'not yet' };
    const row = spoken.questions.get(id) ?? unsaid;
    return row ? [{ id, title, ...row }] : [];
  });
  const evenings = finished.length + coming.filter(({ date }) => date !== settings?.interview).length;
  const date = ready.interview && dayAndMonth.format(Date.parse(ready.interview));
  return (
    <article className="page page-wide">
      <NewDay today={day} />
      <h1 className="mb-2 font-serif text-[2rem] leading-[1.15] font-[600] tracking-[-0.015em] text-balance md:text-[2.5rem]">
        {questions.length > 0
          ? `You can answer ${questions.filter(({ canAnswer }) => canAnswer).length} of ${questions.length} questions`
          : 'Progress'}
      </h1>
      <p className="text-[1.0625rem] text-pretty text-muted md:text-lg">
        At {depthNames[level].toLowerCase()} level.{' '}
        {ready.interview && `${finished.length} of ${eveningsOf(evenings)} done. `}
        {recallInWords(ready)} {spoken.mock}
      </p>
      <Link href="/" className={`${buttonClass('primary')} mt-6 mb-8 max-md:min-h-13 max-md:w-full`}>
        {settings ? 'Back to tonight' : 'Plan my evenings'}
      </Link>
      <Questions rows={questions} />
      <section aria-label="Topics" className="mt-8">
        <TopicTable
          rows={ready.rows.filter(({ recalled, answered, said }) => recalled.of + answered.of + said.of > 0)}
          begins={begins}
          expected={date ? `Expected on ${date}` : 'Expected today'}
        />
        <p className="mt-3 max-w-[42rem] text-sm text-pretty text-muted">
          {date
            ? `Expected: the share of cards that you will still know on ${date}, without another review.`
            : 'Expected: the share of cards that you know today.'}{' '}
          It counts the {ready.cards} cards of your plan. A card that you have not seen counts as not known.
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
      <p className="mt-10">
        <Link href="/practice/puzzles">Puzzles</Link> solved. Break it: {solved(breakPuzzles, isWon)}. Fix it:{' '}
        {solved(repairPuzzles, isWon)}. Find the bug: {solved(exercises, isPassed)}.
      </p>
    </article>
  );
}

/** The cards and questions of the coming evenings. Without a date, those that interviews ask often. */
function plannedIds(coming: readonly Evening[] | null): ReadonlySet<string> {
  const steps = coming?.flatMap((evening) => evening.steps);
  if (steps) return new Set([...cardsIn(steps), ...topicsOf(steps.filter(({ kind }) => kind === 'answer'))]);
  const often = pathParts().filter(({ rank }) => rank <= ranks.often);
  return new Set(
    often.flatMap((part) =>
      part.kind === 'reading' ? part.cards.map(({ id }) => id) : part.kind === 'answer' ? part.question : [],
    ),
  );
}

const whenIs = (date: string, today: string): string => (date === today ? 'tonight' : dayName(date, today));

/** For each topic, the evening on which its first card is asked: `tomorrow`. */
function beginnings({ topics }: Course, coming: readonly Evening[], today: string): Readonly<Record<string, string>> {
  return Object.fromEntries(
    topics.flatMap(({ id, cards }) => {
      const first = coming.find(({ steps }) => cards.some((card) => cardsIn(steps).includes(card.id)));
      return first ? [[id, whenIs(first.date, today)]] : [];
    }),
  );
}

/** While cards are still to come, the predicted share would only say that. */
function recallInWords({ seen, cards, expected, interview }: ReadinessNow): string {
  if (seen < cards) return `You have learnt ${seen} of ${cardsOf(cards)}.`;
  return cards > 0
    ? `You should recall ${Math.round(expected * 100)}% of your cards ${interview ? 'on the day' : 'today'}.`
    : '';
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
          <AtLevel text={(depth) => `Read the first lesson, ${minutesAt(first.passages, depth)} min`} />
        </Link>
      )}
    </article>
  );
}

function solved(puzzles: readonly { readonly id: string }[], ids: ReadonlySet<string>): string {
  return `${puzzles.filter(({ id }) => ids.has(id)).length} of ${puzzles.length}`;
}

/** Null if the course no longer asks this. */
function surpriseOf(
  { key, demo, question, given }: StoredPrediction,
  waitingIn: (slug: string) => number,
): Surprise | null {
  const scenario = scenarioById(demo);
  const lesson = lessonAsking(demo, question);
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
