'use client';
// “It holds”: the learner claims that a puzzle cannot be broken, and a search of all schedules judges the claim. A
// wrong claim only reveals that some schedule breaks it, not which.
import { useState } from 'react';
import type { ClaimAnswer } from '#components/demo/player/search.worker.ts';
import { useSearchWorker } from '#components/demo/player/search-client.ts';
import { save } from '#lib/browser/save.ts';
import { count } from '#lib/lock/index.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';

export type HoldsClaim = {
  /** One button makes the claim and stops its search, so that it keeps the focus. */
  readonly button: { readonly children: string; readonly onClick: () => void };
  readonly isRight: boolean;
  /** The progress of the search, or its answer. */
  readonly words: string | null;
  readonly forget: () => void;
};

export function useClaim(puzzle: BreakPuzzle): HoldsClaim {
  const [answer, setAnswer] = useState<ClaimAnswer | null>(null);
  const { busy, progress, failure, run, stop } = useSearchWorker();

  function claim(): void {
    setAnswer(null);
    run(async (ask) => {
      const said = await ask('claim', puzzle);
      setAnswer(said);
      if (said.kind === 'holds') void save({ kind: 'claim', input: { level: puzzle.id } });
    });
  }

  function words(): string | null {
    if (busy) return `Trying every order of events${progress ? `: ${count(progress.states, 'state')}` : ''}`;
    if (answer?.kind === 'breaks') return 'It does not hold: you can break it with the faults allowed. Keep looking.';
    return answer ? answer.words : failure;
  }

  return {
    button: busy ? { children: 'Stop', onClick: stop } : { children: 'It holds', onClick: claim },
    isRight: answer?.kind === 'holds',
    words: words(),
    forget: () => setAnswer(null),
  };
}
