// For a save that cannot wait in the outbox, because the page goes on with the server's answer.
import { useEffect, useEffectEvent } from 'react';

const retryMs = 10_000;

/** Calls `retry` some time after each failure. An edit or a new attempt must turn `hasFailed` off. */
export function useRetry(hasFailed: boolean, retry: () => void): void {
  const tryAgain = useEffectEvent(retry);
  useEffect(() => {
    if (!hasFailed) return;
    const timer = setInterval(() => tryAgain(), retryMs);
    return () => clearInterval(timer);
  }, [hasFailed]);
}
