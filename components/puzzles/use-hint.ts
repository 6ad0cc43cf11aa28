'use client';
// Help in three steps: a nudge, the moment that matters, and the next choice, searched from where the learner stands.
// The third follows the run until the learner hides it.
import { useEffect, useEffectEvent, useState } from 'react';
import { useSearchWorker } from '#components/demo/player/search-client.ts';
import type { Advice } from '#lib/puzzles/judgement.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';

type Hint = { readonly words: string | null; readonly label: string; readonly press: () => void };

const labels = ['Hint', 'Next hint', 'Show me', 'Hide hint'] as const;
const searchedStep = 3;

function adviceWords(advice: Advice): string {
  if (advice.kind === 'choice') return `Choose “${advice.label}”.`;
  return advice.kind === 'back'
    ? 'These choices cannot break it from here. Undo, or start over.'
    : 'No choice breaks this one. Work out why, then press “It holds”.';
}

/** `script` is the run so far; null once it is solved. */
export function useHint(puzzle: BreakPuzzle, script: readonly string[] | null): Hint {
  const [step, setStep] = useState(0);
  const [found, setFound] = useState<{ readonly place: string; readonly advice: Advice } | null>(null);
  const { busy, failure, run } = useSearchWorker();
  const place = script?.join('\n');
  const advice = found?.place === place ? found?.advice : undefined;

  function search(): void {
    if (script) run(async (ask) => setFound({ place: script.join('\n'), advice: await ask('advice', puzzle, script) }));
  }
  const searchAgain = useEffectEvent(search);
  const needsSearch = step === searchedStep && script !== null && !advice && !busy && !failure;
  useEffect(() => {
    if (needsSearch) searchAgain();
  }, [needsSearch]);

  function press(): void {
    // A search that has failed starts again only on a press.
    if (failure && step + 1 === searchedStep) search();
    setStep((step + 1) % labels.length);
  }

  const searched = advice ? adviceWords(advice) : (failure ?? 'Searching');
  return { words: [null, ...puzzle.hints, searched][step] ?? null, label: labels[step] ?? labels[0], press };
}
