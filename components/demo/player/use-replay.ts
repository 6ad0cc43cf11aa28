import { useMemo } from 'react';
import { type DemoReplay, replaysOf } from '#lib/demo/text/replay.ts';
import type { ShownRun } from './use-demo.ts';

/** The run is laid out once, however its cursor moves. */
export function useReplay({ system, trace, cursor }: ShownRun, point: string | null = null): DemoReplay {
  const replayAt = useMemo(() => replaysOf(system, trace, point), [system, trace, point]);
  return useMemo(() => replayAt(cursor), [replayAt, cursor]);
}
