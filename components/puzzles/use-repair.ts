'use client';
// The settings of a repair, kept in the address. The page is static, so the address is read in the browser.
import { useEffectEvent, useLayoutEffect, useState } from 'react';
import { type FromUrl, fromQuery, queryIn } from '#lib/demo/demo-url.ts';
import { compile, scriptOf } from '#lib/lock/index.ts';
import { type Picks, type RepairPuzzle, repaired } from '#lib/puzzles/repair.ts';
import { finishes } from '#lib/puzzles/repair-judgement.ts';
import { picksFromQuery, picksToPairs } from '#lib/puzzles/repair-url.ts';

type Settings = {
  readonly picks: Picks;
  /** The settings came with the address, so a repair is not the learner's own until they change one. */
  readonly fromLink: boolean;
  /** The moves of a run that came with the address. */
  readonly script?: readonly string[];
  /** Why the address could not be read. */
  readonly trouble?: string;
};

export function useRepair(puzzle: RepairPuzzle): Settings & { readonly choose: (picks: Picks) => void } {
  const [settings, setSettings] = useState<Settings>({ picks: puzzle.broken, fromLink: false });
  const open = useEffectEvent(() => setSettings(settingsIn(puzzle, location.search)));
  useLayoutEffect(() => {
    if (location.search !== '') open();
  }, []);
  const choose = (picks: Picks): void => {
    setSettings({ picks, fromLink: false });
    const query = picksToPairs(puzzle, picks).join('&');
    history.replaceState(null, '', query === '' ? location.pathname : `?${query}`);
  };
  return { ...settings, choose };
}

function settingsIn(puzzle: RepairPuzzle, search: string): Settings {
  const query = queryIn(search);
  const asked = picksFromQuery(puzzle, query);
  if (asked.kind === 'bad') return { picks: puzzle.broken, fromLink: false, trouble: asked.why };
  const picks = asked.picks ?? puzzle.broken;
  const made = repaired(puzzle, picks, puzzle.promises[0] ?? finishes);
  // A link's checksum covers the breaks of every promise.
  const expect = Object.fromEntries(puzzle.promises.map((promise) => [promise, 'holds' as const]));
  const run: FromUrl =
    made.kind === 'refused' ? { kind: 'nothing' } : fromQuery(compile({ ...made.scenario, expect }), query);
  if (run.kind === 'bad') return { picks: puzzle.broken, fromLink: false, trouble: run.why };
  const hasMoves = run.kind === 'place' && query.moves !== undefined;
  return { picks, fromLink: asked.picks !== null, ...(hasMoves && { script: scriptOf(run.trace) }) };
}
