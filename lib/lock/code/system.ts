// A system in which each client runs the same code against one Redis server and the store.
import { redis } from '../backends/redis.ts';
import { RESOURCE, resourceActor } from '../model/resource.ts';
import { noLostUpdate } from '../properties/no-lost-update.ts';
import { noStaleWrite } from '../properties/no-stale-write.ts';
import { nobodyStuck } from '../properties/nobody-stuck.ts';
import { oneBeliever } from '../properties/one-believer.ts';
import { rawRedisServer } from '../servers/redis/raw-server.ts';
import type { RunScript } from '../servers/redis/replies.ts';
import type {
  Actor,
  FaultRule,
  FencePolicy,
  Instant,
  Json,
  LockEvent,
  Ms,
  NodeId,
  Property,
  PropertyId,
  Scenario,
  System,
} from '../types/index.ts';
import { type ClientSettings, codeProcess } from './client.ts';
import type { Histories } from './history.ts';
import { onlyOwnerRenews } from './only-owner-renews.ts';
import { releasedInTime } from './released.ts';
import { openingEnvelopes, REDIS } from './requests.ts';
import { onlyOwnersRelease } from './takeovers.ts';
import { tokenOrder } from './token-order.ts';

export type CodeSettings = Omit<ClientSettings, 'isStruckWhenIdle' | 'isLossy'> & {
  /** The clients are requests in one process, which has the name of the first. */
  readonly isOneProcess?: boolean;
  /** If the lease is a time in the value: so long after a grant, any client may clear the lock. */
  readonly deadline?: Ms;
  /** This client's date is a year ahead. */
  readonly clientAhead?: NodeId;
  /** A lock that stays after its holder has finished breaks `nobody-stuck`. */
  readonly mustRelease?: boolean;
  /** These properties are not judged after a pause or a delay of more than so many ticks. */
  readonly excused?: { readonly properties: readonly PropertyId[]; readonly after: Ms };
  /** The key whose creation and deletion count as taking and releasing the lock. */
  readonly lockKey: string | null;
  readonly fence: FencePolicy;
  readonly faults: readonly FaultRule[];
  readonly properties: readonly PropertyId[];
};

const YEAR = 365 * 86_400_000;

/** A search for this finds the first run that breaks any of the system's properties. */
export const ALL_PROPERTIES: PropertyId = 'all';

export function codeSystem(
  historiesOf: (client: NodeId) => Histories,
  runScript: RunScript,
  settings: CodeSettings,
): System {
  const { starts, lockKey, msPerTick, epoch, network, faults, within } = settings;
  const clients = Object.keys(starts).slice(0, settings.isOneProcess ? 1 : undefined);
  const isStruckWhenIdle = faults.some(({ kind }) => kind === 'clockJump');
  const isLossy = faults.some(({ kind }) => kind === 'loss');
  const actors: { [id: NodeId]: Actor } = {};
  for (const id of clients) {
    const own = Object.fromEntries(Object.entries(starts).filter(([one]) => settings.isOneProcess || one === id));
    actors[id] = codeProcess(id, historiesOf(id), {
      ...settings,
      epoch: epoch && epoch + (id === settings.clientAhead ? YEAR : 0),
      starts: own,
      isStruckWhenIdle,
      isLossy,
    });
  }
  actors[REDIS] = openingEnvelopes(
    rawRedisServer({ server: REDIS, lockKey, msPerTick, epoch: settings.isStopwatch ? null : epoch, runScript }),
  );
  actors[RESOURCE] = openingEnvelopes(storeOf(settings.fence));
  const properties = propertiesOf(settings);
  const scenario: Scenario = {
    id: 'program',
    title: 'A lock as code',
    lesson: 'none',
    point: 'Each client calls withLock.',
    backend: redis.id,
    // The names differ, so that the search does not exchange clients: it cannot rename them inside the code.
    clients: Object.fromEntries(clients.map((id, index) => [id, { name: `withLock ${index}`, lines: [] }])),
    resource: settings.fence,
    network,
    linePace: [0, 0],
    faults,
    within,
    expect: Object.fromEntries(properties.map(({ id }) => [id, 'holds'])),
  };
  const observers = [...properties, allOf(ALL_PROPERTIES, properties)];
  return { scenario, backend: redis, servers: [REDIS], failover: {}, standbys: [], actors, properties, observers };
}

/** The store checks a token only if it gets one. */
function storeOf(policy: FencePolicy): Actor {
  const checking = resourceActor(policy) as Actor;
  const plain = resourceActor(policy === 'compare' ? policy : 'none') as Actor;
  return {
    on(state, input, clock) {
      const hasToken = input.kind === 'message' && (input.body as { readonly fence: number }).fence !== 0;
      return ((hasToken ? checking : plain) as Actor).on(state, input, clock);
    },
  };
}

function propertiesOf({ properties, within, mustRelease, excused, deadline }: CodeSettings): readonly Property[] {
  const waiting = nobodyStuck(within) as Property;
  const known = [
    oneBeliever,
    noLostUpdate,
    noStaleWrite,
    onlyOwnersRelease(deadline),
    onlyOwnerRenews,
    tokenOrder,
    mustRelease ? allOf(waiting.id, [waiting, releasedInTime as Property]) : waiting,
  ];
  const isLong = (event: LockEvent, now: Instant): boolean =>
    (event.kind === 'paused' || event.kind === 'delayed') && event.until.$at - now.$at > (excused?.after ?? 0);
  // A process that is followed no further says 'disconnected'.
  return (known as readonly Property[])
    .filter(({ id }) => properties.includes(id))
    .map((one) =>
      judgedUntil(
        one,
        (event, now) =>
          event.kind === 'disconnected' || (excused?.properties.includes(one.id) === true && isLong(event, now)),
      ),
    );
}

function judgedUntil(property: Property, isEnd: (event: LockEvent, now: Instant) => boolean): Property {
  const ended = 'not judged';
  return {
    ...property,
    observe: (state, event, now) =>
      state === ended || isEnd(event, now) ? ended : property.observe(state, event, now),
    holds: (state, world, hasEnded) => state === ended || property.holds(state, world, hasEnded),
  };
}

function allOf(id: PropertyId, properties: readonly Property[]): Property {
  const part = (state: Json, index: number): Json => (state as readonly Json[])[index] ?? null;
  return {
    id,
    title: 'All of the properties hold.',
    kind: 'always',
    start: properties.map(({ start }) => start),
    observe: (state, event, now) => properties.map((one, index) => one.observe(part(state, index), event, now)),
    holds: (state, world, ended) => properties.every((one, index) => one.holds(part(state, index), world, ended)),
    violation: () => 'A property is broken.',
  };
}
