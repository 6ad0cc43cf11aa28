// Reads which Redis clients a project depends on, and which version of node-redis it has.
import path from 'node:path';
import semver from 'semver';
import { clientsAmong } from '#lib/code/entry/files/client-kind.ts';
import type { LockFiles } from '#lib/code/question.ts';
import { nodeRedisVersions } from '#lib/code/runtime/clients/versions.ts';
import { foldersUpFrom, readManifest } from './project-folder.ts';

const fields = ['dependencies', 'optionalDependencies', 'peerDependencies', 'devDependencies'];

function readDependencies(folder: string): readonly (readonly [name: string, range: unknown])[] {
  const manifest = readManifest(folder);
  return fields.flatMap((field) => Object.entries(manifest[field] ?? {}));
}

/** From the nearest package.json that names any. */
export function findClientPackages(folder: string): readonly string[] {
  const clientsIn = (one: string): readonly string[] =>
    readDependencies(one).flatMap(([name]) => (clientsAmong([name]).length > 0 ? name : []));
  return (
    foldersUpFrom(folder)
      .map(clientsIn)
      .find(({ length }) => length > 0) ?? []
  );
}

function versionsOf(name: string, range: string): readonly number[] {
  // Until version 5, @redis/client had numbers of its own.
  const oldest = name === 'redis' ? 3 : 4;
  const all = nodeRedisVersions.filter((one) => one >= oldest);
  const spanOf = (one: number): string => (one === all[0] ? `>=${one}` : one === oldest ? `<=${one}` : `${one}`);
  const allowed = all.filter((one) => semver.validRange(range) && semver.intersects(range, spanOf(one)));
  return allowed.length > 0 ? allowed : all;
}

/** `name` is the package that a file in this folder imports. */
export function findNodeRedis(folder: string, name: string): LockFiles['nodeRedis'] {
  let range: string | undefined;
  for (const one of foldersUpFrom(folder)) {
    const installed = semver.coerce(String(readManifest(path.join(one, 'node_modules', name)).version))?.version;
    if (installed) {
      // One that lies further up and does not fit belongs to another package.
      if (range && semver.validRange(range) && !semver.satisfies(installed, range)) break;
      return { versions: versionsOf(name, installed), reason: `${name} ${installed} is installed` };
    }
    const ranges = readDependencies(one).flatMap(([other, given]) => (other === name ? String(given || '*') : []));
    range ||= [...new Set(ranges)].join(' || ');
  }
  if (!range) return undefined;
  // Any other text may be an address with a password.
  const asked = semver.validRange(range) ? `asks for ${name} ${range}` : `gives no version number for ${name}`;
  return { versions: versionsOf(name, range), reason: `package.json ${asked}` };
}
