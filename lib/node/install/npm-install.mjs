// Runs `npm ci` so that it downloads only the packages themselves. Our lock file names no addresses, since they belong
// to a registry. Without them npm first fetches the list of all versions of each package, a quarter of its time.
import fs from 'node:fs';
import path from 'node:path';
import { root } from './installation.mjs';
import { npm, run, runOrStop } from './run.mjs';

const packagesFolder = path.join(root, 'node_modules');
/** Inside it, since that folder may be a volume of its own. */
const staging = path.join(packagesFolder, '.staging-fencepost');

/** @type {(folder: string) => string[]} */
function npmCi(folder) {
  // No install scripts, since they could download binaries.
  const options = ['--ignore-scripts', '--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error'];
  // When npm packs or installs Fencepost, its own options reach this npm through the environment.
  const own = ['--global=false', '--location=project', '--dry-run=false', `--prefix=${folder}`];
  return npm('ci', ...options, ...own, '--include=optional', '--include=dev', '--include=peer');
}

/** @type {(registry: string) => string} The lock file, with the usual address of each package in this registry. */
function lockFileFor(registry) {
  const lock = JSON.parse(fs.readFileSync(path.join(root, 'package-lock.json'), 'utf8'));
  for (const [folder, entry] of Object.entries(lock.packages)) {
    const name = entry.name ?? folder.split('node_modules/').at(-1);
    const file = `${path.posix.basename(name)}-${entry.version}.tgz`;
    // npm checks each download against this hash.
    if (entry.integrity) entry.resolved ??= `${registry.replace(/\/$/, '')}/${name}/-/${file}`;
  }
  return JSON.stringify(lock);
}

/** @type {() => Promise<boolean>} False if it has failed, as with a registry that keeps its files elsewhere. */
async function installByAddress() {
  const registry = /^https?:\S+$/m.exec(String((await run(npm('config', 'get', 'registry'))).output))?.[0];
  if (!registry) return false;
  fs.mkdirSync(staging, { recursive: true });
  for (const name of fs.readdirSync(packagesFolder)) fs.rmSync(path.join(packagesFolder, name), { recursive: true });
  fs.mkdirSync(staging);
  fs.writeFileSync(path.join(staging, 'package-lock.json'), lockFileFor(registry));
  for (const name of ['package.json', '.npmrc'].filter((one) => fs.existsSync(path.join(root, one))))
    fs.copyFileSync(path.join(root, name), path.join(staging, name));
  if (!(await run(npmCi(path.relative(root, staging)))).isOk) return false;
  const installed = path.join(staging, 'node_modules');
  for (const name of fs.readdirSync(installed))
    fs.renameSync(path.join(installed, name), path.join(packagesFolder, name));
  fs.rmSync(staging, { recursive: true });
  return true;
}

/** @type {() => Promise<void>} */
export async function npmInstall() {
  // Windows may refuse to move a folder that a virus scanner is reading.
  if (await installByAddress().catch(() => false)) return;
  await runOrStop(npmCi('.'), 'npm could not install the packages; its own message is above.');
}
