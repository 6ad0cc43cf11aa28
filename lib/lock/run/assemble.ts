// Creates the actors of a scenario. This file does not check the scenario; system.ts does.
import { programActor } from '../client/program.ts';
import { takesTwoLocks, twoLocks } from '../client/two-locks.ts';
import { optionsOf } from '../model/options.ts';
import { RESOURCE, resourceActor } from '../model/resource.ts';
import { ZERO } from '../model/time.ts';
import { PLAIN } from '../model/words.ts';
import { observersOf } from '../properties/index.ts';
import type { Actor, Backend, Bounds, Json, NodeId, NodeState, Scenario, System, World } from '../types/index.ts';
import { begin } from './step.ts';

const DEFAULT_BOUNDS: Bounds = { states: 300_000, depth: 200, timing: 'corners' };

export function boundsOf(scenario: Scenario): Bounds {
  return { ...DEFAULT_BOUNDS, ...scenario.bounds };
}

export function assemble(scenario: Scenario, backend: Backend, nameOf = PLAIN.name): System {
  const options = optionsOf(scenario, backend);
  const dataInside = backend.holdsData?.(options) ?? false;
  const actors: { [id: NodeId]: Actor } = {};
  for (const [id, program] of Object.entries(scenario.clients)) {
    const client = backend.client(options);
    actors[id] = programActor(program, takesTwoLocks(program) ? twoLocks(client) : client, id, dataInside, nameOf(id));
  }
  const observers = observersOf(scenario, options);
  const servers = backend.servers(options);
  Object.assign(actors, servers);
  if (!dataInside) actors[RESOURCE] = resourceActor(scenario.resource);
  return {
    scenario,
    backend,
    servers: Object.keys(servers),
    failover: backend.failover?.(options) ?? {},
    standbys: backend.standbys?.(options) ?? [],
    actors,
    // Check only what the scenario makes claims about: two increments of a counter are not a seat that was sold twice.
    properties: observers.filter(({ id }) => scenario.expect[id] !== undefined),
    observers,
  };
}

export function start(system: System): World {
  const asleep: NodeState = { up: true, resumesAt: ZERO, wallOffset: 0, drift: null, memory: null, disk: null };
  const nodes = Object.fromEntries(Object.keys(system.actors).map((id) => [id, asleep]));
  const faultsLeft = Object.fromEntries(system.scenario.faults.map((rule) => [rule.kind, rule.atMost]));
  const observed: { [id: string]: Json } = {};
  for (const property of system.properties) observed[property.id] = property.start;
  return begin(system, { now: ZERO, nextId: 1, nodes, pending: [], cuts: [], faultsLeft, observed });
}
