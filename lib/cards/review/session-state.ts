// A review session as one value.

import { dateAt, type LocalDay } from '#lib/day.ts';
import type { Card } from '../card.ts';
import { cardAsked, type Faces } from '../card-face.ts';
import { dueAsMistake } from '../schedule/mistake.ts';
import { dueDate, remaining } from '../schedule/queue.ts';
import { isFinished, isKnownToday, type Planned } from '../schedule/review.ts';
import { type GradeNumber, type Memory, newMemory, type Weights } from '../schedule/schedule.ts';

/** A card as the server sends it. */
export type StudyCard = {
  readonly card: Card;
  /** Null for a new card. */
  readonly memory: Memory | null;
  readonly version: number;
  readonly missedAt?: number | undefined;
  readonly front?: boolean | undefined;
  readonly last?: boolean | undefined;
  readonly ahead?: boolean | undefined;
  readonly aside?: boolean | undefined;
};

export type SessionCard = StudyCard & { readonly id: string; readonly memory: Memory };

/** A card that was graded, or set aside if `grade` is null. */
export type DoneCard = {
  /** The id of its event in the log. */
  readonly id: string;
  readonly cardId: string;
  readonly before: SessionCard;
  readonly grade: GradeNumber | null;
  readonly revealed: boolean;
  /** The learner's day. A step can only be undone on that day. */
  readonly date: string;
};

export type SessionState = {
  readonly cards: readonly SessionCard[];
  /** For cards whose numbers change: what they ask each time. */
  readonly faces: Faces;
  readonly shown: string | null;
  readonly revealed: boolean;
  /** The typed answer, if the card asks for a number. */
  readonly typed: number | null;
  /** What the learner did in this session. */
  readonly done: readonly DoneCard[];
  /** Newest last. Also has steps of today's earlier sessions. */
  readonly undoable: readonly DoneCard[];
  /** For each card, the id of the last operation sent from here. */
  readonly sent: Readonly<Record<string, string>>;
  readonly weights: Weights;
  /** Says that another tab or device has changed a card. */
  readonly notice: string | null;
  /** The day of this session. Each day has its own. */
  readonly today: LocalDay;
  /** Null outside a plan. */
  readonly planned: Planned | null;
};

export function startSession(
  cards: readonly StudyCard[],
  now: number,
  today: LocalDay,
  faces: Faces = {},
  weights: Weights = null,
  planned: Planned | null = null,
): SessionState {
  const list = cards.map(({ card, memory, version, front, last, ahead, aside, missedAt }) => ({
    id: card.id,
    card,
    version,
    ...(front ? { front } : {}),
    ...(last ? { last } : {}),
    ...(ahead ? { ahead } : {}),
    ...(missedAt === undefined ? {} : { missedAt }),
    ...(aside ? { aside } : {}),
    memory: memory ?? newMemory(now),
  }));
  const untouched = { shown: null, revealed: false, typed: null, done: [], undoable: [], sent: {}, notice: null };
  return showNext({ ...untouched, cards: list, faces, today, weights, planned }, now);
}

/** The cards that are still to be asked, in order. Outside a plan, a missed card repeats until it is known. */
export function cardsLeft({ cards, done, today, planned }: SessionState, now: number): readonly SessionCard[] {
  const isOpen = (card: SessionCard): boolean =>
    planned
      ? done.every(({ cardId }) => cardId !== card.id) && (card.ahead || !isFinished(card, planned.since))
      : card.ahead || !isKnownToday(card, today);
  return remaining(cards.filter(isOpen), now, today, planned?.cards);
}

/** The ids of all cards of this review. It keeps those that were finished before a reload. */
export function cardsDealt({ cards, planned, done }: SessionState): ReadonlySet<string> {
  return new Set([...(planned?.cards ?? []), ...done.map(({ cardId }) => cardId), ...cards.map(({ id }) => id)]);
}

/** `Card 3 of 8, 1 to repeat`. A card that repeats keeps the total as it was promised. */
export function placeWords(state: SessionState, now: number): string {
  if (state.shown === null) return '';
  const left = cardsLeft(state, now);
  const repeats = left.filter(({ id }) => state.done.some(({ cardId }) => cardId === id));
  if (repeats.length === left.length) return `Once more, ${left.length} left`;
  const total = cardsDealt(state).size;
  const place = `${total - left.length + repeats.length + 1} of ${total}`;
  if (repeats.some(({ id }) => id === state.shown)) return `Once more, before card ${place}`;
  return repeats.length > 0 ? `Card ${place}, ${repeats.length} to repeat` : `Card ${place}`;
}

export function showNext(state: SessionState, now: number): SessionState {
  return { ...state, shown: cardsLeft(state, now)[0]?.id ?? null, revealed: false, typed: null };
}

/** The card on the screen, with the numbers that it asks for this time. */
export function shownCard({ cards, faces, shown }: SessionState): SessionCard | null {
  const found = cards.find((card) => card.id === shown);
  return found ? { ...found, card: cardAsked(found.card, faces[found.id], found.memory.reps) } : null;
}

export function isTypedWrong(state: SessionState): boolean {
  const { value, tolerance = 0 } = shownCard(state)?.card ?? {};
  return state.typed !== null && value !== undefined && Math.abs(state.typed - value) > tolerance;
}

/** The first step of each card. A round that `continues` after a reload includes today's earlier steps. */
export function firstSteps(state: SessionState, continues: boolean): readonly DoneCard[] {
  const unmet = new Set(cardsDealt(state));
  return (continues ? state.undoable : state.done).filter(({ cardId }) => unmet.delete(cardId));
}

/** For the end of a review. Counts a card once, however often it came back. */
export function doneCounts(state: SessionState): { readonly graded: number; readonly aside: number } {
  const count = (isAside: boolean): number =>
    new Set(state.done.filter(({ grade }) => (grade === null) === isAside).map(({ cardId }) => cardId)).size;
  const aside = count(true);
  return { graded: state.planned ? cardsDealt(state).size - aside : count(false), aside };
}

/** When the next card is due after this session. `elsewhere` is when the first card outside the session is due. */
export function nextDateOf({ cards, today, planned }: SessionState, elsewhere: number | null): string | null {
  // A card that is finished for today but still being learnt waits for tomorrow.
  const dateOf = (card: SessionCard): string => {
    const memory = dueAsMistake(card.memory, card.missedAt, today);
    const waits = planned || card.missedAt !== undefined || isKnownToday(card, today);
    return waits ? dateAt(Math.max(memory.due, today.end), today.zone) : dueDate(memory, today);
  };
  const dates = cards.filter((card) => !card.aside).map(dateOf);
  if (elsewhere !== null) dates.push(dateAt(elsewhere, today.zone));
  return dates.sort()[0] ?? null;
}
