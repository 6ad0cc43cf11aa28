// Searches schedules away from the page, for demos, puzzles and attacks. A scenario and a puzzle are plain data, and a
// live demo is named by its chapter. search-client.ts is the page's side.
import { liveDemoOf } from '#content/live/index.ts';
import { searchLive } from '#lib/demo/live/search.ts';
import { firstTrace } from '#lib/demo/trace-of.ts';
import { wordingOf } from '#lib/demo/wording.ts';
import {
  boundsOf,
  compile,
  explore,
  type PropertyId,
  type Scenario,
  type SearchProgress,
  traceHash,
  untriggeredFaults,
  type Verdict,
  verdictWords,
} from '#lib/lock/index.ts';
import { adviceFor } from '#lib/puzzles/judgement.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';
import type { Picks, RepairPuzzle } from '#lib/puzzles/repair.ts';
import { judgeWith } from '#lib/puzzles/repair-judgement.ts';

export type SearchMessage =
  /** The hash of the scenario's first run, which shows whether the page has the same version of the engine. */
  | { readonly kind: 'begun'; readonly hash: string }
  | { readonly kind: 'progress'; readonly progress: SearchProgress }
  /** The guarantee is broken, and the search goes on to find the shortest run. */
  | { readonly kind: 'early'; readonly verdict: Verdict }
  | { readonly kind: 'done'; readonly result: unknown };

/** The answer to a wrong claim leaves the schedule out, so that the page cannot give it away. */
export type ClaimAnswer = { readonly kind: 'breaks' } | { readonly kind: 'holds' | 'unknown'; readonly words: string };

const reportEveryMs = 80;

const tell = (message: SearchMessage): void => postMessage(message);

function searchAll(scenario: Scenario, property: PropertyId, tellsEarly = false): Verdict {
  const search = explore(compile(scenario), property, { ...boundsOf(scenario), ...(tellsEarly && { early: true }) });
  let told = performance.now();
  let isBroken = false;
  for (;;) {
    const next = search.next();
    if (next.done) return next.value;
    const { early, ...progress } = next.value;
    if (early && !isBroken) tell({ kind: 'early', verdict: early });
    isBroken = early !== undefined;
    if (performance.now() - told < reportEveryMs) continue;
    told = performance.now();
    tell({ kind: 'progress', progress });
  }
}

const jobs = {
  search(scenario: Scenario, property: PropertyId): Verdict {
    tell({ kind: 'begun', hash: traceHash(firstTrace(compile(scenario))) });
    return searchAll(scenario, property, true);
  },
  /** A sentence for each fault that had no room to strike. */
  withoutRoom: (scenario: Scenario, property: PropertyId): readonly string[] =>
    untriggeredFaults(scenario, property, wordingOf(scenario)).map(({ text }) => text),
  claim({ scenario, breaks }: BreakPuzzle): ClaimAnswer {
    const verdict = searchAll(scenario, breaks);
    if (verdict.kind === 'violated') return { kind: 'breaks' };
    return { kind: verdict.kind, words: verdictWords(verdict, 'always', wordingOf(scenario)) };
  },
  live: (chapter: string, on: readonly string[]) => searchLive(liveDemoOf(chapter), on),
  advice: adviceFor,
  repair: (puzzle: RepairPuzzle, picks: Picks) => judgeWith(searchAll, puzzle, picks),
};
export type SearchJobs = typeof jobs;

addEventListener('message', ({ data }: MessageEvent<{ job: keyof SearchJobs; input: readonly unknown[] }>) =>
  tell({ kind: 'done', result: Reflect.apply(jobs[data.job], null, data.input) }),
);
