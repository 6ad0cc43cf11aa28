// A copy of a learner's deck, brought up to date with what they have done in this browser since.
import { type Card, comesWithReading } from '#lib/cards/card.ts';
import { type DeckCard, forgottenDays } from '#lib/cards/deck/choice.ts';
import { guidOfMiss, questionCardId } from '#lib/cards/miss.ts';
import { isLaterDay, missedAfter, withMistake } from '#lib/cards/schedule/mistake.ts';
import type { DeckEntry } from '#lib/cards/schedule/priority.ts';
import { isFinished, type Learner } from '#lib/cards/schedule/review.ts';
import type { Weights } from '#lib/cards/schedule/schedule.ts';
import type { Day } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';
import { withChanges } from './changes.ts';
import { type Change, cardIdOf, withoutUndone } from './operation.ts';

export type StoredCard = DeckCard & DeckEntry;

export type StoredDeck = {
  readonly deck: readonly StoredCard[];
  /** The course's other cards, which reading or keeping adds to the deck. */
  readonly others: readonly Card[];
  readonly weights: Weights;
  readonly learner: Learner;
  /** The cards of each of tonight's steps. The learner's plan has only those of the first. */
  readonly tonight: readonly (readonly string[])[];
  /** By `guidOfMiss`: the course's card for each miss without options. Earlier releases stored none. */
  readonly missCards?: Readonly<Record<string, string>>;
  /** The cards of the chapters' questions, which a miss adds to the deck. Earlier releases stored none. */
  readonly questions?: readonly Card[];
};

/** A page only names a miss. This adds its card, which the copy may lack. */
function withMissedCard({ deck, missCards }: StoredDeck, change: Change): Change & { readonly cardId?: string } {
  // Only the engine knows which of its two cards a generated history has.
  if (change.kind !== 'miss' || (change.input.kind === 'quiz' && change.input.seed !== undefined)) return change;
  const guid = guidOfMiss(change.input);
  const isAsked = ['quiz', 'prediction', 'point', 'exercise'].includes(change.input.kind);
  const cardId = isAsked
    ? questionCardId(change.input)
    : (missCards?.[guid] ?? deck.find(({ card }) => card.siblingKey === guid)?.card.id);
  return cardId ? { ...change, cardId } : change;
}

/** Without those that were refused or undone. */
function counting(changes: readonly Change[]): readonly Change[] {
  return withoutUndone(changes).filter(({ answer }) => (answer?.kind ?? 'saved') === 'saved');
}

export const lessonsRead = (changes: readonly Change[]): readonly string[] =>
  counting(changes).flatMap((change) => (change.kind === 'read' ? [change.input.slug] : []));

const unstarted = (card: Card): StoredCard => ({ card, memory: null, version: 0, aside: false, forgotten: false });

function addedCards(
  { deck, others, questions = [], learner }: StoredDeck,
  changes: readonly Change[],
): readonly StoredCard[] {
  const read = new Set(lessonsRead(changes));
  const touched = new Set(changes.map(cardIdOf));
  const missed = questions.filter(({ id }) => touched.has(id) && deck.every(({ card }) => card.id !== id));
  return [...missed, ...others]
    .filter((card) => touched.has(card.id) || (read.has(card.lesson) && comesWithReading(card, learner.path)))
    .map(unstarted);
}

/** Notes what the server would read from the log, such as the first grades that count towards a day's new cards. */
function marked(one: StoredCard, change: Change, now: number, today: Day): StoredCard {
  const { at = now } = change;
  if (change.kind === 'keep') return { ...one, broughtAt: at };
  if (change.kind === 'miss') {
    // The copy may have a review from a later day, which has closed this mistake.
    const unlessKnown = isLaterDay(one.memory?.lastReview ?? 0, at, today) ? undefined : at;
    return { ...one, broughtAt: at, missedAt: one.missedAt ? Math.max(one.missedAt, at) : unlessKnown };
  }
  if (change.kind !== 'grade') return one;
  const forgotten = one.forgotten || (change.grade === 1 && now - at < forgottenDays * dayMs);
  const missedAt = missedAfter(one.card.id, one.missedAt, { kind: 'grade', grade: change.grade, at }, today);
  return { ...one, forgotten, missedAt, begunAt: one.begunAt ?? (one.memory?.reps ? undefined : at) };
}

function deckAfter(stored: StoredDeck, sent: readonly Change[], now: number, today: Day): readonly StoredCard[] {
  const changes = sent.map((change) => withMissedCard(stored, change));
  const { deck, weights } = stored;
  const byId = new Map([...deck, ...addedCards(stored, changes)].map((one) => [one.card.id, one]));
  for (const change of counting(changes)) {
    const one = byId.get(cardIdOf(change) ?? '');
    if (one) byId.set(one.card.id, marked(one, change, now, today));
  }
  return withChanges([...byId.values()], changes, weights, now).map((one) =>
    one.aside ? { ...one, missedAt: undefined } : withMistake(one, one.missedAt, today),
  );
}

/** The cards that the plan asks after a lesson. For a lesson outside the plan, its core cards. */
function cardsAfterReading({ deck, others, tonight }: StoredDeck, slug: string): readonly string[] {
  const cards = [...deck.map(({ card }) => card), ...others].filter(({ lesson }) => lesson === slug);
  const planned = cards.filter(({ id }) => tonight.some((step) => step.includes(id)));
  return (planned.length > 0 ? planned : others.filter(({ lesson, core }) => lesson === slug && core)).map(
    ({ id }) => id,
  );
}

/** The deck after these changes. The plan moves on to its first step that has cards left, as it does on the server. */
export function caughtUp(
  stored: StoredDeck,
  changes: readonly Change[],
  now: number,
  today: Day,
): Pick<StoredDeck, 'deck' | 'learner'> {
  const { learner, tonight, others } = stored;
  const { planned } = learner;
  const deck = deckAfter(stored, changes, now, today);
  if (planned?.date !== today.date) return { deck, learner };
  const finished = new Map(deck.map((one) => [one.card.id, isFinished(one, planned.since)]));
  const step = tonight.find((ids) => ids.some((id) => !finished.get(id))) ?? [];
  const cards = step.length > 0 ? step : lessonsRead(changes).flatMap((slug) => cardsAfterReading(stored, slug));
  const unread = others.filter(({ id }) => step.includes(id) && !finished.has(id)).map(unstarted);
  return { deck: [...deck, ...unread], learner: { ...learner, planned: { ...planned, cards } } };
}
