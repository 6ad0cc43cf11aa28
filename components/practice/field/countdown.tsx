// The time left for an answer. It is a time to aim for, so nothing happens when it is up.
import type { ReactNode } from 'react';
import { clock } from '#lib/practice/clock.ts';

type Props = { readonly seconds: number; readonly taken: number; readonly isTyped: boolean };

export function Countdown({ seconds, taken, isTyped }: Props): ReactNode {
  const left = seconds - taken;
  return (
    <>
      {/* The time is for speech. Typing takes longer, and is not over time. */}
      {left < 0 && isTyped ? (
        <span className="text-muted">Take your time</span>
      ) : (
        <span role="timer" translate="no" aria-label={left < 0 ? 'Over time' : 'Time left'} className="tabular-nums">
          {left < 0 ? `+${clock(-left)}` : clock(left)}
        </span>
      )}
      <span className="mt-1.5 h-[3px] w-full bg-line">
        <span className="block h-full bg-ink" style={{ width: `${(100 * Math.max(0, left)) / seconds}%` }} />
      </span>
    </>
  );
}
