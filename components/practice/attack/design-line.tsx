'use client';
// The design in one line. It unfolds into selects, so that the learner can correct what was heard, or pick one.
import { useId, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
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
import { shortDuration } from '#lib/units.ts';

const leaseChoices: readonly number[] = [1, 5, 10, 15, 30, 60, 300, 600, 1800, 3600];

type Props = { lead: string; design: Design; onChange: (design: Design) => void };

export function DesignLine({ lead, design, onChange }: Props) {
  return (
    <details className="font-sans text-sm">
      <summary className="cursor-pointer list-none py-3 text-muted [&::-webkit-details-marker]:hidden">
        {lead}: {describeDesign(design)} ·{' '}
        <span className="font-medium text-accent underline underline-offset-4">Change</span>
      </summary>
      <DesignFields design={design} onChange={onChange} />
    </details>
  );
}

/** Nothing is attacked until the learner has chosen. */
export function DesignPicker({ first, onPick }: { first: Design; onPick: (design: Design) => void }) {
  const [design, setDesign] = useState(first);
  return (
    <div className="mt-5 font-sans text-sm">
      <DesignFields design={design} onChange={setDesign} />
      <Button variant="primary" className="mt-2 min-h-13 text-base max-sm:w-full" onClick={() => onPick(design)}>
        Attack this design
      </Button>
    </div>
  );
}

const withOwn = (own: unknown): number[] =>
  [...new Set(typeof own === 'number' ? [...leaseChoices, own] : leaseChoices)].sort((a, b) => a - b);

function DesignFields({ design, onChange }: Omit<Props, 'lead'>) {
  const { lock, leaseSeconds, renews, renewSeconds, quorum, check } = design;
  const change = (part: Partial<Design>) => onChange({ ...design, ...part, said: null });
  return (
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
            among={[null, ...withOwn(leaseSeconds), 'forever']}
            name={(lease) => (lease === null ? 'not said' : leaseName(lease))}
            onPick={(leaseSeconds) => change({ leaseSeconds })}
          />
          <Choice<boolean | number>
            label="Renewal"
            value={renews && (renewSeconds ?? true)}
            among={[false, true, ...withOwn(renewSeconds)]}
            name={(is) => (typeof is === 'number' ? `every ${shortDuration(is)}` : is ? 'renewed' : 'not renewed')}
            onPick={(is) => change({ renews: is !== false, renewSeconds: typeof is === 'number' ? is : undefined })}
          />
          {quorum && (
            <Choice
              label="Quorum"
              value={quorum.needs}
              among={Array.from({ length: quorum.of }, (_, at) => at + 1)}
              name={(needs) => `${needs} of ${quorum.of}`}
              onPick={(needs) => change({ quorum: { needs, of: quorum.of } })}
            />
          )}
        </>
      )}
    </div>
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
