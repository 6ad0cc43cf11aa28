'use client';
// The learner's own missed points on the cheat sheet. General points hold their place until they arrive, and stay if
// there are none or the server cannot be reached.
import { type ReactNode, useEffect, useState } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';

export function MissedPoints({ general }: { general: readonly string[] }): ReactNode {
  const [missed, setMissed] = useState<readonly string[]>([]);
  useEffect(() => {
    const request = new AbortController();
    fetch('/api/missed-points', { signal: request.signal })
      .then((response) => (response.ok ? (response.json() as Promise<readonly string[]>) : []))
      .then(setMissed, () => {});
    return () => request.abort();
  }, []);
  const isOwn = missed.length > 0;
  return (
    <section>
      <h2>{isOwn ? 'What your last answers missed' : 'Points to remember'}</h2>
      {/* Room for five points of two lines, so that nothing below moves. */}
      <ul className="min-h-[calc(10lh+1.4rem)] list-disc pl-4 print:min-h-0">
        {(isOwn ? missed : general).map((advice) => (
          <li key={advice}>
            <InlineCode text={advice} />
          </li>
        ))}
      </ul>
    </section>
  );
}
