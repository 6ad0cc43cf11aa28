'use client';
// The state of a repair: its settings, the run with them, and the address of both. The page is static, so the address
// is read in the browser.
import { useEffectEvent, useLayoutEffect, useMemo, useState } from 'react';
import { type DemoAction, type DemoState, firstState, useRun } from '#components/demo/player/use-demo.ts';
import { fromQuery, toQuery } from '#lib/demo/demo-url.ts';
import type { RunPosition } from '#lib/demo/trace-of.ts';
import { compile, type Scenario, type System } from '#lib/lock/index.ts';
import { choicesWith, type Picks, type RepairPuzzle, repaired } from '#lib/puzzles/repair.ts';
import { finishes } from '#lib/puzzles/repair-judgement.ts';
import { picksFromQuery, picksToPairs } from '#lib/puzzles/repair-url.ts';
import { queryOf } from './puzzle-run.ts';

type Repairing = {
  readonly picks: Picks;
  readonly turn: (knob: number, setting: number) => void;
  /** Why these settings conflict. */
  readonly refused: string | null;
  readonly system: System;
  readonly state: DemoState;
  readonly send: (action: DemoAction) => void;
  /** The settings came with the address, unchanged. */
  readonly fromLink: boolean;
  /** Why the address could not be read. */
  readonly trouble: string | null;
  readonly path: string;
  readonly address: () => string;
};

export function useRepair(puzzle: RepairPuzzle): Repairing {
  const [picks, setPicks] = useState<Picks>(puzzle.broken);
  const opening = useMemo(() => openingOf(puzzle), [puzzle]);
  const { system, state, send, change } = useRun(opening, (made) => firstState(made, 'end'));
  const refused = useMemo(() => refusalOf(puzzle, picks), [puzzle, picks]);
  // A repair that came with a link does not count as the learner's own until they turn a knob.
  const [fromLink, setFromLink] = useState(false);
  const [trouble, setTrouble] = useState<string | null>(null);

  const open = useEffectEvent(() => {
    const query = queryOf(location.search);
    const asked = picksFromQuery(puzzle, query);
    if (asked.kind === 'bad') return setTrouble(asked.why);
    const to = systemWith(puzzle, asked.picks ?? puzzle.broken);
    const place = to && fromQuery(to, query);
    if (place?.kind === 'bad') return setTrouble(place.why);
    if (asked.picks) {
      setPicks(asked.picks);
      setFromLink(true);
    }
    if (to && place) change(to, place.kind === 'place' ? place : firstState(to, 'end'));
  });
  useLayoutEffect(() => {
    if (location.search !== '') open();
  }, []);

  const turn = (knob: number, setting: number) => {
    const turned = picks.map((pick, at) => (at === knob ? setting : pick));
    setPicks(turned);
    setFromLink(false);
    const to = systemWith(puzzle, turned);
    if (to) change(to, firstState(to, 'end'));
  };
  const path = `/demos/fix/${puzzle.id}`;
  const address = () => {
    const pairs = [...picksToPairs(puzzle, picks), ...(refused === null ? placeOf(system, state) : [])];
    return `${path}${pairs.length > 0 ? `?${pairs.join('&')}` : ''}`;
  };
  return { picks, turn, refused, system, state, send, fromLink, trouble, path, address };
}

/** The run shows each promise of the puzzle that it breaks. */
function scenarioWith(puzzle: RepairPuzzle, picks: Picks) {
  const [first = finishes] = puzzle.promises;
  const asked = repaired(puzzle, picks, first);
  if (asked.kind === 'refused') return asked;
  const expect = Object.fromEntries(puzzle.promises.map((promise) => [promise, 'holds' as const]));
  const lock = choicesWith(puzzle, picks).lock;
  const scenario: Scenario = { ...asked.scenario, id: `${puzzle.id} on ${lock}`, title: puzzle.title, expect };
  return { kind: 'scenario', scenario } as const;
}

/** A test checks that the opening settings do not conflict. */
function openingOf(puzzle: RepairPuzzle): System {
  const made = scenarioWith(puzzle, puzzle.broken);
  if (made.kind === 'refused') throw new Error(`puzzle '${puzzle.id}': ${made.why}`);
  return compile(made.scenario);
}

function systemWith(puzzle: RepairPuzzle, picks: Picks): System | null {
  const made = scenarioWith(puzzle, picks);
  return made.kind === 'scenario' ? compile(made.scenario) : null;
}

function refusalOf(puzzle: RepairPuzzle, picks: Picks): string | null {
  const made = scenarioWith(puzzle, picks);
  return made.kind === 'refused' ? made.why : null;
}

/** `moves=…&at=…`; nothing for the run that these settings open with. */
function placeOf(system: System, { trace, cursor }: RunPosition): readonly string[] {
  const query = toQuery(system, trace, cursor).slice(1);
  return query === `at=${firstState(system, 'end').cursor}` ? [] : [query];
}
