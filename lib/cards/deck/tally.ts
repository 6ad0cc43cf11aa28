// The numbers on the deck's page. They are added up part by part, so no step has to hold a whole deck.
import { type CardChoice, isIn, passes, states, type Traits } from './choice.ts';

/** Cards that no filter tells apart. */
export type CardGroup = Traits & { readonly count: number };

export const filterNames = ['lesson', 'kind', 'depth', 'tag', 'state', 'of'] as const;
export type FilterName = (typeof filterNames)[number];

/** How many cards have each value of these filters. */
export type FilterCounts<Name extends FilterName> = Readonly<Record<Name, Map<string, number>>>;

export type Tally = {
  readonly all: FilterCounts<FilterName>;
  /** For each filter, the cards that pass all the others. */
  readonly left: FilterCounts<FilterName>;
  /** The cards that pass every filter. */
  readonly found: FilterCounts<'state' | 'of'>;
};

const noCounts = <Name extends FilterName>(...names: readonly Name[]): FilterCounts<Name> =>
  Object.fromEntries(names.map((name) => [name, new Map()])) as unknown as FilterCounts<Name>;

export const emptyTally = (): Tally => ({
  all: noCounts(...filterNames),
  left: noCounts(...filterNames),
  found: noCounts('state', 'of'),
});

export const totalOf = ({ of }: FilterCounts<'of'>): number => (of.get('own') ?? 0) + (of.get('course') ?? 0);

function valuesOf(group: CardGroup, name: FilterName): readonly string[] {
  if (name === 'state') return states.filter((state) => isIn(state, group));
  return name === 'tag' ? group.tags : [group[name]];
}

function add(counts: Partial<FilterCounts<FilterName>>, groups: readonly CardGroup[]): void {
  for (const [name, byValue] of Object.entries(counts) as [FilterName, Map<string, number>][]) {
    for (const group of groups) {
      for (const value of valuesOf(group, name)) byValue.set(value, (byValue.get(value) ?? 0) + group.count);
    }
  }
}

/** Adds one part of a deck. `withWords` are those of its cards that have the choice's words. */
export function addToTally(
  tally: Tally,
  part: readonly CardGroup[],
  withWords: readonly CardGroup[],
  choice: CardChoice,
): void {
  const passing = (filters: CardChoice): readonly CardGroup[] => withWords.filter((group) => passes(group, filters));
  add(tally.all, part);
  add(tally.found, passing(choice));
  for (const name of filterNames) add({ [name]: tally.left[name] }, passing({ ...choice, [name]: undefined }));
}
