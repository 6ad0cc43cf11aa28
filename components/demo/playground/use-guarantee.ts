// The guarantee that the playground's search tries to break. An experiment has it in its address.
import { useState } from 'react';
import { scenarioOf } from '#lib/demo/knobs-setting.ts';
import { type PropertyId, properties } from '#lib/lock/index.ts';
import type { KnobsHook } from './knobs-state.ts';

type Guarantee = {
  readonly value: PropertyId;
  readonly options: readonly (readonly [id: PropertyId, title: string])[];
  choose(id: PropertyId): void;
};

export function useGuarantee({ setting, shown, replace }: KnobsHook): Guarantee {
  const [chosen, choose] = useState<PropertyId>();
  const { scenario } = shown.system;
  const isOffered = (id: PropertyId): boolean =>
    setting.kind === 'scenario' ? id in scenario.expect : scenarioOf({ ...setting, property: id }).kind === 'scenario';
  const options = properties.filter(({ id }) => isOffered(id)).map(({ id, title }) => [id, title] as const);
  if (setting.kind === 'experiment')
    return { value: setting.property, options, choose: (property) => replace({ ...setting, property }) };
  // Two believers are possible with every lease, and do no harm by themselves.
  const ids = Object.keys(scenario.expect);
  const harm = (id: PropertyId): boolean => id !== 'one-believer';
  const usual = ids.find((id) => harm(id) && scenario.expect[id] === 'violated');
  const first = usual ?? (scenario.resource === 'none' ? undefined : ids.find(harm)) ?? ids[0] ?? '';
  return { value: chosen && ids.includes(chosen) ? chosen : first, options, choose };
}
