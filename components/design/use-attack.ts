'use client';
// The state of an attack. A result belongs to one subject, so a changed design never shows an old verdict.
import { useEffect, useEffectEvent, useState } from 'react';

export type AttackControl<Result> = {
  readonly status: 'idle' | 'searching' | 'stopped' | 'failed' | 'done';
  readonly result: Result | null;
  readonly start: () => void;
  readonly stop: () => void;
};
type Progress<Result> = Pick<AttackControl<Result>, 'status' | 'result'> & { readonly subject: string };

/** `subject` is the design as text. With `startsAtOnce`, every new subject is attacked without a press. */
export function useAttack<Result>(
  subject: string,
  search: (signal: AbortSignal) => Promise<Result>,
  startsAtOnce = false,
): AttackControl<Result> {
  const first: Progress<Result> = { subject, status: startsAtOnce ? 'searching' : 'idle', result: null };
  const [progress, setProgress] = useState(first);
  if (progress.subject !== subject) setProgress(first);
  const { status, result } = progress.subject === subject ? progress : first;
  const isSearching = status === 'searching';
  const run = useEffectEvent(search);

  useEffect(() => {
    if (!isSearching) return;
    const running = new AbortController();
    const end = (status: 'done' | 'failed', result: Result | null): void => {
      if (!running.signal.aborted) setProgress({ subject, status, result });
    };
    run(running.signal).then(
      (result) => end('done', result),
      () => end('failed', null),
    );
    return () => running.abort();
  }, [subject, isSearching]);

  return {
    status,
    result,
    start: () => setProgress({ subject, status: 'searching', result: null }),
    stop: () => setProgress({ subject, status: 'stopped', result: null }),
  };
}
