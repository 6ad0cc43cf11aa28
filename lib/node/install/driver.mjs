// Makes the SQLite driver of choose-driver.cjs usable, or says how to.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { chooseDriver, newDriver, oldDriver, opensDatabase } from './choose-driver.cjs';
import { root } from './installation.mjs';
import { stop } from './report.mjs';
import { npm, run } from './run.mjs';
import { step } from './steps.mjs';

/** For code that loads the driver while it runs. */
export const driverFile = path.join(root, 'lib', 'node', 'install', 'sqlite-driver.cjs');

/** @type {(name: string) => string | undefined} */
function folderOf(name) {
  const folders = createRequire(import.meta.url).resolve.paths(name) ?? [];
  return folders.map((folder) => path.join(folder, name)).find((folder) => fs.existsSync(folder));
}

/** Tests and scripts run without a bundle, and they and Prisma's adapter import the driver by its plain name. */
export function linkDriver() {
  const plain = path.join(root, 'node_modules', oldDriver);
  if (chooseDriver() !== newDriver || fs.lstatSync(plain, { throwIfNoEntry: false })?.isSymbolicLink()) return;
  fs.rmSync(plain, { recursive: true, force: true });
  fs.symlinkSync(newDriver, plain, 'junction');
}

/** @type {(name: string) => string[]} What to tell npm in the folder that has `node_modules`. */
const buildArguments = (name) =>
  name === newDriver
    ? ['run', 'build-release', `--prefix=node_modules/${name}`]
    : ['rebuild', name, '--ignore-scripts=false'];

/** Full-text search and spatial indexes, which take a quarter of the time to compile. */
const withoutUnused = ['FTS3', 'FTS4', 'FTS5', 'RTREE', 'GEOPOLY'].map((part) => `-USQLITE_ENABLE_${part}`).join(' ');

/** Where the driver cannot be downloaded, it is compiled. With its own -O3 that takes twice as long. */
export const quickCompile = {
  CFLAGS: `${process.env.CFLAGS ?? '-O1'} ${withoutUnused}`,
  CXXFLAGS: process.env.CXXFLAGS ?? '-O1',
};

/** @type {Promise<void> | undefined} */
let built;

/** Later calls wait for the first, so it can begin before it is needed. */
export function buildDriver() {
  built ??= build();
  return built;
}

/** @type {(name: string) => boolean} In another process, since a half-written binary crashes the one that loads it. */
function isBuilt(name) {
  const probe = `process.exit(require('./lib/node/install/choose-driver.cjs').opensDatabase('${name}') ? 0 : 1)`;
  return spawnSync(process.execPath, ['--eval', probe], { cwd: root }).status === 0;
}

/** @type {Partial<Record<NodeJS.Platform, string>>} */
const compilers = {
  darwin: 'Apple’s compiler (xcode-select --install)',
  win32: 'Python and Visual Studio’s C++ build tools',
};
const compiler = compilers[process.platform] ?? 'g++, make and python3';

/** @type {() => boolean} Whether a later Node would bring a ready-built driver. */
const isOldNode = () => Number(process.versions.napi) < 10;

function build() {
  const name = chooseDriver();
  const isDone = () => isBuilt(name);
  return step('Preparing the SQLite driver', isDone, async () => {
    const { output } = await run(npm(...buildArguments(name), '--loglevel=error'), quickCompile);
    if (isDone()) return;
    const log = path.join('node_modules', '.sqlite-driver.log');
    fs.writeFileSync(path.join(root, log), output);
    const reason = `The SQLite driver for Node ${process.versions.node} could not be downloaded or compiled (see ${log}).`;
    if (!isOldNode()) stop(reason, `Install ${compiler}, and run the command again.`);
    stop(
      reason,
      'Install Node 22.14 or later (https://nodejs.org), which needs no compiler, and run the command again.',
      `To stay on this Node, install ${compiler} instead.`,
    );
  });
}

/** Null if the driver works. npm may have skipped or failed its install script, or Node may have changed since. */
export function driverProblem() {
  const name = chooseDriver();
  if (opensDatabase(name)) return null;
  const folder = folderOf(name);
  const upgrade = isOldNode() ? ' Installed with Node 22.14 or later, Fencepost has it ready-built.' : '';
  if (!folder) {
    const tools = name === oldDriver ? `, with ${compiler} at hand` : '';
    return `The SQLite driver for this Node is missing. Install Fencepost again${tools}.${upgrade}`;
  }
  const command = `npm ${buildArguments(name).join(' ')}`;
  const where = path.resolve(folder, '../..');
  return `The SQLite driver is not built for this Node.${upgrade} To build it, run this in ${where}: ${command}`;
}
