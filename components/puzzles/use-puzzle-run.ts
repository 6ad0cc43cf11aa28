'use client';
// The run of a puzzle. It opens on a good day, and then holds the learner's moves up to the break. The page is static,
// so the address is read in the browser.
import { useEffectEvent, useLayoutEffect, useMemo, useState } from 'react';
import { useAddress } from '#components/demo/player/use-address.ts';
import { type DemoAction, type DemoState, type SendAction, useDemo } from '#components/demo/player/use-demo.ts';
import { toQuery } from '#lib/demo/demo-url.ts';
import { atEndOf, upTo } from '#lib/demo/trace-of.ts';
import { compile, type Trace } from '#lib/lock/index.ts';
import { calmRun } from '#lib/puzzles/choices.ts';
import { linkedRunOf } from '#lib/puzzles/linked-run.ts';
import type { BreakPuzzle } from '#lib/puzzles/puzzle.ts';

export type PuzzleRun = {
  /** On the good day, the learner's run is still empty. */
  readonly own: DemoState;
  /** What the picture shows. */
  readonly shown: DemoState['shown'];
  readonly isGoodDay: boolean;
  /** The run on screen came with the address, unchanged. */
  readonly fromLink: boolean;
  /** Why the address could not be read. */
  readonly trouble: string | null;
  readonly send: SendAction;
  startOver(): void;
  address(): string;
};

export function usePuzzleRun({ id, scenario }: BreakPuzzle): PuzzleRun {
  const system = useMemo(() => compile(scenario), [scenario]);
  const calm = useMemo(() => calmRun(system), [system]);
  const empty = useMemo(() => ({ system, ...atEndOf(upTo(calm, 0)) }), [system, calm]);
  const [own, sendOwn] = useDemo(
    () => empty,
    (_, soFar) => soFar,
  );
  const [calmCursor, setCalmCursor] = useState(calm.steps.length);
  const [link, setLink] = useState<{ readonly trace?: Trace; readonly trouble?: string }>({});

  const open = useEffectEvent(() => {
    const asked = linkedRunOf(system, location.search);
    if (asked.kind === 'bad') setLink({ trouble: asked.why });
    if (asked.kind !== 'place') return;
    const { trace } = asked;
    setLink({ trace });
    sendOwn({ do: 'open', to: { system, ...atEndOf(trace) } });
  });
  useLayoutEffect(() => open(), []);

  const { trace } = own.shown;
  const isGoodDay = trace.steps.length === 0;
  // The whole run, so that a reload in the middle of a replay loses no move.
  const address = (): string => `/demos/break/${id}${isGoodDay ? '' : toQuery(system, trace, trace.steps.length)}`;
  useAddress(own.shown, address);
  function send(action: DemoAction): void {
    if (isGoodDay) setCalmCursor(action.do === 'seek' ? action.to : calm.steps.length);
    sendOwn(action);
  }
  return {
    own,
    shown: isGoodDay ? { system, trace: calm, cursor: calmCursor } : own.shown,
    isGoodDay,
    fromLink: trace === link.trace,
    trouble: link.trouble ?? null,
    send,
    startOver: () => send({ do: 'open', to: empty }),
    address,
  };
}
