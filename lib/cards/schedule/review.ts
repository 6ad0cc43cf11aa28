// Picks the cards of today's review from a whole deck, on the server and offline alike: those of the plan, or else
// today's share.
import type { Day } from '#lib/day.ts';
import { secondsPerCard } from './effort.ts';
import { isWaitingMistake } from './mistake.ts';
import type { DeckEntry, Priorities } from './priority.ts';
import { isDue, isNew } from './queue.ts';
import { isBroughtToday, isGradedToday, shareOf } from './share.ts';
import { noteOf, onePerNote } from './siblings.ts';

/** The cards of the step that a plan asks next, with those that are finished. Grades count from `since`. */
export type Planned = {
  readonly date: string;
  readonly cards: readonly string[];
  readonly since: number;
  /** The plan has ended, and asks nothing. */
  readonly isStopped?: boolean;
};

export type Learner = Priorities & { readonly minutes: number; readonly planned: Planned | null };

export type Review<E> = {
  /** For `front` and `ahead`, see the queue. */
  readonly cards: readonly (E & { readonly front?: boolean; readonly ahead?: boolean })[];
  /** When the next card after these comes, always on a later day; null when there is none. */
  readonly nextDue: number | null;
  /** The fewest evenings that the due cards left for later need; 0 without a backlog. */
  readonly sharedOver: number;
  /** The `upTo` that gives more cards after these; null when no others wait. */
  readonly more: number | null;
  /** Present during a plan. */
  readonly planned?: Planned;
};

export const cardsPerMore = 20;

/** A plan asks a card once in an evening, in a lesson or in the review, whatever its grade. */
export function isFinished({ memory, aside }: Pick<DeckEntry, 'memory' | 'aside'>, since: number): boolean {
  return aside === true || (memory?.lastReview ?? 0) >= since;
}

/** A new card that was known today. The scheduler would ask it again in ten minutes, but it waits for tomorrow. */
export function isKnownToday({ memory }: Pick<DeckEntry, 'memory'>, today: Day): boolean {
  return memory?.state === 1 && memory.learningSteps > 0 && (memory.lastReview ?? 0) >= today.start;
}

/** A step gets no more cards than it promised. Those made, kept or missed today come when no step has any left. */
function plannedCards<E extends DeckEntry>(
  deck: readonly E[],
  share: readonly E[],
  planned: Planned,
  today: Day,
): readonly E[] {
  const byId = new Map(deck.map((entry) => [entry.card.id, entry]));
  const isOpen = (entry: E): boolean => !isFinished(entry, planned.since);
  const left = planned.cards.flatMap((id) => byId.get(id) ?? []).filter(isOpen);
  return left.length > 0 ? left : share.filter((entry) => isBroughtToday(entry, today) && isOpen(entry));
}

function nextDueOf(deck: readonly DeckEntry[], asked: ReadonlySet<DeckEntry>, today: Day): number | null {
  const soonest = deck.reduce(
    (first, entry) => (entry.memory && !entry.aside && !asked.has(entry) ? Math.min(first, entry.memory.due) : first),
    Number.POSITIVE_INFINITY,
  );
  return Number.isFinite(soonest) ? Math.max(soonest, today.end) : null;
}

/** `upTo` adds cards until the day has that many. It is a total, so that loading the same address again adds none. */
export function reviewOf<E extends DeckEntry>(deck: readonly E[], learner: Learner, today: Day, upTo = 0): Review<E> {
  const { minutes, planned } = learner;
  const { share, waiting: unplanned, hasPostponed } = shareOf(deck, learner, minutes, today);
  const isGraded = (entry: E): boolean => isGradedToday(entry, today);
  const plan = planned?.date === today.date ? planned : null;
  const isOpen = (entry: E): boolean =>
    !isKnownToday(entry, today) || (entry.broughtAt ?? 0) > (entry.memory?.lastReview ?? 0);
  const first = plan ? plannedCards(deck, share, plan, today) : share.filter(isOpen);
  const asked = new Set(onePerNote(first, deck.filter(isGraded)));
  // The plan may have picked another card of a note than the share did.
  const askedNotes = new Set([...asked].map(noteOf));
  const waiting = unplanned
    .filter((entry) => asked.has(entry) || !askedNotes.has(noteOf(entry)))
    .filter((entry) => (plan ? !isFinished(entry, plan.since) : isOpen(entry)));
  const total = (): number => deck.filter((entry) => asked.has(entry) || isGraded(entry)).length;
  if (upTo > 0) {
    const room = Math.max(0, Math.min(cardsPerMore, upTo - total()));
    const extra = waiting.filter((entry) => !asked.has(entry) && !isGraded(entry)).slice(0, room);
    for (const entry of [...waiting.filter(isGraded), ...extra]) asked.add(entry);
  }
  const later = waiting.filter((entry) => !asked.has(entry));
  return {
    cards: [...asked].map((entry) => ({
      ...entry,
      ...(isWaitingMistake(entry, today) ? { front: true } : {}),
      ...(entry.memory && (!isDue(entry.memory, today) || isKnownToday(entry, today)) ? { ahead: true } : {}),
    })),
    nextDue:
      later.length > 0 || hasPostponed || waiting.length < unplanned.length ? today.end : nextDueOf(deck, asked, today),
    sharedOver: Math.ceil((later.filter((entry) => !isNew(entry)).length * secondsPerCard) / (minutes * 60)),
    more: later.length > 0 ? total() + cardsPerMore : null,
    ...(plan && !plan.isStopped && { planned: plan }),
  };
}

/** Reads `upTo` from `?more=`. Anything but a small whole number asks for no more cards. */
export const upToIn = (value: unknown): number => (/^\d{1,5}$/.test(String(value)) ? Number(value) : 0);
