// Picks the cards of today's review from a whole deck, on the server and offline alike: those of the plan, or else
// today's share.
import { State } from 'ts-fsrs';
import type { Day } from '#lib/day.ts';
import { isOwnId, isQuestionId } from '../card.ts';
import { secondsPerCard } from './effort.ts';
import { isFreshMistake, isWaitingMistake, placeAsMistake } from './mistake.ts';
import type { DeckEntry, Priorities } from './priority.ts';
import { isDue, isNew, type QueuedCard } from './queue.ts';
import { isBroughtToday, isGradedToday, shareOf } from './share.ts';
import { noteOf, onePerNote } from './siblings.ts';

/** The cards of the step that a plan asks next, with those that are finished. Grades count from `since`. */
export type Planned = {
  readonly date: string;
  readonly cards: readonly string[];
  readonly since: number;
  /** The learner has started tonight's evening. */
  readonly isBegun?: boolean;
  /** The date of the interview that the plan leads to. */
  readonly interview?: string;
  /** The plan has ended, and asks nothing. */
  readonly isStopped?: boolean;
  /** Cards that the learner has taken up since then fall due as they do without a plan. */
  readonly stoppedAt?: number | undefined;
};

export type Learner = Priorities & { readonly minutes: number; readonly planned: Planned | null };

export type Review<E> = {
  /** For `front`, `last` and `ahead`, see the queue. */
  readonly cards: readonly (E & Pick<QueuedCard, 'front' | 'last' | 'ahead'>)[];
  /** When the next card after these comes, always on a later day; null when there is none. */
  readonly nextDue: number | null;
  /** The fewest evenings that the due cards left for later need; 0 without a backlog. */
  readonly sharedOver: number;
  /** Present during a plan. */
  readonly planned?: Planned;
};

export const cardsPerMore = 8;
/** Earlier than this before the interview, a look at a card that is not due adds little. */
export const maxEveningsForFaded = 7;

/** A plan asks a card once in an evening, whatever its grade, unless a miss has made it due again. */
export function isFinished(
  { memory, aside, missedAt = -1 }: Pick<DeckEntry, 'memory' | 'aside' | 'missedAt'>,
  since: number,
): boolean {
  return aside === true || (memory !== null && (memory.lastReview ?? 0) >= since && memory.due > missedAt);
}

/** A new card that was known today. The scheduler would ask it again in ten minutes, but it waits for tomorrow. */
export function isKnownToday({ memory }: Pick<DeckEntry, 'memory'>, today: Day): boolean {
  return memory?.state === State.Learning && memory.learningSteps > 0 && (memory.lastReview ?? 0) >= today.start;
}

/** Whether a card that is due still needs an answer today. Missing or keeping it again outweighs having known it. */
export function isUnsettled(entry: DeckEntry, today: Day): boolean {
  const { memory, broughtAt = 0 } = entry;
  return !isKnownToday(entry, today) || isWaitingMistake(entry, today) || broughtAt > (memory?.lastReview ?? 0);
}

/** With the marks by which a session orders it. A step of a running evening begins with all of its mistakes. */
export function asDealt<E extends DeckEntry>(
  entry: E,
  today: Day,
  plan: Planned | null = null,
): Review<E>['cards'][number] {
  const opensStep = plan?.isBegun && plan.cards.includes(entry.card.id) && isWaitingMistake(entry, today);
  return {
    ...entry,
    ...(opensStep ? { front: true } : placeAsMistake(entry, today)),
    ...(entry.memory && (!isDue(entry.memory, today) || isKnownToday(entry, today)) ? { ahead: true } : {}),
  };
}

export const isFreshQuestion = (entry: DeckEntry, today: Day): boolean =>
  isQuestionId(entry.card.id) && isFreshMistake(entry, today);

/**
 * Leaves out the questions that were missed today outside Cards. Only a later day can close them, so they come first
 * tomorrow. On the day of the interview nothing can wait.
 */
export function withoutFreshQuestions<E extends DeckEntry>(
  deck: readonly E[],
  { planned }: Learner,
  today: Day,
): readonly E[] {
  if (planned?.interview === today.date) return deck;
  return deck.filter((entry) => !isFreshQuestion(entry, today));
}

/**
 * Leaves out the questions whose mistake a right answer would close, if a recall card of the course was `seen` before
 * and may have given that answer away. They come first tomorrow. On the day of the interview nothing can wait.
 */
export function withoutGivenAway<E extends DeckEntry>(
  entries: readonly E[],
  seen: readonly Pick<DeckEntry, 'card'>[],
  planned: Planned | null,
  today: Day,
): readonly E[] {
  const hasSeenAnswers = seen.some(({ card }) => !isQuestionId(card.id) && !isOwnId(card.id));
  if (!planned || planned.isStopped || planned.interview === planned.date || !hasSeenAnswers) return entries;
  return entries.filter(({ card, missedAt = today.start }) => !isQuestionId(card.id) || missedAt >= today.start);
}

/** A step gets no more cards than it promised. Other mistakes, and cards made or kept today, come right after it. */
function plannedCards<E extends DeckEntry>(
  deck: readonly E[],
  share: readonly E[],
  planned: Planned,
  today: Day,
): readonly E[] {
  const byId = new Map(deck.map((entry) => [entry.card.id, entry]));
  const isOpen = (entry: E): boolean => !isFinished(entry, planned.since);
  const step = planned.cards.flatMap((id) => byId.get(id) ?? []);
  const left = step.filter(isOpen);
  // A step of nothing but today's misses waits for its evening, or Cards would open on the quiz that was just taken.
  const waits =
    !planned.isBegun && planned.interview !== today.date && step.every((one) => isFreshQuestion(one, today));
  if (left.length > 0 && !waits) return left;
  const after = share.filter(
    (entry) => isWaitingMistake(entry, today) || (isBroughtToday(entry, today) && isOpen(entry)),
  );
  return withoutGivenAway(
    after,
    deck.filter((entry) => isGradedToday(entry, today)),
    planned,
    today,
  );
}

function nextDueOf(deck: readonly DeckEntry[], asked: ReadonlySet<DeckEntry>, today: Day): number | null {
  const soonest = deck.reduce(
    (first, entry) => (entry.memory && !entry.aside && !asked.has(entry) ? Math.min(first, entry.memory.due) : first),
    Number.POSITIVE_INFINITY,
  );
  return Number.isFinite(soonest) ? Math.max(soonest, today.end) : null;
}

export function isTakenUp({ memory, missedAt, broughtAt = 0 }: Omit<DeckEntry, 'card'>, since: number): boolean {
  // A card that was never graded is due from when it was kept.
  return missedAt !== undefined || Math.max(broughtAt, memory?.lastReview ?? memory?.due ?? 0) >= since;
}

export function reviewOf<E extends DeckEntry>(deck: readonly E[], learner: Learner, today: Day): Review<E> {
  const { minutes, planned } = learner;
  const stoppedAt = planned?.cards.length === 0 ? planned.stoppedAt : undefined;
  if (stoppedAt !== undefined) {
    const takenUp = deck.filter((entry) => isTakenUp(entry, stoppedAt));
    return reviewOf(takenUp, { ...learner, planned: null }, today);
  }
  const {
    share,
    waiting: unplanned,
    hasPostponed,
  } = shareOf(withoutFreshQuestions(deck, learner, today), learner, minutes, today);
  const isGraded = (entry: E): boolean => isGradedToday(entry, today);
  const plan = planned?.date === today.date ? planned : null;
  const isOpen = (entry: E): boolean => isUnsettled(entry, today);
  const first = plan ? plannedCards(deck, share, plan, today) : share.filter(isOpen);
  const asked = new Set(onePerNote(first, deck.filter(isGraded)));
  // The plan may have picked another card of a note than the share did.
  const askedNotes = new Set([...asked].map(noteOf));
  const waiting = unplanned
    .filter((entry) => asked.has(entry) || !askedNotes.has(noteOf(entry)))
    .filter((entry) => (plan ? !isFinished(entry, plan.since) : isOpen(entry)));
  const later = waiting.filter((entry) => !asked.has(entry));
  const secondsLater = later
    .filter((entry) => !isNew(entry))
    .reduce((sum, { card }) => sum + secondsPerCard + (card.extraSeconds ?? 0), 0);
  return {
    cards: [...asked].map((entry) => asDealt(entry, today, plan)),
    nextDue:
      later.length > 0 || hasPostponed || waiting.length < unplanned.length ? today.end : nextDueOf(deck, asked, today),
    sharedOver: Math.ceil(secondsLater / (minutes * 60)),
    ...(plan && !plan.isStopped && { planned: plan }),
  };
}
