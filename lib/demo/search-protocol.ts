// The messages between the page and its search worker. The page sends the scenario, which is plain JSON; actors are
// functions and cannot be sent.
import type { Progress, PropertyId, Scenario, Verdict } from '#lib/lock/index.ts';

export type SearchRequest = { readonly scenario: Scenario; readonly property: PropertyId };
export type SearchMessage =
  /** The hash of the demo's first run. The page uses it to check that both have the same version of the engine. */
  | { readonly kind: 'begun'; readonly hash: string }
  | { readonly kind: 'progress'; readonly progress: Progress }
  /** The guarantee is broken, and the search goes on to find the shortest run. */
  | { readonly kind: 'early'; readonly verdict: Verdict }
  | { readonly kind: 'verdict'; readonly verdict: Verdict }
  /** Follows the verdict. After “holds”: a sentence for each fault that had no room to strike. */
  | { readonly kind: 'room'; readonly notes: readonly string[] }
  | { readonly kind: 'failed' };
