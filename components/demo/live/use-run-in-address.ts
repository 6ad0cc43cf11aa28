// Keeps the reader's run in the address once it rests, so that a reload or Back returns to it.
import { useEffect } from 'react';
import type { LiveControls, LiveRun } from '#lib/demo/live/live-demo.ts';
import { addressOf } from '#lib/demo/live/setting.ts';
import type { Live } from './use-live.ts';

export function useRunInAddress(controls: LiveControls, { run, clock, notice }: Live, opening: LiveRun): void {
  const { stage, isPlaying, isInSight } = clock;
  const isAtRest = run !== opening && !isPlaying && isInSight && notice === null;
  const address = addressOf(controls, run.setting);
  useEffect(() => {
    // In an evening, the anchor would lead back to a screen that the reader has just left.
    if (!isAtRest || !stage.current?.offsetParent) return;
    // With a new state, the router would drop a navigation that is under way.
    history.replaceState(history.state, '', address);
  }, [isAtRest, address, stage]);
}
