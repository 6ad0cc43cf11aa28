// Where this copy of Fencepost is, whether it is a checkout or an installed package, and which files it has.
import { existsSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { stop } from './report.mjs';

export const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../../..');

/** A package has the built site, and not its source. */
export const isInstalled = !existsSync(path.join(root, 'app'));

export const packedSite = path.join(root, 'dist', 'site');

/** The folder with Next's settings, its build and its packages. */
export const siteFolder = isInstalled ? packedSite : root;

/** Where a checkout's server keeps its compiled code for the next start. */
export const compiledFolder = path.join(root, 'node_modules', '.fencepost', 'compiled');

/** @type {(name: string, skipped?: RegExp) => string[]} That file, or all in that folder, as paths from the root. */
export function filesIn(name, skipped) {
  const stats = skipped?.test(name) ? undefined : statSync(`${root}/${name}`, { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return stats ? [name] : [];
  const entries = readdirSync(`${root}/${name}`, { withFileTypes: true }).sort((one, two) =>
    one.name < two.name ? -1 : 1,
  );
  return entries.flatMap((entry) => {
    const inner = `${name}/${entry.name}`;
    return entry.isFile() && !skipped?.test(inner) ? inner : filesIn(inner, skipped);
  });
}

export function checkNode(version = process.versions.node) {
  if (Number.parseInt(version, 10) < 26) {
    stop(`Node ${version} is too old. Install Node 26 or later (https://nodejs.org) and run the command again.`);
  }
}
