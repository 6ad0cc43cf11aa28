'use client';
// “Fix it”: change the settings until the search finds no break. The cost comes from the quiet run and shows at once;
// whether the promises hold needs the search.
import { useDeferredValue, useMemo, useState } from 'react';
import { CopyLink } from '#components/demo/knobs/copy-link.tsx';
import { useSearchWorker } from '#components/demo/player/search-client.ts';
import { MissButton } from '#components/sync/miss-button.tsx';
import { Button } from '#components/ui/button.tsx';
import { save } from '#lib/browser/save.ts';
import { traceText } from '#lib/demo/copy-text.ts';
import { count, faultWords, rowsOf } from '#lib/lock/index.ts';
import type { Picks, RepairPuzzle } from '#lib/puzzles/repair.ts';
import { costOf, type Judged } from '#lib/puzzles/repair-judgement.ts';
import { useBestResult } from './best-result.ts';
import { LinkTrouble } from './link-trouble.tsx';
import { type NextPuzzle, NextPuzzleLink } from './puzzle-result.tsx';
import { CostTable, Verdict } from './repair-result.tsx';
import { RepairRun } from './repair-run.tsx';
import { useRepair } from './use-repair.ts';

type RepairProps = {
  readonly puzzle: RepairPuzzle;
  /** The cost of the cheapest repair. */
  readonly best: number;
  readonly next: NextPuzzle | null;
};

type SearchResult = { readonly picks: Picks; readonly judged: Judged };

export function RepairPlay({ puzzle, best, next }: RepairProps) {
  const repair = useRepair(puzzle);
  const { picks, refused, fromLink, trouble, system, state, send } = repair;
  const [result, setResult] = useState<SearchResult | null>(null);
  const { busy, progress, failure, run, stop } = useSearchWorker();
  const ownBest = useBestResult(puzzle.id);
  // Lets the radio button respond before the run is computed.
  const calm = useDeferredValue(picks);
  const cost = useMemo(() => costOf(puzzle, calm), [puzzle, calm]);
  const judged = result && samePicks(result.picks, picks) ? result.judged : null;

  const turn = (knob: number, setting: number) => {
    stop();
    repair.turn(knob, setting);
  };
  const checkAll = () => {
    setResult(null);
    run(async (ask) => {
      const found = await ask('repair', puzzle, picks);
      setResult({ picks, judged: found });
      if (found.kind === 'holds' && !fromLink) void save({ kind: 'repair', input: { level: puzzle.id, picks } });
    });
  };

  return (
    <section aria-label={puzzle.title} className="min-w-0">
      <LinkTrouble why={trouble} path={repair.path} all="/demos/fix" />
      <div className="grid gap-x-12 gap-y-8 lg:grid-cols-[1fr_20rem]">
        <div className="grid content-start gap-x-8 gap-y-5 sm:grid-cols-2">
          {puzzle.knobs.map(({ name, settings }, knob) => (
            <fieldset key={name} className="min-w-0">
              <legend className="mb-1 font-medium">{name}</legend>
              {settings.map(({ label }, setting) => (
                <label key={label} className="flex min-h-9 items-start gap-2.5 py-1.5 pointer-coarse:min-h-11">
                  <input
                    type="radio"
                    name={`${puzzle.id} ${name}`}
                    checked={picks[knob] === setting}
                    onChange={() => turn(knob, setting)}
                    className="mt-1 size-4 shrink-0 accent-(--accent)"
                  />
                  <span className="min-w-0">{label}</span>
                </label>
              ))}
            </fieldset>
          ))}
        </div>
        <CostTable cost={cost} best={best} own={ownBest} />
      </div>
      <div className="mt-6 flex min-h-11 flex-wrap items-center gap-x-4 gap-y-2">
        {/* One button for both, so that it keeps the focus. */}
        <Button variant={busy ? 'quiet' : 'primary'} onClick={busy ? stop : checkAll}>
          {busy ? 'Stop' : 'Search for a failure'}
        </Button>
        {judged?.kind === 'fails' && <MissButton miss={{ kind: 'level', id: puzzle.id }} />}
        {busy && (
          <span className="text-sm tabular-nums">
            {progress
              ? `${count(progress.states, 'state')}, ${progress.depth} moves deep, ${faultWords(progress.faults)}`
              : 'Searching'}
          </span>
        )}
      </div>
      <div role="status" className="mt-3 min-h-24 max-w-[44rem]">
        {failure && <p>{failure}</p>}
        {judged && <Verdict judged={judged} cost={cost} best={best} fromLink={fromLink} />}
      </div>
      {judged?.kind === 'holds' && (
        <p className="mt-3">
          <NextPuzzleLink next={next} all="/demos/fix" />
        </p>
      )}
      <div className="mt-6">
        {refused !== null ? (
          <p>{conflictWords(refused)}</p>
        ) : (
          <RepairRun
            system={system}
            state={state}
            send={send}
            script={judged?.kind === 'fails' && judged.verdict.kind === 'violated' ? judged.verdict.script : null}
          />
        )}
      </div>
      {/* Outside of the run, since conflicting settings have no run, but an address. */}
      <div className="mt-4">
        <CopyLink
          state={state}
          turned={picks.join()}
          address={repair.address}
          text={(address) =>
            refused === null
              ? traceText({
                  title: puzzle.title,
                  rows: rowsOf(state.trace, system),
                  trace: state.trace,
                  address,
                })
              : `${puzzle.title}\n\n${conflictWords(refused)}\n${address}\n`
          }
        />
      </div>
    </section>
  );
}

function conflictWords(why: string): string {
  return `These settings cannot be combined: ${why}.`;
}

function samePicks(a: Picks, b: Picks): boolean {
  return a.length === b.length && a.every((pick, at) => pick === b[at]);
}
