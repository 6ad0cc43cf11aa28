// Which cards of the deck a learner has chosen (by words, lesson, kind, depth, tag and standing) and the order in which
// they are studied. Pure: the deck and the day are arguments, and a choice is plain data that fits into an address.
import { type Day, dayName, type LocalDay } from '#lib/day.ts';
import type { Card, CardKind, Depth } from '../card.ts';
import { dueDate, isDue } from '../schedule/queue.ts';
import type { Memory } from '../schedule/schedule.ts';
import { spreadApart } from '../schedule/siblings.ts';

export type DeckCard = {
  readonly card: Card;
  /** Null for a card of a lesson that was read, until its first event. */
  readonly memory: Memory | null;
  readonly version: number;
  readonly aside: boolean;
  /** Graded Again within the last `forgottenDays`, today included. */
  readonly forgotten: boolean;
};

export const forgottenDays = 7;
const soonMs = 3 * 86_400_000;

/** Each card has exactly one of these. */
export const standings = ['new', 'learning', 'due', 'later', 'aside'] as const;
type Standing = (typeof standings)[number];

/** What a learner can filter by: a standing, or one of two groups that cut across them. */
export const states = ['new', 'learning', 'due', 'soon', 'later', 'forgotten', 'aside'] as const;
export type State = (typeof states)[number];

export const origins = ['own', 'course'] as const;
type Origin = (typeof origins)[number];
export const originOf = ({ own }: Card): Origin => (own ? 'own' : 'course');

export type Choice = {
  readonly of?: Origin | undefined;
  readonly words?: string | undefined;
  readonly lesson?: string | undefined;
  readonly kind?: CardKind | undefined;
  readonly depth?: Depth | undefined;
  readonly tag?: string | undefined;
  readonly state?: State | undefined;
};

/** The most cards in a session of chosen cards. */
export const maxChosen = 50;

export function standingOf({ memory, aside }: DeckCard, today: Day): Standing {
  if (aside) return 'aside';
  if (memory === null || memory.state === 0) return 'new';
  if (memory.state !== 2) return 'learning';
  return isDue(memory, today) ? 'due' : 'later';
}

const plainWords = { new: 'new', learning: 'learning', due: 'due now', aside: 'set aside' } as const;

/** `new`, `learning`, `due now`, `set aside`, or the day on which the card is due: `Thursday`. */
export function standingWords(item: DeckCard, today: LocalDay): string {
  const standing = standingOf(item, today);
  if (standing !== 'later') return plainWords[standing];
  return item.memory ? dayName(dueDate(item.memory, today), today.date) : plainWords.new;
}

export function isIn(state: State, item: DeckCard, today: Day): boolean {
  const standing = standingOf(item, today);
  if (state === 'forgotten') return item.forgotten && standing !== 'aside';
  if (state !== 'soon') return standing === state;
  // A new card has no due date.
  return standing !== 'aside' && standing !== 'new' && (item.memory?.due ?? 0) < today.end + soonMs;
}

/** Without the marks of code and the escapes of Markdown. */
const inLowerCase = (text: string) => text.replace(/[`\\\u2060]/g, '').toLowerCase();

function hasWords({ question, answer, tags }: Card, words: string): boolean {
  const text = inLowerCase([question, answer, ...tags].join(' '));
  return inLowerCase(words)
    .split(/\s+/)
    .every((word) => text.includes(word));
}

/** Whether a card passes every filter of the choice. */
export function matches(item: DeckCard, choice: Choice, today: Day): boolean {
  const { card } = item;
  const { words, lesson, kind, depth, tag, state, of } = choice;
  return (
    (of === undefined || originOf(card) === of) &&
    (lesson === undefined || card.lesson === lesson) &&
    (kind === undefined || card.kind === kind) &&
    (depth === undefined || card.depth === depth) &&
    (tag === undefined || card.tags.includes(tag)) &&
    (state === undefined || isIn(state, item, today)) &&
    (words === undefined || hasWords(card, words))
  );
}

/** The chosen cards that a session can ask: all but those set aside. */
export function withoutAside(deck: readonly DeckCard[], choice: Choice, today: Day): readonly DeckCard[] {
  return deck.filter((item) => !item.aside && matches(item, choice, today));
}

type ChosenCard = DeckCard & {
  /** Not due yet: see `remaining` in queue.ts. */
  readonly ahead: boolean;
};

/** The cards of a session: due ones, then new ones, then those not yet due, soonest first. Siblings are apart. */
export function chosenCards(deck: readonly DeckCard[], choice: Choice, today: Day): readonly ChosenCard[] {
  const asked = withoutAside(deck, choice, today);
  const byDue = (one: DeckCard, two: DeckCard) => (one.memory?.due ?? 0) - (two.memory?.due ?? 0);
  const of = (...wanted: readonly Standing[]) => asked.filter((item) => wanted.includes(standingOf(item, today)));
  const [due, fresh, ahead] = [of('learning', 'due').sort(byDue), of('new'), of('later').sort(byDue)];
  return [
    ...[...spreadApart(due), ...spreadApart(fresh)].map((item) => ({ ...item, ahead: false })),
    ...spreadApart(ahead).map((item) => ({ ...item, ahead: true })),
  ].slice(0, maxChosen);
}
