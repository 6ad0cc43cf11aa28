'use client';
// Shows one of the figures that the server drew for a slider. Every lesson loads this file, so it stays small.
import { type ReactNode, useState } from 'react';

type Props = {
  readonly label: string;
  readonly names: readonly string[];
  readonly first: number;
  readonly safeguard: string | undefined;
  /** With the safeguard, then without it. */
  readonly figures: readonly (readonly ReactNode[])[];
};

export function StopPicker({ label, names, first, safeguard, figures }: Props): ReactNode {
  const [at, setAt] = useState(first);
  const [isOff, setOff] = useState(false);
  return (
    <>
      <label>
        {label}: <b aria-hidden="true">{names[at]}</b>
        <input
          type="range"
          max={names.length - 1}
          value={at}
          aria-valuetext={names[at]}
          onChange={({ target }) => setAt(target.valueAsNumber)}
        />
      </label>
      {safeguard && (
        <label>
          <input type="checkbox" checked={!isOff} onChange={() => setOff(!isOff)} />
          {safeguard}
        </label>
      )}
      <div aria-live="polite">{figures[Number(isOff)]![at]}</div>
    </>
  );
}
