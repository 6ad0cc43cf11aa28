'use client';
// Help in three steps: a nudge, the moment that matters, and the exact next move, searched from where the learner
// stands. Par has a button of its own, since it also tells whether the puzzle can be broken. A button that disappears
// passes the focus on.
import { useEffect, useRef, useState } from 'react';
import { useSearchWorker } from '#components/demo/player/search-client.ts';
import { MissButton } from '#components/sync/miss-button.tsx';
import { Button } from '#components/ui/button.tsx';
import { count, type Move } from '#lib/lock/index.ts';
import type { Advice } from '#lib/puzzles/judgement.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';
import { moveWords } from '#lib/timeline/words.ts';

type Found = { readonly advice: Advice; readonly place: string };

export function Hints({
  puzzle,
  par,
  moves,
  script,
  seek,
}: {
  puzzle: BreakPuzzle;
  par: number | null;
  /** The moves that the learner can make now. */
  moves: readonly Move[];
  /** The run so far. */
  script: readonly string[];
  seek: (to: number) => void;
}) {
  const [open, setOpen] = useState(0);
  const [parOpen, setParOpen] = useState(false);
  const [found, setFound] = useState<Found | null>(null);
  const { busy, failure, run } = useSearchWorker();
  const parText = useRef<HTMLParagraphElement>(null);
  const help = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (parOpen) parText.current?.focus({ preventScroll: true });
  }, [parOpen]);
  const place = script.join('\n');
  const shown = puzzle.hints.slice(0, open);
  const last = open >= puzzle.hints.length;
  const askAdvice = () => {
    if (!busy) run(async (ask) => setFound({ advice: await ask('advice', puzzle, script), place }));
  };
  return (
    <section className="min-w-0" aria-label="Hints">
      <h2 className="mb-2 font-semibold">Stuck?</h2>
      <div aria-live="polite">
        {shown.length > 0 && (
          <ol className="mb-3 list-decimal space-y-1.5 pl-5">
            {shown.map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ol>
        )}
        {found && found.place === place && (
          <p className="mb-3">
            <NextMove advice={found.advice} moves={moves} />
          </p>
        )}
        {failure && <p className="mb-3">{failure}</p>}
        {parOpen && (
          <p ref={parText} tabIndex={-1} className="mb-3">
            {par === null
              ? 'There is no par: the search has found no schedule that breaks this puzzle.'
              : `Par is ${count(par, 'move')}: the search found no shorter schedule.`}
          </p>
        )}
      </div>
      <p className="flex flex-wrap gap-2">
        <Button ref={help} size="small" aria-disabled={busy} onClick={last ? askAdvice : () => setOpen(open + 1)}>
          {last ? 'Show the exact next move' : open === 0 ? 'Give me a hint' : 'Another hint'}
        </Button>
        {found?.place === place && found.advice.kind === 'back' && (
          <Button
            size="small"
            onClick={() => {
              seek(found.advice.kind === 'back' ? found.advice.to : 0);
              help.current?.focus({ preventScroll: true });
            }}
          >
            Go back there
          </Button>
        )}
        {!parOpen && (
          <Button size="small" onClick={() => setParOpen(true)}>
            Show par
          </Button>
        )}
        {last && <MissButton miss={{ kind: 'level', id: puzzle.id }} />}
      </p>
      {!parOpen && (
        <p className="mt-2 text-sm text-muted">
          Par is the number of moves in the shortest known solution. It also reveals whether the puzzle can be broken.
        </p>
      )}
    </section>
  );
}

function NextMove({ advice, moves }: { advice: Advice; moves: readonly Move[] }) {
  if (advice.kind === 'none') {
    return 'No move breaks this puzzle. Work out why, then choose “It holds”.';
  }
  if (advice.kind === 'back') {
    return `You left the shortest solution after ${count(advice.to, 'move')}. Go back there, and ask again.`;
  }
  const move = moves.find(({ label }) => label === advice.label);
  if (!move) return `Next: ${advice.label}.`;
  const late = advice.at > move.window[0].$at;
  return (
    <>
      Next: <strong className="font-medium">{moveWords(move)}</strong>
      {late ? `, as late as ${advice.at} ms.` : '.'}
    </>
  );
}
