// The faults that a run of the playground may have.
import type { ReactNode } from 'react';
import { baseOf, type DemoSetting, fits } from '#lib/demo/knobs-setting.ts';
import { faultTexts, timesWords } from '#lib/demo/knobs-words.ts';
import {
  type Choices,
  capitalized,
  type FaultKind,
  faultCount,
  faultKinds,
  type Scenario,
  withFaultCount,
} from '#lib/lock/index.ts';
import { Choice } from './fields.tsx';
import type { KnobsHook } from './knobs-state.ts';

/** How many faults of each kind may happen. Kinds that are impossible with this lock are only named. */
export function Faults({
  setting,
  scenario,
  knobs,
  set,
}: {
  setting: DemoSetting;
  scenario: Scenario;
  knobs: Choices;
  set: KnobsHook['set'];
}): ReactNode {
  const known = setting.kind === 'scenario' ? baseOf(setting).faults : knobs.faults;
  const withCount = (kind: FaultKind, atMost: number) => withFaultCount(knobs, kind, atMost, known);
  const possible = (kind: FaultKind) =>
    faultCount(knobs, kind) > 0 || (follows(scenario, kind) && fits(setting, withCount(kind, 1)));
  const offered = faultKinds.filter(possible);
  const missing = faultKinds.filter((kind) => !possible(kind));
  return (
    <fieldset className="mt-4 min-w-0">
      <legend className="font-medium">Faults that the search may use</legend>
      {offered.map((kind) => {
        const atMost = faultCount(knobs, kind);
        const [name, what] = faultTexts[kind];
        // An address may ask for more than three of a kind, but few such searches finish.
        const counts = [0, 1, 2, 3, ...(atMost > 3 ? [atMost] : [])];
        return (
          <Choice
            key={kind}
            name={name}
            help={`${capitalized(what)}.`}
            value={atMost}
            options={counts.map((times) => [times, timesWords(times)])}
            choose={(times) => set({ faults: withCount(kind, Number(times)).faults })}
          />
        );
      })}
      {missing.length > 0 && (
        <p className="mt-2 text-sm text-muted">
          Not possible here: {missing.map((kind) => faultTexts[kind][0].toLowerCase()).join(', ')}. A restart or a wipe
          needs a crash first, and a heal needs a partition.
        </p>
      )}
    </fieldset>
  );
}

/** A restart needs a crash before it, and a heal needs a partition. */
function follows({ faults, clients }: Scenario, kind: FaultKind): boolean {
  const before = (wanted: FaultKind, whom: (id: string) => boolean) =>
    faults.some((rule) => rule.kind === wanted && rule.atMost > 0 && rule.targets.some(whom));
  switch (kind) {
    case 'restart':
      return before('crash', (id) => id in clients);
    case 'wipe':
      return before('crash', (id) => !(id in clients));
    case 'heal':
      return before('partition', () => true);
    default:
      return true;
  }
}
