'use client';
// “It holds”: the learner claims that a level cannot be broken, and a search of all schedules judges the claim. A wrong
// claim only reveals that some schedule breaks it, not which.
import { useState } from 'react';
import { MissButton } from '#components/sync/miss-button.tsx';
import { Button } from '#components/ui/button.tsx';
import { budgetWords } from '#lib/levels/fault-words.ts';
import type { BreakLevel } from '#lib/levels/level.ts';
import type { LevelAnswer } from '#lib/levels/level-protocol.ts';
import { count, faultWords, propertyById } from '#lib/lock/index.ts';
import { useLevelWorker } from './use-level-worker.ts';

export function Claim({ level, won }: { level: BreakLevel; won: (words: string) => void }) {
  const [answer, setAnswer] = useState<LevelAnswer | null>(null);
  const { busy, progress, ask, stop } = useLevelWorker();
  const claim = () => {
    setAnswer(null);
    ask({ ask: 'holds', level }, (said) => {
      setAnswer(said);
      if (said.kind === 'holds') won(said.words);
    });
  };
  return (
    <section className="min-w-0" aria-label="Claim that it holds">
      <h2 className="mb-2 font-semibold">Think it cannot be broken?</h2>
      <p className="mb-3">
        Some levels cannot be broken. The guarantee is: <q>{propertyById(level.breaks)?.title}</q> Faults allowed:{' '}
        {budgetWords(level.scenario.faults)}.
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
        {answer?.kind === 'failed' && <p>{answer.why}</p>}
      </div>
      {answer?.kind === 'breaks' && <MissButton miss={{ kind: 'level', id: level.id }} />}
    </section>
  );
}
