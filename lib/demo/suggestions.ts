// What a reader can try after a search that did not finish.
import {
  type Bounds,
  boundsOf,
  count,
  listed,
  type Scenario,
  smallerQuestions,
  type Verdict,
} from '#lib/lock/index.ts';

/** The highest limit on states for a search in the browser. */
export const maxStates = 2_000_000;

type SearchSuggestions = {
  /** Searches of the same scenario that are coarser or longer. Each is a button. */
  readonly searches: readonly { readonly text: string; readonly within: Partial<Bounds> }[];
  /** A sentence that suggests a smaller scenario; null if there is none. */
  readonly smaller: string | null;
};

/** Suggestions after a search that did not finish; null if it did. */
export function suggestSearches(scenario: Scenario, verdict: Verdict): SearchSuggestions | null {
  if (verdict.kind !== 'unknown') return null;
  const { timing, states, stoppedBy } = verdict;
  // The limit of that search, which may have been raised above the scenario's own.
  const limit = Math.max(boundsOf(scenario).states, states);
  const further = Math.min(10 * limit, maxStates);
  const searches: SearchSuggestions['searches'] = [
    ...(timing === 'every-ms'
      ? [
          {
            text: 'Search faster: try only each move’s earliest and latest time',
            within: { timing: 'corners' as const },
          },
        ]
      : []),
    ...(stoppedBy === 'states' && further > limit
      ? [{ text: `Search further, up to ${count(further, 'state')}`, within: { timing, states: further } }]
      : []),
  ];
  const fewer = smallerQuestions(scenario).map(({ text }) => text);
  return { searches, smaller: fewer.length === 0 ? null : `The search may finish with ${listed(fewer, 'or')}.` };
}
