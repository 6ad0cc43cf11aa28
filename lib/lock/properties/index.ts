// The registry of properties, which are claims about a lock. Each property folds the events of a run into a small
// state. That state is part of the world, so that a search can check claims about the past ("after B had written …").
// No property reads the state of a node.
import type { BackendOptions, Property, PropertyId, Scenario } from '../types/index.ts';
import { externalConsistency } from './external-consistency.ts';
import { withLatecomer } from './latecomer.ts';
import { noDoubleEffect } from './no-double-effect.ts';
import { noLostUpdate } from './no-lost-update.ts';
import { noStaleWrite } from './no-stale-write.ts';
import { nobodyStuck } from './nobody-stuck.ts';
import { atMostBelievers, oneBeliever, withRemovals } from './one-believer.ts';
import { atMostHolders, oneHolder } from './one-holder.ts';
import { onlyOwnerReleases } from './only-owner-releases.ts';
import { risingTokens } from './rising-tokens.ts';
import { somebodyFinishes } from './somebody-finishes.ts';
import { withWatchdog } from './watchdog.ts';

const registry = [
  oneBeliever,
  oneHolder,
  noStaleWrite,
  noLostUpdate,
  noDoubleEffect,
  risingTokens,
  externalConsistency,
  onlyOwnerReleases,
  nobodyStuck(0),
  somebodyFinishes,
] as readonly Property[];

/** The parts of a property that do not depend on the scenario. */
type Claim = Pick<Property, 'id' | 'title' | 'kind'>;

export const properties: readonly Claim[] = registry.map(({ id, title, kind }) => ({
  id,
  title,
  kind,
}));

export function propertyById(id: PropertyId): Claim | undefined {
  return properties.find((property) => property.id === id);
}

/** All properties that can be checked for this scenario; 'nobody-stuck' needs `within`. */
export function observersOf({ within, latecomer, faults }: Scenario, options: BackendOptions): readonly Property[] {
  const { holders } = options;
  const believers = holders > 1 ? atMostBelievers(holders) : oneBeliever;
  const waiting = nobodyStuck(within ?? 0);
  const stuck = (latecomer ? withLatecomer(waiting, options, latecomer === 'impatient') : waiting) as Property;
  const fitted = [
    faults.some(({ kind }) => kind === 'evict' || kind === 'break') ? withRemovals(believers, holders) : believers,
    holders > 1 ? atMostHolders(holders) : oneHolder,
    options.lateGrant === 'wait' ? stuck : withWatchdog(stuck, within ?? 0),
  ] as readonly Property[];
  return registry
    .filter(({ id }) => within !== undefined || id !== waiting.id)
    .map((usual) => fitted.find(({ id }) => id === usual.id) ?? usual);
}
