// The sources that <Cite> and cards name.
import { alternativesAndIncidents } from './sources/alternatives-and-incidents.ts';
import { coordinationServices } from './sources/coordination-services.ts';
import { platformsAndDatabases } from './sources/platforms-and-databases.ts';
import { redisAndRedlock } from './sources/redis-and-redlock.ts';
import type { Source } from './sources/source.ts';
import { storageAndLogs } from './sources/storage-and-logs.ts';

export type { Source };

/** Keys that are no longer listed. Links to them lead to the top of the list. */
export const formerKeys: readonly string[] = ['derived', 'litehq', 'pg-keepalive-issue', 'twilio-idb'];

/** By subject, in the order of the course. */
export const sourceGroups: readonly { readonly title: string; readonly sources: readonly Source[] }[] = [
  { title: 'Redis and Redlock', sources: redisAndRedlock },
  { title: 'ZooKeeper, etcd, Chubby, Consul, Hazelcast', sources: coordinationServices },
  { title: 'Kubernetes, DynamoDB, databases, Spanner', sources: platformsAndDatabases },
  { title: 'Fencing in storage and logs', sources: storageAndLogs },
  { title: 'Alternatives, studies, incidents', sources: alternativesAndIncidents },
];

export const sources: readonly Source[] = sourceGroups.flatMap((group) => group.sources);

export function sourceByKey(key: string): Source | undefined {
  return sources.find((source) => source.key === key);
}

export function sourceName(source: Source): string {
  return [source.author, source.title, source.year].filter(Boolean).join(', ');
}
