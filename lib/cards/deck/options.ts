// The filters of a deck: the values that its cards have, each with the number of cards that would be left.
import type { Day } from '#lib/day.ts';
import { type CardKind, cardKinds, depths } from '../card.ts';
import { type Choice, type DeckCard, isIn, matches, originOf, origins, states } from './choice.ts';
import { kindName, stateNames } from './choice-words.ts';

export type Filter = {
  readonly name: 'lesson' | 'kind' | 'depth' | 'tag' | 'state' | 'of';
  readonly title: string;
  /** The option for any value. */
  readonly any: string;
  readonly now: string;
  readonly options: readonly { readonly value: string; readonly text: string }[];
};

export type Lesson = { readonly slug: string; readonly title: string };

type Name = Filter['name'];

/** An imported deck can have thousands. The search finds the others. */
const maxTagsOffered = 300;

function valuesOf(item: DeckCard, name: Name, today: Day): readonly string[] {
  if (name === 'state') return states.filter((state) => isIn(state, item, today));
  if (name === 'tag') return item.card.tags;
  return [name === 'of' ? originOf(item.card) : item.card[name]];
}

/** How many cards have each value of a filter. */
export function countsBy(cards: readonly DeckCard[], name: Name, today: Day): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const item of cards) {
    for (const value of valuesOf(item, name, today)) counts.set(value, (counts.get(value) ?? 0) + 1);
  }
  return counts;
}

function tagsOffered(deck: readonly DeckCard[], { tag }: Choice, today: Day): readonly string[] {
  const frequent = [...countsBy(deck, 'tag', today)].sort((one, two) => two[1] - one[1]).slice(0, maxTagsOffered);
  return [...new Set([...frequent.map(([name]) => name), ...(tag ? [tag] : [])])].sort();
}

/** `lessons` are in the order of the course. */
export function filtersOf(
  deck: readonly DeckCard[],
  choice: Choice,
  lessons: readonly Lesson[],
  today: Day,
): readonly Filter[] {
  const titles = new Map(lessons.map(({ slug, title }) => [slug, title]));
  const filters = [
    ['lesson', 'Lesson', 'Any lesson', [...titles.keys()], (slug: string) => titles.get(slug)],
    ['kind', 'Kind', 'Any kind', cardKinds, (kind: string) => kindName(kind as CardKind)],
    ['depth', 'Level', 'Any level', depths, (depth: string) => depth],
    ['tag', 'Tag', 'Any tag', tagsOffered(deck, choice, today), (tag: string) => tag],
    ['state', 'Status', 'Any status', states, (state: string) => stateNames[state as keyof typeof stateNames]],
    ['of', 'Source', 'Any source', origins, (origin: string) => (origin === 'own' ? 'Your own' : 'The course')],
  ] as const;
  const { words, ...limits } = choice;
  const withWords = deck.filter((item) => matches(item, { words }, today));
  return filters.map(([name, title, any, values, textOf]) => {
    const others = { ...limits, [name]: undefined };
    const passing = withWords.filter((item) => matches(item, others, today));
    const present = countsBy(deck, name, today);
    const left = passing.length === deck.length ? present : countsBy(passing, name, today);
    // These two would show a backlog as one pile.
    const countOf = (value: string): string =>
      name === 'state' && ['due', 'soon'].includes(value) ? '' : ` (${left.get(value) ?? 0})`;
    const options = values
      .filter((value) => value === choice[name] || present.has(value))
      .map((value) => ({ value, text: `${textOf(value) ?? value}${countOf(value)}` }));
    return { name, title, any, now: choice[name] ?? '', options };
  });
}
