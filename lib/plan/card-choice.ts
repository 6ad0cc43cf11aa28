// Chooses tonight's cards. With a date: those that gain the most recall for that morning for each second. Without one:
// plain spaced repetition.
import { highestFirst, inTurns, urgencyOf } from '#lib/cards/schedule/priority.ts';
import { isDue, isNew, newCardsPerDay } from '#lib/cards/schedule/queue.ts';
import { retrievability } from '#lib/cards/schedule/schedule.ts';
import type { Day } from '#lib/day.ts';
import { secondsFor, secondsForNew, worthTonight } from './look-ahead.ts';
import type { PlanCard } from './types.ts';

/** Length of time, or a point in time since 1970, in real milliseconds. */
type Ms = number;

export type CardQuestion = {
  readonly cards: readonly PlanCard[];
  readonly now: Ms;
  /** When the cards must be known; null without a date. */
  readonly interview: Ms | null;
  readonly day: Day;
  readonly minutes: number;
  /** Cards that were new today. */
  readonly begunToday?: number | undefined;
  /** Time for cards on an average evening after tonight; the same as tonight by default. */
  readonly laterMinutes?: number;
};

type CardChoice = {
  /** In the order in which they are asked. */
  readonly cards: readonly string[];
  /** Includes repetitions on the same evening. */
  readonly minutes: number;
};

const dayMs = 86_400_000;
/** Learners miss some evenings, so only a part of the coming time counts. */
const eveningsKept = 0.85;
/**
 * Cards recalled for each second. A review that gains less is not worth its time, even on an evening with time left.
 */
const minGain = 1e-4;
/** The time until the interview never counts as less than this. */
const minDays = 0.05;

/** Seconds for a card tonight, with repetitions. */
export function secondsOf(card: PlanCard, now: Ms): number {
  return isNew(card) ? secondsForNew : secondsFor(retrievability(card.memory!, now));
}

export function chooseCards(question: CardQuestion): CardChoice {
  const { interview, minutes, now } = question;
  const best = interview === null ? dueFirst(question) : bestFirst(question, interview);
  const ordered = new Set([...question.cards.filter(({ first }) => first), ...inTurns(best, ({ id }) => id)]);
  const limit = minutes * 60;
  const cards: string[] = [];
  let seconds = 0;
  for (const card of ordered) {
    const cost = secondsOf(card, now);
    // Stop at the first card that is too long instead of trying shorter ones, so that knowing a card already only makes
    // room for others. The last card may end a little after the time, as often as it ends a little before.
    if (seconds + cost / 2 > limit) break;
    seconds += cost;
    cards.push(card.id);
  }
  return { cards, minutes: seconds / 60 };
}

/** What is due today, by what matters, then new cards. */
function dueFirst({ cards, day, begunToday = 0 }: CardQuestion): readonly PlanCard[] {
  const due = cards.filter((card) => !isNew(card) && isDue(card.memory!, day));
  const fresh = highestFirst(
    inTurns(cards.filter(isNew), ({ id }) => id),
    ({ first }) => (first ? 1 : 0),
  );
  return [
    ...highestFirst(due, ({ memory, importance = 1 }) => importance * urgencyOf(memory!, day)),
    ...fresh.slice(0, Math.max(0, newCardsPerDay - begunToday)),
  ];
}

function bestFirst(question: CardQuestion, interview: Ms): readonly PlanCard[] {
  const { cards, now, day, minutes, laterMinutes = minutes } = question;
  const evenings = Math.max(1, Math.floor((interview - day.start) / dayMs));
  const known = cards.filter((card) => !isNew(card));
  const fresh = cards.filter(isNew);
  const worth = worthTonight(
    known.map(({ memory }) => memory!),
    fresh.length,
    now,
    {
      evenings,
      days: Math.max(minDays, (interview - now) / dayMs),
      seconds: 60 * (minutes + laterMinutes * eveningsKept * (evenings - 1)),
    },
  );
  return [
    ...known.map((card, index) => ({ card, gain: worth.known[index]! / secondsOf(card, now) })),
    ...fresh.map((card) => ({ card, gain: worth.fresh / secondsForNew })),
  ]
    .filter(({ gain }) => gain > minGain)
    .sort((one, two) => two.gain * (two.card.importance ?? 1) - one.gain * (one.card.importance ?? 1))
    .map(({ card }) => card);
}
