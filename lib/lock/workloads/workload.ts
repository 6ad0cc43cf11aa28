// What the models without a lock share. Their actors run, fail and are searched like those of a lock.
import { none } from '../backends/none.ts';
import type { Command, Ms, NodeId, OpOutcome, Property, Scenario, System } from '../types/index.ts';

/** A scenario that no lesson lists and that makes no claim. */
export const UNLISTED: Scenario = {
  id: 'unlisted',
  title: '',
  lesson: 'none',
  point: '',
  backend: 'none',
  clients: {},
  resource: 'none',
  network: [1, 1],
  linePace: [0, 0],
  faults: [],
  expect: {},
};

/** The state of `client` has `over` and `line`, like that of a program. */
export function workloadSystem(client: NodeId, actors: System['actors'], property: Property, delay: Ms): System {
  return {
    scenario: { ...UNLISTED, clients: { [client]: { name: property.id, lines: [] } }, network: [delay, delay] },
    backend: none,
    servers: [],
    failover: {},
    standbys: [],
    actors,
    properties: [property],
    observers: [property],
  };
}

/** Something that the outside world may do at any moment of a run. A run is over long before it is due. */
export const mayHappen = (key: string): Command => ({ do: 'setTimer', key, after: [0, 3_600_000] });

export const finished = (who: NodeId, outcome: OpOutcome): Command => ({
  do: 'note',
  event: { kind: 'finished', who, outcome },
});

export function neverEndsIn(outcome: OpOutcome): Property {
  return {
    id: `no-${outcome}`,
    title: `No request ends in a ${outcome}.`,
    kind: 'always',
    start: null,
    observe: (victim, event) => (event.kind === 'finished' && event.outcome === outcome ? event.who : victim),
    holds: (victim) => victim === null,
    violation: (victim) => `${victim} ended in a ${outcome}.`,
  };
}
