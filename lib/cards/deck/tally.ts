// The numbers on the deck's page. They are added up part by part, so no step has to hold a whole deck.
import { type Choice, canBeAsked, isIn, passes, states, type Traits } from './choice.ts';

/** Cards that no filter tells apart. */
export type Group = Traits & { readonly count: number };

export const filterNames = ['lesson', 'kind', 'depth', 'tag', 'state', 'of'] as const;
export type FilterName = (typeof filterNames)[number];

/** How many cards have each value of these filters. */
export type Counts<Name extends FilterName> = Readonly<Record<Name, Map<string, number>>>;

export type Tally = {
  readonly all: Counts<FilterName>;
  /** For each filter, the cards that pass all the others. */
  readonly left: Counts<FilterName>;
  /** The cards of the deck that are neither set aside nor paused. */
  readonly askable: Counts<'lesson' | 'state' | 'of'>;
  /** The cards that pass every filter. */
  readonly found: Counts<'state' | 'of'>;
};

const noCounts = <Name extends FilterName>(...names: readonly Name[]): Counts<Name> =>
  Object.fromEntries(names.map((name) => [name, new Map()])) as unknown as Counts<Name>;

export const emptyTally = (): Tally => ({
  all: noCounts(...filterNames),
  left: noCounts(...filterNames),
  askable: noCounts('lesson', 'state', 'of'),
  found: noCounts('state', 'of'),
});

export const totalOf = ({ of }: Counts<'of'>): number => (of.get('own') ?? 0) + (of.get('course') ?? 0);

function valuesOf(group: Group, name: FilterName): readonly string[] {
  if (name === 'state') return states.filter((state) => isIn(state, group));
  return name === 'tag' ? group.tags : [group[name]];
}

function add(counts: Partial<Counts<FilterName>>, groups: readonly Group[]): void {
  for (const [name, byValue] of Object.entries(counts) as [FilterName, Map<string, number>][]) {
    for (const group of groups) {
      for (const value of valuesOf(group, name)) byValue.set(value, (byValue.get(value) ?? 0) + group.count);
    }
  }
}

/** Adds one part of a deck. `withWords` are those of its cards that have the choice's words. */
export function addToTally(tally: Tally, part: readonly Group[], withWords: readonly Group[], choice: Choice): void {
  const passing = (filters: Choice): readonly Group[] => withWords.filter((group) => passes(group, filters));
  add(tally.all, part);
  add(tally.askable, part.filter(canBeAsked));
  add(tally.found, passing(choice));
  for (const name of filterNames) add({ [name]: tally.left[name] }, passing({ ...choice, [name]: undefined }));
}
