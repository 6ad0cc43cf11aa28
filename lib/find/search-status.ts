// The line of the palette that says how the search stands.
import type { SearchResult } from './finder.ts';

export type SearchState = {
  readonly query: string;
  /** Null until the index is loaded. */
  readonly found: SearchResult | null;
  readonly failed: boolean;
  readonly offline: boolean;
  /** The title of the entry that could not be opened offline. */
  readonly refused: string | null;
};

const back = 'when the connection is back';

export function statusText({ query, found, failed, offline, refused }: SearchState): string {
  const typed = query.trim();
  if (!found && failed) {
    return offline
      ? `You are offline. Search will load ${back}.`
      : 'Search could not be loaded. Check your connection, then try again.';
  }
  if (offline && refused !== null) return `“${refused}” needs a connection. It opens ${back}.`;
  if (typed === '') return 'Chapters, reference pages, demos, cards, questions, calculations and sources.';
  if (!found) return 'Loading search.';
  const { entries, total } = found;
  if (total === 0) return `No results for “${typed}”. Try other words.`;
  const count = total > entries.length ? `The first ${entries.length} of ${total}.` : `${total} found.`;
  return offline ? `${count} You are offline: other pages open ${back}.` : count;
}
