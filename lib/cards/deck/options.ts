// The filters of a deck: the values that its cards have, each with the number of cards that would be left.
import { type CardKind, cardKinds, type Depth, depths } from '../card.ts';
import { depthNames } from '../depth.ts';
import { type CardChoice, origins, states } from './choice.ts';
import { kindName, stateNames } from './choice-words.ts';
import type { FilterName, Tally } from './tally.ts';

export type Filter = {
  readonly name: FilterName;
  readonly title: string;
  /** The option for any value. */
  readonly any: string;
  readonly now: string;
  readonly options: readonly { readonly value: string; readonly text: string }[];
};

export type LessonName = { readonly slug: string; readonly title: string };

/** An imported deck can have thousands. The search finds the others. */
const maxTagsOffered = 300;

function tagsOffered(counts: ReadonlyMap<string, number>, { tag }: CardChoice): readonly string[] {
  const frequent = [...counts].sort((one, two) => two[1] - one[1]).slice(0, maxTagsOffered);
  return [...new Set([...frequent.map(([name]) => name), ...(tag ? [tag] : [])])].sort();
}

/** `lessons` are in the order of the course. */
export function filtersOf({ all, left }: Tally, choice: CardChoice, lessons: readonly LessonName[]): readonly Filter[] {
  const titles = new Map(lessons.map(({ slug, title }) => [slug, title]));
  const filters = [
    ['lesson', 'From', 'Any chapter or page', [...titles.keys()], (slug: string) => titles.get(slug)],
    ['kind', 'Kind', 'Any kind', cardKinds, (kind: string) => kindName(kind as CardKind)],
    ['depth', 'Level', 'Any level', depths, (depth: string) => depthNames[depth as Depth]],
    ['tag', 'Tag', 'Any tag', tagsOffered(all.tag, choice), (tag: string) => tag],
    ['state', 'Status', 'Any status', states, (state: string) => stateNames[state as keyof typeof stateNames]],
    ['of', 'Source', 'Any source', origins, (origin: string) => (origin === 'own' ? 'Your own' : 'The course')],
  ] as const;
  return filters.map(([name, title, any, values, textOf]) => {
    // These two would show a backlog as one pile.
    const countText = (value: string): string =>
      name === 'state' && ['due', 'soon'].includes(value) ? '' : ` (${left[name].get(value) ?? 0})`;
    const options = values
      .filter((value) => value === choice[name] || all[name].has(value))
      .map((value) => ({ value, text: `${textOf(value) ?? value}${countText(value)}` }));
    return { name, title, any, now: choice[name] ?? '', options };
  });
}
