// Where this copy of Fencepost is, and whether it is a checkout or an installed package.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { stop } from './report.mjs';

export const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../../..');

/** A package has the built site, and not its source. */
export const isInstalled = !existsSync(path.join(root, 'app'));

export function checkNode(version = process.versions.node) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if (major < 20 || (major === 20 && minor < 19)) {
    stop(`Node ${version} is too old. Install Node 20.19 or later (https://nodejs.org) and run the command again.`);
  }
}
