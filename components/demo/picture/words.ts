// Texts for the picture and the buttons around it. The engine has the texts for runs and verdicts (lib/lock/narration.ts,
// words.ts).
import {
  type Bounds,
  boundsOf,
  count,
  listed,
  type Move,
  nameInWords,
  type Scenario,
  smallerQuestions,
  type Verdict,
} from '#lib/lock/index.ts';

/**
 * A short message name for an arrow, without the key, the unique value and the token, which the picture shows elsewhere.
 * 'SET lock A1 NX PX 30' becomes 'SET NX PX 30', and '/lock/A1-0000000001' becomes 'A1-1'.
 */
export function shortName(name: string, keys: readonly string[]): string {
  const bare = nameInWords(name)
    .replace(/ ?\(token \d+\)/, '')
    .replace(/\/lock\/(?=\w)/g, '')
    .replace(/-0{5,}(?=\d)/g, '-');
  const isCommand = /^[A-Z]{2,}\b/.test(bare);
  if (!isCommand) return bare;
  const kept = bare
    .split(' ')
    .filter((part, at) => at === 0 || !(keys.includes(part) || /^[A-Za-z]\w*\d+(\.\d+)?$/.test(part)));
  while (kept.at(-1) === 'IFEQ') kept.pop();
  return kept.join(' ');
}

/** The text of a button for a move. The engine's own label is more exact, but harder to read. */
export function moveWords(move: Move): string {
  const delivery = /^deliver (.+?)→(.+?): (.+)$/.exec(move.label);
  if (delivery) return `Deliver “${nameInWords(delivery[3]!)}” from ${delivery[1]} to ${delivery[2]}`;
  const timer = /^timer (.+?): (.+)$/.exec(move.label);
  if (timer) return `Let ${timer[1]}’s timer fire: ${nameInWords(timer[2]!)}`;
  const line = /^(.+?): (.+)$/.exec(move.label);
  if (line) return `Let ${line[1]} run: ${line[2]}`;
  return move.label.charAt(0).toUpperCase() + move.label.slice(1);
}

/** The highest limit on states for a search in the browser. */
export const MOST_STATES = 2_000_000;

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
  const further = Math.min(10 * limit, MOST_STATES);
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
