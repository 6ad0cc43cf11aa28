// The lanes of the lock in a run that the reader steps through. They are chosen before the first step, so that the
// picture keeps its height.
import type { Lease, NodeId, System } from '#lib/lock/index.ts';
import { placeHolds } from './lock-lanes.ts';
import { type LockPlan, type SceneWords, storeLane } from './run.ts';

const distinct = <T>(list: readonly T[]): T[] => [...new Set(list)];

/** `runs` are the leases of whole runs of the system. They show which keys and how many permits it uses. */
export function lockPlanOf(system: System, runs: readonly (readonly Lease[])[]): LockPlan {
  const servers = system.backend.locks === false ? [] : system.servers;
  const { lock = 'lock', servers: names }: SceneWords = system.scenario.words ?? {};
  const hasKeys = distinct(runs.flat().map(({ key }) => key)).length > 1;
  const isCluster = !hasKeys && servers.length > 1 && system.backend.id === 'redlock';
  const nameOf = (server: NodeId): string => {
    const index = servers.indexOf(server);
    if (isCluster) return `lock server ${index + 1}`;
    if (servers.length < 2) return lock;
    if (Object.keys(system.failover).length === 0) return `${lock} in ${server}`;
    return (
      names?.[index] ?? `${lock}, ${index === 0 ? 'primary' : servers.length > 2 ? `replica ${index}` : 'replica'}`
    );
  };
  const laneOf = ({ key, server }: Lease): string => (hasKeys ? `${lock} on ${key}` : nameOf(server));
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
