// What the writes have done to the store, in the words of the scene: "sold to A", "€150".
import { type Access, listed } from '#lib/lock/index.ts';
import { amountOf, euros, type StoreRun } from './balance.ts';

/** For writes whose effects add up: the state before the first one, and the words before the names of the writers. */
const effects: { readonly [verb: string]: readonly [before: string, after: string, preposition: string] } = {
  sells: ['free', 'sold', 'to'],
  books: ['free', 'booked', 'for'],
  reserves: ['free', 'reserved', 'for'],
  charges: ['no charge', 'charged', 'by'],
  'pays €80': ['nothing paid', 'paid', 'by'],
  runs: ['not run', 'run', 'by'],
  'runs it': ['not run', 'run', 'by'],
  'sends it': ['not sent', 'sent', 'by'],
  'uses it': ['unused', 'used', 'by'],
};

export function effectWords(
  run: StoreRun,
  writes: readonly Access[],
  name = (id: string): string => id,
): string | undefined {
  const { words } = run;
  if (words.balance) return euros(amountOf(run, writes.at(-1)));
  if (words.tally?.[writes.length]) return words.tally[writes.length];
  const effect = effects[words.writes ?? ''];
  if (!effect) return undefined;
  const writers = writes.map(({ who }) => name(who));
  if (writers.length === 0) return effect[0];
  if (writers.length <= 3 && new Set(writers).size === writers.length)
    return `${effect[1]} ${effect[2]} ${listed(writers)}`;
  return `${effect[1]} ${writers.length === 2 ? 'twice' : `${writers.length} times`}`;
}
