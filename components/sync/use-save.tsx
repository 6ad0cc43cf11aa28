'use client';
// Saves something in the background, and says when that failed. Forms that must also work without script use useActionState instead.
import { useCallback, useRef, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { refreshMe } from '#lib/browser/me.ts';

/** What a server action returns: `saved`, or why it refused. */
export type SaveResult = { readonly kind: string };

export type Saving<Result extends SaveResult = SaveResult> = {
  readonly state: 'idle' | 'saving' | 'saved' | 'failed';
  readonly save: (send: () => Promise<Result>) => void;
  /** Sends the last request again if it failed. */
  readonly retry: () => void;
  readonly reset: () => void;
};

/** Sends one request at a time, so that the newest one reaches the server last. `onSaved` runs after each success. */
export function useSave<Result extends SaveResult>(onSaved?: (result: Result) => void): Saving<Result> {
  const [state, setState] = useState<Saving['state']>('idle');
  const newest = useRef<(() => Promise<Result>) | null>(null);
  const queue = useRef(Promise.resolve());
  const savedHandler = useRef(onSaved);
  savedHandler.current = onSaved;

  const save = useCallback((send: () => Promise<Result>) => {
    newest.current = send;
    setState('saving');
    queue.current = queue.current.then(async () => {
      const result = await send().catch(() => null);
      const isSaved = result?.kind === 'saved';
      if (newest.current === send) setState(isSaved ? 'saved' : 'failed');
      if (!isSaved) return;
      refreshMe();
      savedHandler.current?.(result);
    });
  }, []);
  const retry = useCallback(() => {
    if (state === 'failed' && newest.current) save(newest.current);
  }, [state, save]);
  const reset = useCallback(() => {
    newest.current = null;
    setState('idle');
  }, []);
  return { state, save, retry, reset };
}

/** Shows nothing unless saving failed. With `tryAgain`, the button that saves is still on the page, so this adds none. */
export function SaveFailed({
  saving: { state, retry },
  tryAgain = false,
}: {
  saving: Pick<Saving, 'state' | 'retry'>;
  tryAgain?: boolean;
}) {
  if (state !== 'failed') return null;
  if (tryAgain) return 'Not saved: the server did not answer. Try again.';
  return (
    <Button variant="plain" size="small" className="px-0!" onClick={retry}>
      Not saved: the server did not answer. Save it now
    </Button>
  );
}
