// Which lanes the lock has in a still story, and their names.
import type { Lease, NodeId, System } from '#lib/lock/index.ts';
import { holdOn, isFailedTry } from '../account/lock.ts';
import type { AccountRun, Hold } from '../account/marks.ts';
import { type LockPlan, type SceneWords, type StoryRun, storeLane } from '../run.ts';
import { namesOf, type Terms, termsOf } from '../terms.ts';

const distinct = <T>(list: readonly T[]): T[] => [...new Set(list)];

function lockName({ lock }: SceneWords, { hold, service }: Terms): string {
  return lock ?? (hold === null ? service : hold === 'visibility timeout' ? 'message' : 'lock');
}

/**
 * The lanes of a stepped run are chosen before its first step, so that the picture keeps its height. `runs` are the
 * leases of whole runs of the system, which show the keys and the permits that it uses.
 */
export function lockPlanOf(system: System, runs: readonly (readonly Lease[])[]): LockPlan {
  const servers = system.backend.locks === false ? [] : system.servers;
  const { words = {} } = system.scenario;
  const lock = lockName(words, termsOf(system.scenario));
  const name = namesOf(system.scenario);
  const hasKeys = distinct(runs.flat().map(({ key }) => key)).length > 1;
  const isCluster = !hasKeys && servers.length > 1 && system.backend.id === 'redlock';
  const nameOf = (server: NodeId): string => {
    const index = servers.indexOf(server);
    if (isCluster) return `lock server ${index + 1}`;
    if (servers.length < 2) return lock;
    if (Object.keys(system.failover).length === 0) return `${lock} in ${name(server)}`;
    return (
      words.servers?.[index] ??
      `${lock}, ${index === 0 ? 'primary' : servers.length > 2 ? `replica ${index}` : 'replica'}`
    );
  };
  const laneOf = ({ key, server }: Lease): string => (hasKeys ? `${lock} on ${name(key)}` : nameOf(server));
  const hasSlots = runs.some((leases) => placeHolds(leases, laneOf).some((hold) => hold.lane !== laneOf(hold)));
  const serverLane = (server: NodeId): string => `${nameOf(server)}${hasSlots ? ' 1' : ''}`;
  const used = runs.flatMap((leases) => placeHolds(leases, laneOf, hasSlots)).map(({ lane }) => lane);
  const lanes = distinct([...(hasKeys ? [] : servers.map(serverLane)), ...used]);
  return {
    lanes,
    isCluster,
    hasSlots,
    laneOf,
    serverLane: (server) => (servers.includes(server) ? (hasKeys ? lanes[0] : serverLane(server)) : null) ?? storeLane,
  };
}

/** A finished story has a lane for each server, key and permit that its run uses. */
export function usedLanesOf({ events, words, voice }: StoryRun): Pick<AccountRun, 'holds' | 'serverLane'> {
  const lock = lockName(words, voice.terms);
  const leases = withoutCopies(events.leases.filter((lease) => !isFailedTry(events, lease)));
  const servers = distinct(events.leases.map(({ server }) => server)).length;
  const isMerged = servers > 1 && leases.every(({ server, of }) => of > 1 && server === leases[0]?.server);
  const hasKeys = distinct(leases.map(({ key }) => key)).length > 1;
  const hasReplica = voice.terms.afterDeath === 'replica' && events.failovers.length > 0;
  const nameOf = (server: NodeId): string => {
    if (voice.terms.afterDeath === 'majority') return `lock ${voice.name(server)}`;
    return hasReplica ? `${words.servers ? '' : `${lock}, `}${voice.name(server)}` : lock;
  };
  const holds = placeHolds(leases, ({ key, server }) =>
    hasKeys || isMerged ? `${lock} on ${hasKeys ? voice.name(key) : `${servers} servers`}` : nameOf(server),
  );
  return {
    holds,
    serverLane: (server) =>
      holds.find((one) => one.server === server)?.lane ?? (server === 'store' ? storeLane : nameOf(server)),
  };
}

/** Leases that overlap in a lane get numbered lanes. With `isNumbered`, all do. */
export function placeHolds(leases: readonly Lease[], laneOf: (lease: Lease) => string, isNumbered = false): Hold[] {
  const placed: (Hold & { readonly slot: number })[] = [];
  for (const lease of leases) {
    const hold = holdOn(laneOf(lease), lease);
    const taken = placed.filter((one) => one.lane === hold.lane && one.end > hold.start).map(({ slot }) => slot);
    const slot = [...Array(taken.length + 1).keys()].find((one) => !taken.includes(one)) ?? 0;
    placed.push({ ...hold, slot });
  }
  const hasSlots = isNumbered || placed.some(({ slot }) => slot > 0);
  return placed.map(({ slot, ...hold }) => (hasSlots ? { ...hold, lane: `${hold.lane} ${slot + 1}` } : hold));
}

/** If all servers of a majority lock tell the same story, the first tells it for all. */
function withoutCopies(leases: readonly Lease[]): readonly Lease[] {
  const on = (server: NodeId | undefined): readonly Lease[] => leases.filter((lease) => lease.server === server);
  const stories = leases.map(({ server }) =>
    on(server)
      .map(({ who, ended }) => `${who} ${ended}`)
      .join(),
  );
  return leases.every(({ of }) => of > 1) && distinct(stories).length === 1 ? on(leases[0]?.server) : leases;
}
