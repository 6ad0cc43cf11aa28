// Which versions of node-redis a lock may run with, and which of them its runs cannot tell apart.
import type { LockFiles } from '../question.ts';
import { nodeRedisVersions, type VersionNotes } from '../runtime/clients/versions.ts';
import type { Sandbox } from '../sandbox/interpreter.ts';

export const openVersionsOf = ({ nodeRedis }: LockFiles): readonly number[] => nodeRedis?.versions ?? nodeRedisVersions;

/** Of all runs in this sandbox so far. */
export const versionNotesOf = (sandbox: Sandbox | null): VersionNotes =>
  (sandbox?.exchange('null') as VersionNotes | undefined) ?? { changes: [], missing: [] };

/** The versions under which these runs would have been the same. */
export const versionsLike = (version: number, { changes }: VersionNotes, among: readonly number[]): readonly number[] =>
  among.filter((other) => changes.every((change) => other >= change === version >= change));

/** Such as “node-redis 5 or 6”. */
export const versionWords = (versions: readonly number[]): string =>
  `node-redis ${versions
    .toSorted()
    .join(', ')
    .replace(/, (?=\d+$)/, ' or ')}`;
