// How long each fault of an experiment lasts. The length matters: a pause shorter than the lease breaks nothing. In the
// demos of the course, the author has set it.

import { useWording } from '#components/demo/player/use-wording.ts';
import type { DemoSetting } from '#lib/demo/knobs-setting.ts';
import { faultTexts, stops, timesWords } from '#lib/demo/knobs-words.ts';
import { countsRealTime } from '#lib/demo/wording.ts';
import { backends, type Choices, capitalized, type FaultKind, LIMITS, type Ms } from '#lib/lock/index.ts';
import { minRealLength } from '#lib/story/terms.ts';
import { Choice } from './fields.tsx';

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
    <fieldset className="mt-4 min-w-0">
      <legend className="font-medium">How long it lasts</legend>
      {kinds.map((kind) => {
        const now = choices.faults.find((fault) => fault.kind === kind)?.lasts;
        const max = countsRealTime(choices) ? LIMITS.lengthMs : minRealLength - 1;
        return (
          <Choice
            key={kind}
            name={faultTexts[kind][0]}
            help={`${capitalized(lengths[kind] ?? '')}.`}
            value={now ?? usually}
            options={[
              [usually, `${time(leases * choices.ttl)}, ${leased ? share : 'default'}`],
              ...stops(now ?? 1, 1, max).map((length) => [length, time(length)] as const),
            ]}
            choose={(text) =>
              replace({ ...setting, choices: withLength(choices, kind, text === usually ? null : Number(text)) })
            }
          />
        );
      })}
    </fieldset>
  );
}

const usually = 'usual';
