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

/** @type {(name: string, skipped?: RegExp) => string[]} That file, or all in that folder, as paths from the root. */
export function filesIn(name, skipped) {
  const stats = skipped?.test(name) ? undefined : statSync(path.join(root, name), { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return stats ? [name] : [];
  const entries = readdirSync(path.join(root, name)).sort();
  return entries.flatMap((entry) => filesIn(`${name}/${entry}`, skipped));
}

export function checkNode(version = process.versions.node) {
  if (Number.parseInt(version, 10) < 26) {
    stop(`Node ${version} is too old. Install Node 26 or later (https://nodejs.org) and run the command again.`);
  }
}
