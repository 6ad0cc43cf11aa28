// The project around a file: where it ends, and what its package.json files say.
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import path from 'node:path';
import { decoded, encodingOf } from '#lib/node/reading/encoding.ts';

const maxFileBytes = 1_000_000;

export function isInside(folder: string, file: string): boolean {
  const way = path.relative(folder, file);
  return way.split(path.sep)[0] !== '..' && !path.isAbsolute(way);
}

export const hasFile = (folder: string, name: string): boolean => existsSync(path.join(folder, name));

/** One folder can have several names: through a link, or on Windows as a short name such as `RUNNER~1`. */
function findRealName(folder: string): string {
  try {
    return realpathSync.native(folder);
  } catch {
    return folder;
  }
}

function isTooWide(folder: string): boolean {
  const real = findRealName(folder);
  return path.relative(real, findRealName(tmpdir())) === '' || isInside(real, findRealName(homedir()));
}

/** This folder and those above it, as far as the repository goes. Never above it a user's whole home. */
export function foldersUpFrom(folder: string): readonly string[] {
  const above = path.dirname(folder);
  const isLast = above === folder || hasFile(folder, '.git') || isTooWide(folder) || isTooWide(above);
  return isLast ? [folder] : [folder, ...foldersUpFrom(above)];
}

/** The root of the workspace, or the nearest folder with `.git` or `package.json`, or else the folder above. */
export function findRoot(folder: string): string {
  const folders = foldersUpFrom(folder);
  return (
    folders.find((one) => hasFile(one, 'pnpm-workspace.yaml') || readManifest(one).workspaces) ??
    folders.find((one) => hasFile(one, '.git') || hasFile(one, 'package.json')) ??
    folders[1] ??
    folder
  );
}

/** In any encoding. It throws for a pipe or a device, which may never end. */
export function readText(file: string): string {
  const stats = statSync(file);
  if (!stats.isFile() || stats.size > maxFileBytes) throw new Error('it is too large, or not a file');
  const bytes = readFileSync(file);
  return decoded(bytes, encodingOf(bytes));
}

/** The folder's package.json. It is empty if there is none that can be read. */
export function readManifest(folder: string): { readonly [key: string]: unknown } {
  try {
    return { ...JSON.parse(readText(path.join(folder, 'package.json'))) };
  } catch {
    return {};
  }
}
