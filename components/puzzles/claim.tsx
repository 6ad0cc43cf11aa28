'use client';
// “It holds”: the learner claims that a puzzle cannot be broken, and a search of all schedules judges the claim. A wrong
// claim only reveals that some schedule breaks it, not which.
import { useState } from 'react';
import type { ClaimAnswer } from '#components/demo/player/search.worker.ts';
import { useSearchWorker } from '#components/demo/player/search-client.ts';
import { MissButton } from '#components/sync/miss-button.tsx';
import { Button } from '#components/ui/button.tsx';
import { count, faultWords, propertyById } from '#lib/lock/index.ts';
import { budgetWords } from '#lib/puzzles/fault-words.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';

export function Claim({ puzzle, won }: { puzzle: BreakPuzzle; won: (words: string) => void }) {
  const [answer, setAnswer] = useState<ClaimAnswer | null>(null);
  const { busy, progress, failure, run, stop } = useSearchWorker();
  const claim = () => {
    setAnswer(null);
    run(async (ask) => {
      const said = await ask('claim', puzzle);
      setAnswer(said);
      if (said.kind === 'holds') won(said.words);
    });
  };
  return (
    <section className="min-w-0" aria-label="Claim that it holds">
      <h2 className="mb-2 font-semibold">Think it cannot be broken?</h2>
      <p className="mb-3">
        Some puzzles cannot be broken. The guarantee is: <q>{propertyById(puzzle.breaks)?.title}</q> Faults allowed:{' '}
        {budgetWords(puzzle.scenario.faults)}.
      </p>
      <p className="flex min-h-9 flex-wrap items-center gap-x-4 gap-y-2">
        {/* One button for both, so that it keeps the focus. */}
        <Button size="small" onClick={busy ? stop : claim}>
          {busy ? 'Stop' : 'It holds'}
        </Button>
        {busy && (
          <span className="text-sm tabular-nums">
            {progress
              ? `Searching: ${count(progress.states, 'state')}, ${progress.depth} moves deep, ${faultWords(progress.faults)}`
              : 'Searching'}
          </span>
        )}
      </p>
      <div role="status" className="mt-2 min-h-12">
        {answer?.kind === 'breaks' && <p>It does not hold: you can break it with the faults allowed. Keep looking.</p>}
        {answer?.kind === 'unknown' && <p>{answer.words}</p>}
        {failure && <p>{failure}</p>}
      </div>
      {answer?.kind === 'breaks' && <MissButton miss={{ kind: 'level', id: puzzle.id }} />}
    </section>
  );
}
