// Opens the run that the address names, and keeps the reader's run there once it rests, for a reload or Back.
import { useEffect, useEffectEvent } from 'react';
import type { LiveControls, LiveRun, LiveSetting } from '#lib/demo/live/live-demo.ts';
import { queryOf, readSetting } from '#lib/demo/live/setting.ts';
import type { Live } from './use-live.ts';

export function useRunInAddress(
  controls: LiveControls,
  { run, clock, notice, notify }: Live,
  opening: LiveRun,
  open: (setting: LiveSetting) => void,
): void {
  const openLink = useEffectEvent(() => {
    const query = new URLSearchParams(location.search);
    if (!query.has('on') && !query.has('do')) return;
    const setting = readSetting(controls, query.get('on') ?? '', query.get('do') ?? '');
    if (setting) open(setting);
    else notify('bad link');
  });
  useEffect(() => openLink(), []);

  const { stage, isPlaying, isInSight } = clock;
  const isAtRest = run !== opening && !isPlaying && isInSight && notice === null;
  const address = `${queryOf(run.setting)}#demo`;
  useEffect(() => {
    // In an evening, the anchor would lead back to a screen that the reader has just left.
    if (!isAtRest || !stage.current?.offsetParent) return;
    // With a new state, the router would drop a navigation that is under way.
    history.replaceState(history.state, '', address);
  }, [isAtRest, address, stage]);
}
