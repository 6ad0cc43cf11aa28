// Works around a bug in `npm install -g GIT_ADDRESS`. npm runs a second `npm install` in a temporary clone, which
// inherits `-g`. That one replaces the folder of the real install by a link to the clone, and the clone is then
// deleted.
//
// The first npm must not write into that folder meanwhile. That is why package.json has `bundleDependencies`: npm
// unpacks a package with a bundle before any of its dependencies, to learn which of them it still needs.
import fs from 'node:fs';
import path from 'node:path';
import { root } from './installation.mjs';

/** @type {() => boolean} npm sets this for the install in its clone. */
export const isGitInstall = () => Boolean(process.env._PACOTE_NO_PREPARE_);

/** @type {() => void} Puts back the empty folder that the first npm is waiting to fill. */
export function removeGlobalLink() {
  const prefix = process.env.npm_config_global_prefix;
  if (!isGitInstall() || !prefix) return;
  const folder = path.join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules', 'fencepost');
  const isLinked = fs.existsSync(folder) && fs.realpathSync(folder) === root && fs.lstatSync(folder).isSymbolicLink();
  if (!isLinked) return;
  fs.unlinkSync(folder);
  fs.mkdirSync(folder);
}
