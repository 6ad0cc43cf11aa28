// The plan: what to do tonight, what the evenings until the interview are for, and what has no time. It is computed
// from the learner's progress each time. So a missed evening leaves no debt: the remaining work is spread over the
// remaining evenings.
import { isOwnId } from '#lib/cards/card.ts';
import { isDue, isNew } from '#lib/cards/schedule/queue.ts';
import { retrievability } from '#lib/cards/schedule/schedule.ts';
import { addDays, daysBetween } from '#lib/day.ts';
import { leftOutOf, lessonMinutes, type Pace, paceOf, whatFits } from './capacity.ts';
import { chooseCards, secondsOf } from './card-choice.ts';
import { fillEvening, lastEvenings, type Path, type Taken } from './evening.ts';
import { secondsForNew } from './look-ahead.ts';
import { minutesOf, wholeMinutes } from './minutes.ts';
import { needsFirstAnswer, questionsToAsk, weaknessOf } from './question-choice.ts';
import { readFor } from './reading.ts';
import type { LaterEvening, Plan, PlanInput, PracticeQuestion, Step } from './types.ts';

const hourMs = 3_600_000;
/** An interview is expected at 9 in the morning. The learner's day begins at 4. */
const afterDayStart = 5 * hourMs;
const cardsOnTheDay = 10;
/** The plan looks at most a year ahead. */
const maxEvenings = 366;

export function planFrom(input: PlanInput): Plan {
  const { settings, today, now, questions, cards, begunToday } = input;
  const days = settings.interview === null ? -1 : daysBetween(today.date, settings.interview);
  const untaught = !input.hasRead && questions.every(({ said }) => said === null);
  const interview = days < 0 ? null : today.start + days * 24 * hourMs + afterDayStart;
  // A learner who starts on the day itself still gets the best use of the time.
  const isLast = days === 0 && !untaught && cards.some((card) => !isNew(card));
  const evenings = days < 0 ? Number.POSITIVE_INFINITY : Math.min(isLast ? 0 : Math.max(1, days), maxEvenings);
  const pace = paceOf(settings.minutes, questions, interview === null ? dueMinutes(input) : 0);
  const kept = whatFits(pace, evenings, input, untaught);
  const leftOut = leftOutOf(pace, evenings, input, kept);
  if (isLast) return { tonight: cardsOfTheDay(input), later: [], leftOut };

  const path: Path = {
    lessons: kept.lessons,
    questions,
    firstTime: new Set(kept.questions.map(({ id }) => id)),
    out: {
      lessonMinutes: lessonMinutes(input.lessons.slice(kept.lessons.length)),
      questions: leftOut.questions.length,
    },
  };
  const inDeck = cards.reduce((sum, card) => sum + secondsOf(card, now), 0);
  const toLearn = cardsBrought(input, path.lessons[0]?.slug).length * secondsForNew;
  const { taken, after } = fillEvening(path, pace, {
    date: today.date,
    left: evenings,
    cards: (inDeck + toLearn) / 60,
    untaught,
  });
  const later = laterEvenings(after, pace, today.date, evenings);
  const laterCards = later.reduce((sum, evening) => sum + evening.cards, 0) / Math.max(1, later.length);
  const isShort = leftOut.lessons.length + leftOut.cards > 0;
  const choose = (minutes: number) => {
    const choice = chooseCards({
      ...{ cards, now, interview, minutes, begunToday },
      day: today,
      laterMinutes: laterCards,
    });
    return choice.cards.length > 0 ? cardStep(choice.cards, choice.minutes) : null;
  };
  return { tonight: stepsOf(input, pace, taken, { choose, isShort }), later, leftOut };
}

/** Own cards do not count, so that an imported deck takes no time from the lessons. */
function dueMinutes({ cards, now, today }: PlanInput): number {
  const due = cards.filter((card) => !isOwnId(card.id) && !isNew(card) && isDue(card.memory!, today));
  return due.reduce((sum, card) => sum + secondsOf(card, now), 0) / 60;
}

/** Cards that enter the deck once this lesson is read. */
function cardsBrought({ lessons, cards }: PlanInput, slug: string | undefined): readonly string[] {
  const known = new Set(cards.map(({ id }) => id));
  return lessons.find((lesson) => lesson.slug === slug)?.cards.filter((id) => !known.has(id)) ?? [];
}

const cardStep = (cards: readonly string[], minutes: number): Step => ({
  kind: 'cards',
  cards,
  minutes: wholeMinutes(minutes),
});

function answerStep({ id, minutes, said }: PracticeQuestion): Step {
  const weakness = said && weaknessOf(said);
  return { kind: 'answer', question: id, minutes: wholeMinutes(minutes), ...(weakness ? { weakness } : {}) };
}

/** On the day of the interview: a few of the most faded cards, and nothing else. */
function cardsOfTheDay({ cards, now, today }: PlanInput): readonly Step[] {
  const faded = cards
    .filter((card) => !isNew(card) && (card.memory?.lastReview ?? 0) < today.start)
    .map((card) => ({ card, recall: retrievability(card.memory!, now) }))
    .sort((one, two) => one.recall - two.recall)
    .slice(0, cardsOnTheDay)
    .map(({ card }) => card);
  const seconds = faded.reduce((sum, card) => sum + secondsOf(card, now), 0);
  const ids = faded.map(({ id }) => id);
  return ids.length > 0 ? [cardStep(ids, seconds / 60)] : [];
}

/** Cards come first, in the time that the path leaves. The rest goes to a level, more answers, or more reading. */
function stepsOf(
  input: PlanInput,
  pace: Pace,
  taken: Taken,
  { choose, isShort }: { readonly choose: (minutes: number) => Step | null; readonly isShort: boolean },
): readonly Step[] {
  const steps: Step[] = [
    ...taken.read.map((reading): Step => ({ kind: 'lesson', ...reading })),
    ...taken.answers.map(answerStep),
  ];
  const free = () => pace.minutes - minutesOf(steps);
  const level = input.levels[0];
  const addLevel = (room: number) => {
    if (level && wholeMinutes(level.minutes) <= room && !steps.some(({ kind }) => kind === 'level')) {
      steps.push({ kind: 'level', level: level.id, minutes: wholeMinutes(level.minutes) });
    }
  };
  // A level helps less in the interview than a lesson or question that would be left out for it.
  if (taken.read.length === 0 && !isShort && isLevelEvening(input)) addLevel(free() - pace.forCards / 2);
  const cards = free() > 0 ? choose(free()) : null;
  if (cards) steps.unshift(cards);
  learnWhatWasRead(input, steps, free());
  if (taken.read.length === 0) steps.push(...begunLesson(input, free()));
  if (!isShort) addLevel(free());
  for (const answer of moreAnswers(input, taken)) if (answer.minutes <= free()) steps.push(answer);
  return steps;
}

/** While the deck is small, there is time to learn the cards of the lesson just read. */
function learnWhatWasRead(input: PlanInput, steps: Step[], free: number): void {
  const at = steps.findLastIndex((step) => step.kind === 'lesson' && step.until === null);
  const lesson = steps[at];
  if (lesson?.kind !== 'lesson') return;
  const brought = cardsBrought(input, lesson.slug).slice(0, Math.max(0, Math.floor((free * 60) / secondsForNew)));
  if (brought.length === 0) return;
  // New cards do not have to come before the lesson, so one step has all of them.
  const [first] = steps;
  const fresh = new Set(input.cards.filter(isNew).map(({ id }) => id));
  const isFresh = first?.kind === 'cards' && first.cards.every((id) => fresh.has(id));
  const cards = isFresh ? [...first.cards, ...brought] : brought;
  steps.splice(at + 1, 0, cardStep(cards, (cards.length * secondsForNew) / 60));
  if (isFresh) steps.shift();
}

/** Every third evening has a level once the lessons leave time, except the last ones before the interview. */
function isLevelEvening({ today, settings }: PlanInput): boolean {
  const left = settings.interview === null ? -1 : daysBetween(today.date, settings.interview);
  return daysBetween('2026-01-01', today.date) % 3 === 0 && (left < 0 || left > lastEvenings);
}

/** When no whole lesson fits any more: the beginning of the one that interviews ask most. */
function begunLesson({ lessons }: PlanInput, free: number): readonly Step[] {
  if (free <= 0) return [];
  const { read } = readFor(lessons.slice(0, 1), { aim: free, pace: 0, minMinutes: 0, maxMinutes: free });
  return read.map((reading): Step => ({ kind: 'lesson', ...reading }));
}

function moreAnswers({ questions, today }: PlanInput, taken: Taken) {
  const others = questions.filter((question) => !taken.answers.some(({ id }) => id === question.id));
  const unsaid = others.filter(needsFirstAnswer);
  const asked = questionsToAsk(others, { date: today.date, count: others.length, minUnsaid: 0, unsaid });
  return asked.map(answerStep);
}

function laterEvenings(start: Path, pace: Pace, today: string, evenings: number): readonly LaterEvening[] {
  if (!Number.isFinite(evenings)) return [];
  const later: LaterEvening[] = [];
  let path = start;
  for (let day = 1; day < evenings; day += 1) {
    const date = addDays(today, day);
    const { taken, after } = fillEvening(path, pace, { date, left: evenings - day, cards: Number.POSITIVE_INFINITY });
    path = after;
    const [lesson, answer] = [
      minutesOf(taken.read),
      taken.answers.reduce((sum, answer) => sum + wholeMinutes(answer.minutes), 0),
    ];
    later.push({
      date,
      cards: Math.max(0, pace.minutes - lesson - answer),
      lesson,
      answer,
      lessons: taken.read.map(({ slug }) => slug),
      questions: taken.answers.map(({ id }) => id),
    });
  }
  return later;
}
