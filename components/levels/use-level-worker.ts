'use client';
// Sends one request at a time to the worker of a level.
import { useCallback, useEffect, useRef, useState } from 'react';
import type { LevelAnswer, LevelMessage, LevelRequest } from '#lib/levels/level-protocol.ts';
import type { Progress } from '#lib/lock/index.ts';

type LevelWorker = {
  readonly busy: boolean;
  readonly progress: Progress | null;
  readonly ask: (request: LevelRequest, answered: (answer: LevelAnswer) => void) => void;
  readonly stop: () => void;
};

export function useLevelWorker(): LevelWorker {
  const [busy, setBusy] = useState(false);
  const [progress, setProgress] = useState<Progress | null>(null);
  const worker = useRef<Worker | null>(null);

  const stop = useCallback(() => {
    worker.current?.terminate();
    worker.current = null;
    setBusy(false);
    setProgress(null);
  }, []);
  useEffect(() => () => worker.current?.terminate(), []);

  const ask = useCallback(
    (request: LevelRequest, answered: (answer: LevelAnswer) => void) => {
      stop();
      setBusy(true);
      const made = new Worker(new URL('./level.worker.ts', import.meta.url));
      worker.current = made;
      const end = (answer: LevelAnswer) => {
        if (worker.current !== made) return;
        stop();
        answered(answer);
      };
      made.onmessage = ({ data }: MessageEvent<LevelMessage>) => {
        if (data.kind !== 'progress') end(data);
        else if (worker.current === made) setProgress(data.progress);
      };
      made.onerror = () =>
        end({
          kind: 'failed',
          why: 'The search could not be run in this browser. Reload the page and try again.',
        });
      made.postMessage(request);
    },
    [stop],
  );
  return { busy, progress, ask, stop };
}
