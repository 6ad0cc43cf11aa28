'use client';
// The design in one line. It unfolds into selects, so that the learner can correct what was heard.
import { useId } from 'react';
import {
  checkNames,
  checks,
  type Design,
  describeDesign,
  isLeased,
  leaseName,
  lockNames,
  locks,
} from '#lib/practice/attack/design.ts';

const leaseChoices: readonly number[] = [1, 5, 10, 15, 30, 60, 300, 600, 1800, 3600];

type Props = { lead: string; design: Design; onChange: (design: Design) => void };

export function DesignLine({ lead, design, onChange }: Props) {
  const { lock, leaseSeconds, renews, check } = design;
  const words = describeDesign(design);
  const leases = [...new Set(typeof leaseSeconds === 'number' ? [...leaseChoices, leaseSeconds] : leaseChoices)].sort(
    (a, b) => a - b,
  );
  const change = (part: Partial<Design>) => onChange({ ...design, ...part, said: null });
  return (
    <details className="font-sans text-sm">
      <summary className="cursor-pointer list-none py-3 text-muted [&::-webkit-details-marker]:hidden">
        {lead}: {words} · <span className="font-medium text-accent underline underline-offset-4">Change</span>
      </summary>
      <div className="grid max-w-xl grid-cols-2 gap-3 pb-3">
        <Choice
          label="Lock"
          value={lock}
          among={locks}
          name={(id) => lockNames[id]}
          onPick={(lock) => change({ lock })}
        />
        <Choice
          label="Check in the store"
          value={check}
          among={checks}
          name={(id) => checkNames[id]}
          onPick={(check) => change({ check })}
        />
        {isLeased(lock) && (
          <>
            <Choice<Design['leaseSeconds']>
              label="Lease"
              value={leaseSeconds}
              among={[null, ...leases, 'forever']}
              name={(lease) => (lease === null ? 'not said' : leaseName(lease))}
              onPick={(leaseSeconds) => change({ leaseSeconds })}
            />
            <Choice
              label="Renewal"
              value={renews}
              among={[false, true]}
              name={(is) => (is ? 'renewed' : 'not renewed')}
              onPick={(renews) => change({ renews })}
            />
          </>
        )}
      </div>
    </details>
  );
}

type ChoiceProps<T> = {
  label: string;
  value: T;
  among: readonly T[];
  name: (value: T) => string;
  onPick: (value: T) => void;
};

function Choice<T>({ label, value, among, name, onPick }: ChoiceProps<T>) {
  const id = useId();
  return (
    <div>
      <label htmlFor={id} className="mb-1 block font-medium">
        {label}
      </label>
      <select
        id={id}
        className="field"
        value={String(value)}
        onChange={({ target }) => onPick(among[target.selectedIndex] as T)}
      >
        {among.map((option) => (
          <option key={String(option)} value={String(option)}>
            {name(option)}
          </option>
        ))}
      </select>
    </div>
  );
}
