// Works around a bug in `npm install -g GIT_ADDRESS`. npm runs a second `npm install` in a temporary clone, which
// inherits `-g`. That one replaces the folder of the real install, with its dependencies, by a link to the clone, and
// the clone is then deleted.
import fs from 'node:fs';
import path from 'node:path';
import { root } from './installation.mjs';
import { installFromLockFile } from './steps.mjs';

/** npm sets this for the install in its clone. */
export const isGitInstall = () => Boolean(process.env._PACOTE_NO_PREPARE_);

/**
 * Removes the link before `build`, and afterwards puts the folder back as the first npm left it: with the package's
 * dependencies, but without the package. Until then, that npm may still be unpacking into the folder.
 *
 * @type {(build: () => Promise<void>) => Promise<void>}
 */
export async function withoutGlobalLink(build) {
  const prefix = process.env.npm_config_global_prefix;
  if (!isGitInstall() || !prefix) return build();
  const folder = path.join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules', 'fencepost');
  const isLinked = fs.existsSync(folder) && fs.realpathSync(folder) === root && fs.lstatSync(folder).isSymbolicLink();
  if (!isLinked) return build();
  fs.unlinkSync(folder);
  fs.mkdirSync(folder, { recursive: true });
  await build();
  const names = ['package.json', 'package-lock.json'];
  for (const name of names) fs.copyFileSync(path.join(root, name), path.join(folder, name));
  await installFromLockFile(folder, '--omit=dev');
  for (const name of names) fs.rmSync(path.join(folder, name));
}
