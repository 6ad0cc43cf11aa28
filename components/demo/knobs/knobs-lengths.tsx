// How long each fault of an experiment lasts. The length matters: a pause shorter than the lease breaks nothing. In the
// demos of the course, the author has set it.

import { useId } from 'react';
import { useWording } from '#components/demo/player/use-wording.ts';
import type { DemoSetting } from '#lib/demo/knobs-setting.ts';
import { faultTexts, stops, timesWords } from '#lib/demo/knobs-words.ts';
import { countsRealTime } from '#lib/demo/wording.ts';
import { backends, type Choices, type FaultKind, LIMITS, type Ms } from '#lib/lock/index.ts';
import { minRealLength } from '#lib/story/terms.ts';

type Experiment = Extract<DemoSetting, { kind: 'experiment' }>;

/** The name of the length, for each kind of fault that has one. */
export const lengths: { readonly [kind in FaultKind]?: string } = {
  pause: 'how long the client is paused',
  partition: 'how long the partition lasts',
  delay: 'how late the message arrives',
  clockJump: 'how far the clock is set forward',
};

/** The kinds of fault in this experiment that have a length. */
export function lengthsOf({ faults }: Choices): readonly FaultKind[] {
  const kinds = faults.flatMap(({ kind, atMost }) => (atMost > 0 && lengths[kind] !== undefined ? [kind] : []));
  return [...new Set(kinds)];
}

/** The same choices with this length for every fault of the kind; null means the usual length. */
export function withLength(choices: Choices, kind: FaultKind, length: Ms | null): Choices {
  return {
    ...choices,
    faults: choices.faults.map((fault) => {
      if (fault.kind !== kind) return fault;
      const { lasts: _, ...rest } = fault;
      return length === null ? rest : { ...rest, lasts: length };
    }),
  };
}

export function FaultLengths({ setting, replace }: { setting: Experiment; replace: (to: DemoSetting) => void }) {
  const { time, hold } = useWording();
  const { choices } = setting;
  const kinds = lengthsOf(choices);
  if (kinds.length === 0) return null;
  const leased = hold === 'lease';
  const leases = (backends[choices.lock]?.ttlsUntilExpiry ?? 1) + 1;
  const share = `${timesWords(leases)} the lease`;
  return (
    <fieldset className="mt-6 min-w-0">
      <legend className="font-medium">How long it lasts</legend>
      <ul className="mt-1 grid list-none gap-x-10 pl-0 sm:grid-cols-2">
        {kinds.map((kind) => (
          <Length
            key={kind}
            kind={kind}
            max={countsRealTime(choices) ? LIMITS.lengthMs : minRealLength - 1}
            now={choices.faults.find((fault) => fault.kind === kind)?.lasts ?? null}
            usual={`${time(leases * choices.ttl)}, ${leased ? share : 'default'}`}
            choose={(length) => replace({ ...setting, choices: withLength(choices, kind, length) })}
          />
        ))}
      </ul>
    </fieldset>
  );
}

const usually = 'usual';

function Length({
  kind,
  now,
  max,
  usual,
  choose,
}: {
  kind: FaultKind;
  now: Ms | null;
  max: Ms;
  usual: string;
  choose: (length: Ms | null) => void;
}) {
  const { time } = useWording();
  const id = useId();
  return (
    <li className="mt-0! flex items-center gap-3 border-t border-line py-1.5">
      <label htmlFor={id} className="min-w-0 flex-1 text-[0.9375rem] leading-snug">
        <span className="font-medium">{faultTexts[kind][0]}</span>{' '}
        <span className="block text-sm text-muted">{lengths[kind]}</span>
      </label>
      <select
        id={id}
        value={now ?? usually}
        onChange={({ target }) => choose(target.value === usually ? null : Number(target.value))}
        className="min-h-11 shrink-0 rounded-[3px] border border-muted bg-paper px-2 text-[0.9375rem] text-ink hover:border-ink"
      >
        <option value={usually}>{usual}</option>
        {stops(now ?? 1, 1, max).map((length) => (
          <option key={length} value={length}>
            {time(length)}
          </option>
        ))}
      </select>
    </li>
  );
}
