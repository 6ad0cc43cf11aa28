// @ts-check
// Where this copy of Fencepost is, and whether it is a checkout or an installed package.
import { existsSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { stop } from './report.mjs';

export const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../../..');

/** A package has the built site, and not the script that builds it. */
export const isInstalled = !existsSync(path.join(root, 'prisma', 'setup.mjs'));

export const packedSite = path.join(root, '.next', 'standalone');

/** What the operator types to run this command. */
export const commandName = isInstalled ? 'fencepost' : 'npm run fencepost --';

/** @type {(platform?: string, env?: Record<string, string | undefined>, home?: string) => string} */
export function userDataFolder(platform = process.platform, env = process.env, home = os.homedir()) {
  if (platform === 'win32') return path.join(env.LOCALAPPDATA || path.join(home, 'AppData', 'Local'), 'fencepost');
  if (platform === 'darwin') return path.join(home, 'Library', 'Application Support', 'fencepost');
  const chosen = env.XDG_DATA_HOME ?? '';
  return path.join(path.isAbsolute(chosen) ? chosen : path.join(home, '.local', 'share'), 'fencepost');
}

export function checkNode(version = process.versions.node) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if (major < 20 || (major === 20 && minor < 19)) {
    stop(`Node ${version} is too old. Install Node 20.19 or later (https://nodejs.org) and run the command again.`);
  }
}

/** npm may have skipped the driver's install script, or Node may have been upgraded since. */
export async function checkDriver() {
  try {
    const { default: Sqlite } = await import('better-sqlite3');
    new Sqlite(':memory:').close();
  } catch {
    const folder = existsSync(path.join(root, 'node_modules', 'better-sqlite3')) ? root : path.resolve(root, '../..');
    stop(
      `The SQLite driver is not built for this Node. In ${folder}, run: npm rebuild better-sqlite3 --ignore-scripts=false`,
    );
  }
}
