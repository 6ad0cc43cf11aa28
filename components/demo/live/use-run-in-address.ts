// Opens the run that the address names, and keeps the reader's run there once it rests, for a reload or Back.
import { useEffect, useEffectEvent } from 'react';
import { keptAddressOf, linkedRunOf } from '#lib/demo/live/address.ts';
import type { LiveControls, LiveRun, LiveSetting } from '#lib/demo/live/live-demo.ts';
import type { Live } from './use-live.ts';

export function useRunInAddress(
  controls: LiveControls,
  { run, clock, notice, notify }: Live,
  opening: LiveRun,
  open: (setting: LiveSetting) => void,
): void {
  const openLink = useEffectEvent(() => {
    const linked = linkedRunOf(controls, new URL(location.href));
    if (linked.kind === 'here') open(linked.setting);
    if (linked.kind === 'unreadable') notify('bad link');
    // Replaces the address, or Back would return here and be sent on again.
    if (linked.kind === 'elsewhere') location.replace(linked.address);
  });
  useEffect(() => openLink(), []);

  const { stage, isPlaying, isInSight } = clock;
  const isAtRest = run !== opening && !isPlaying && isInSight && notice === null;
  useEffect(() => {
    if (!isAtRest) return;
    const timer = setTimeout(() => {
      // In an evening, the anchor would lead back to a screen that the reader has just left.
      const address = stage.current?.offsetParent && keptAddressOf(location.pathname, controls.id, run.setting);
      // With a new state, the router would drop a navigation that is under way.
      if (address) history.replaceState(history.state, '', address);
    });
    return () => clearTimeout(timer);
  }, [isAtRest, controls.id, run.setting, stage]);
}
