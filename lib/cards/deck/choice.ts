// Which cards of the deck a learner has chosen (by words, lesson, kind, depth, tag and standing) and the order in which
// they are studied. Pure: the deck and the day are arguments, and a choice is plain data that fits into an address.
import { State } from 'ts-fsrs';
import { addDays, type Day, type LocalDay } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';
import { type Card, type CardKind, type Depth, isQuestionId } from '../card.ts';
import { onDay } from '../on-day.ts';
import { type DeckEntry, highestFirst } from '../schedule/priority.ts';
import { dueDate, isDue } from '../schedule/queue.ts';
import { isKnownToday } from '../schedule/review.ts';
import type { Memory } from '../schedule/schedule.ts';
import { spreadApart } from '../schedule/siblings.ts';
import { searchedText, searchFor } from './search.ts';

export type DeckCard = {
  readonly card: Card;
  /** Null for a card of a lesson that was read, until its first event. */
  readonly memory: Memory | null;
  readonly version: number;
  /** In no queue: set aside or paused. */
  readonly aside: boolean;
  readonly paused?: boolean | undefined;
  /** Graded Again within the last `forgottenDays`, today included. */
  readonly forgotten: boolean;
  /** Set while it is an open mistake. */
  readonly missedAt?: number | undefined;
};

export const forgottenDays = 7;
export const soonMs = 3 * dayMs;

/** Each card has exactly one of these. */
export const standings = ['new', 'learning', 'due', 'later', 'aside', 'paused'] as const;
export type Standing = (typeof standings)[number];

/** What a learner can filter by: a standing, or one of three groups that cut across them. */
export const states = ['new', 'learning', 'due', 'soon', 'later', 'missed', 'forgotten', 'aside', 'paused'] as const;
export type StateFilter = (typeof states)[number];

export const origins = ['own', 'course'] as const;
type Origin = (typeof origins)[number];
const originOf = ({ own }: Card): Origin => (own ? 'own' : 'course');

export type CardChoice = {
  readonly of?: Origin | undefined;
  readonly words?: string | undefined;
  readonly lesson?: string | undefined;
  readonly kind?: CardKind | undefined;
  readonly depth?: Depth | undefined;
  readonly tag?: string | undefined;
  readonly state?: StateFilter | undefined;
};

/** The most cards in a session of chosen cards. */
export const maxChosen = 50;

type Scheduled = Pick<DeckCard, 'memory' | 'aside' | 'paused'>;

export function standingOf({ memory, aside, paused }: Scheduled, today: Day): Standing {
  if (aside) return paused ? 'paused' : 'aside';
  if (memory === null || memory.state === State.New) return 'new';
  if (memory.state !== State.Review) return 'learning';
  return isDue(memory, today) ? 'due' : 'later';
}

const plainWords = { new: 'New', aside: 'Set aside', paused: 'Paused' } as const;

/** `New`, `Mistake to fix`, `Set aside`, `Paused`, or the day on which the card is due: `Due on Thursday`. */
export function standingWords(item: DeckCard, today: LocalDay): string {
  const standing = standingOf(item, today);
  if (item.missedAt !== undefined && !item.aside) return 'Mistake to fix';
  if (standing === 'new' || standing === 'aside' || standing === 'paused') return plainWords[standing];
  const date = item.memory && !isKnownToday(item, today) ? dueDate(item.memory, today) : addDays(today.date, 1);
  return `Due ${onDay(date, today.date)}`;
}

/** All that the filters see of a card, but for its words. */
export type Traits = Pick<Card, 'lesson' | 'kind' | 'depth' | 'tags'> & {
  readonly of: Origin;
  readonly standing: Standing;
  /** Its date is before `soonMs` after today. */
  readonly isNear: boolean;
  readonly isMistake: boolean;
  readonly forgotten: boolean;
};

export function traitsOf(item: DeckCard, today: Day): Traits {
  const { card, memory, forgotten } = item;
  const { lesson, kind, depth, tags } = card;
  const isNear = (memory?.due ?? 0) < today.end + soonMs;
  return {
    lesson,
    kind,
    depth,
    tags,
    of: originOf(card),
    standing: standingOf(item, today),
    isNear,
    isMistake: item.missedAt !== undefined,
    forgotten,
  };
}

export const canBeAsked = ({ standing }: Traits): boolean => standing !== 'aside' && standing !== 'paused';

export function isIn(state: StateFilter, traits: Traits): boolean {
  if (state === 'missed') return traits.isMistake && canBeAsked(traits);
  if (state === 'forgotten') return traits.forgotten && canBeAsked(traits);
  if (state !== 'soon') return traits.standing === state;
  // A new card has no due date.
  return canBeAsked(traits) && traits.standing !== 'new' && traits.isNear;
}

/** Whether such cards pass every filter of the choice but its words. */
export function passes(traits: Traits, { lesson, kind, depth, tag, state, of }: CardChoice): boolean {
  return (
    (of === undefined || traits.of === of) &&
    (lesson === undefined || traits.lesson === lesson) &&
    (kind === undefined || traits.kind === kind) &&
    (depth === undefined || traits.depth === depth) &&
    (tag === undefined || traits.tags.includes(tag)) &&
    (state === undefined || isIn(state, traits))
  );
}

/** The cards that pass every filter of the choice. */
export function matching(deck: readonly DeckCard[], choice: CardChoice, today: Day): readonly DeckCard[] {
  const passing = deck.filter((item) => passes(traitsOf(item, today), choice));
  if (choice.words === undefined) return passing;
  const hasWords = searchFor(choice.words);
  return passing.filter(({ card }) => hasWords(searchedText(card)));
}

/** The parts of a session: due cards, then new ones, then those not yet due. */
export const sessionParts: readonly (readonly Standing[])[] = [['learning', 'due'], ['new'], ['later']];

/** Siblings are spread over this many cards of each part, so that a session need not read a whole deck. */
export const maxSpread = 4 * maxChosen;

/** The cards of a session, soonest first and with siblings apart. For `ahead`, see `remaining` in queue.ts. */
export function chosenCards<E extends Scheduled & Pick<DeckEntry, 'card'>>(
  found: readonly E[],
  today: Day,
): readonly (E & { readonly ahead: boolean })[] {
  const partOf = (item: E): Standing => (!item.aside && isKnownToday(item, today) ? 'later' : standingOf(item, today));
  const chosen = sessionParts.flatMap((wanted) => {
    const part = found.filter((item) => wanted.includes(partOf(item)));
    if (!wanted.includes('new')) part.sort((one, two) => one.memory!.due - two.memory!.due);
    return spreadApart(part.slice(0, maxSpread)).map((item) => ({ ...item, ahead: wanted.includes('later') }));
  });
  // A question that was cut would come in the next session, after the cards that may give its answer away.
  return highestFirst(chosen, ({ card, ahead }) => Number(isQuestionId(card.id) && !ahead)).slice(0, maxChosen);
}
