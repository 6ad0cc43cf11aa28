// The run of a live demo, and what changes it. The first run comes with the page and needs no engine.
import { useEffect, useMemo, useRef, useState } from 'react';
import type { LiveControls, LiveDemo, LiveRun, LiveSetting } from '#lib/demo/live/live-demo.ts';
import type { Results } from '#lib/demo/live/results.ts';
import { withSwitch } from '#lib/demo/live/setting.ts';
import type { MovedSwitch, RunVerdict } from '#lib/demo/live/verdict.ts';
import type { Ms } from '#lib/lock/index.ts';
import { type Clock, replayStartOf, useClock } from './use-clock.ts';

type Engine = typeof import('./engine.ts');

/** What has led to the run on screen. The last three are verdicts of the search. */
export type LiveCause = 'opening' | 'press' | 'switch' | 'try' | 'link' | 'violated' | 'holds' | 'unknown';
export type LiveNotice = 'loading' | 'searching' | 'failed' | 'bad link';

export type Live = {
  readonly run: LiveRun;
  readonly cause: LiveCause;
  readonly notice: LiveNotice | null;
  readonly clock: Clock;
  /** Of a demo with rows: the cases that the reader has tried. */
  readonly results: Results;
  /** Once the run is over. A demo with rows has none. */
  readonly verdict: RunVerdict | undefined;
  notify(notice: LiveNotice): void;
  show(setting: LiveSetting, cause: LiveCause): void;
  /** Moves a switch, and shows how the same presses end. */
  toggle(id: string): void;
  /** Opens or closes a row. The clock stays where it is. */
  view(on: readonly string[]): void;
  /** A finger is on this button. The run of its press is ready before the finger lifts. */
  touch(id: string): void;
  press(id: string): void;
  search(): void;
};

type Shown = Pick<Live, 'run' | 'cause' | 'results'> & {
  readonly flip?: MovedSwitch | undefined;
  /** The results on screen. They lack this run until it has ended, or the reader has left it. */
  readonly earlier: Results;
};

/** By then, the last press has been drawn. */
const warmUpAfter: Ms = 200;

let engine: Engine | undefined;

async function loadEngine(): Promise<Engine> {
  engine ??= await import('./engine.ts');
  return engine;
}

export function useLive({ id, rows }: LiveControls, first: LiveRun): Live {
  const [{ run, cause, flip, results, earlier }, setShown] = useState<Shown>({
    run: first,
    cause: 'opening',
    results: {},
    earlier: {},
  });
  const [notice, notify] = useState<LiveNotice | null>(null);
  const { setting, timeline } = run;
  const clock = useClock(timeline, rows || cause === 'switch' ? 'fast' : 'steady', first.timeline.end);
  const { now, isInSight, isAimed, go, aim } = clock;
  const latest = useRef<AbortController>(null);
  useEffect(() => () => latest.current?.abort(), []);

  useEffect(() => {
    if (!isInSight) return;
    // The next press reports a failure to load.
    const loading = loadEngine().catch(() => null);
    let isCurrent = true;
    // One step at a time, so that a press never waits for them all.
    function warmUp([step, ...rest]: readonly (() => unknown)[]): void {
      if (!step || !isCurrent) return;
      step();
      setTimeout(() => warmUp(rest));
    }
    function begin(loaded: Engine | null): void {
      if (!loaded) return;
      const demo = loaded.liveDemoOf(id);
      warmUp([...loaded.rehearsalOf(demo, run), ...loaded.workAhead(demo, run)]);
    }
    setTimeout(() => loading.then(begin), warmUpAfter);
    return () => {
      isCurrent = false;
    };
  }, [isInSight, id, run]);

  /** Replaces earlier work that still waits for the engine or the search. */
  async function withEngine(
    work: (loaded: Engine, demo: LiveDemo, at: Ms, signal: AbortSignal) => void | Promise<void>,
  ): Promise<void> {
    latest.current?.abort();
    latest.current = new AbortController();
    const { signal } = latest.current;
    notify('loading');
    const at = clock.read();
    go(at, false);
    try {
      const loaded = engine ?? (await loadEngine());
      if (!signal.aborted) await work(loaded, loaded.liveDemoOf(id), at, signal);
    } catch {
      if (!signal.aborted) notify('failed');
    }
  }

  function start(next: LiveRun, why: LiveCause, from?: Ms, moved?: MovedSwitch): void {
    setShown((before) => ({
      run: next,
      cause: why,
      flip: moved,
      results: engine?.withResult(engine.liveDemoOf(id), before.results, next.setting) ?? before.results,
      earlier: before.results,
    }));
    notify(null);
    // A good day and a run from a link open finished, and wait.
    const plays = next.setting.presses.length > 0 && why !== 'link';
    go(from ?? (plays ? replayStartOf(next.timeline) : next.timeline.end), true);
  }

  // Once seen, a result stays, also if the reader goes back in its run.
  if (now >= timeline.end && earlier !== results) setShown({ run, cause, flip, results, earlier: results });

  const hasVerdict = now >= timeline.end && !rows;
  const verdict = useMemo(
    () => (hasVerdict ? engine?.verdictOf(engine.liveDemoOf(id), run, cause === 'try' ? cause : flip) : undefined),
    [hasVerdict, id, run, cause, flip],
  );

  return {
    run,
    cause,
    notice,
    clock,
    results: earlier,
    verdict,
    notify,
    show: (next, why) => withEngine(({ play }, demo) => start(play(demo, next), why)),
    toggle: (switched) =>
      withEngine(({ play }, demo) => {
        const on = withSwitch(demo, setting.on, switched, !setting.on.includes(switched));
        const next = play(demo, { ...setting, on });
        start(next, 'switch', next.timeline.end, { id: switched, before: run });
        // There is no result to show yet, and the reader has chosen the moment for a fault.
        if (isAimed && setting.presses.length === 0 && now < timeline.end) aim(now);
      }),
    view: (on) =>
      withEngine(({ play }, demo, at) => {
        const next = play(demo, { ...setting, on });
        const from = at < timeline.end ? at : next.timeline.end;
        start(next, cause, from);
        if (isAimed) aim(from);
        else go(from, clock.isPlaying);
      }),
    touch(button) {
      const at = clock.hold();
      engine?.afterPress(engine.liveDemoOf(id), run, button, at, isAimed);
    },
    press: (button) =>
      withEngine(({ afterPress }, demo, at) => {
        const next = afterPress(demo, run, button, at, isAimed);
        start(next.run, 'press', next.now);
      }),
    search: () =>
      withEngine(async ({ withSearchWorker, play }, demo, at, signal) => {
        if (notice === 'searching') return start(run, cause, at);
        notify('searching');
        const verdict = await withSearchWorker((ask) => ask('live', id, setting.on), signal);
        if (verdict.kind === 'violated') start(play(demo, { ...setting, presses: verdict.presses }), verdict.kind);
        else start(run, verdict.kind, at);
      }),
  };
}
