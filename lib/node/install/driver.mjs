// Makes the SQLite driver of choose-driver.cjs usable, or says how to.
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { chooseDriver, newDriver, oldDriver, opensDatabase } from './choose-driver.cjs';
import { root } from './installation.mjs';
import { runNpm, step } from './steps.mjs';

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

async function build() {
  const name = chooseDriver();
  if (opensDatabase(name)) return;
  const input = ['package-lock.json'];
  await step({ title: 'Preparing the SQLite driver', stamp: 'node_modules/.fencepost/driver', input }, () =>
    runNpm(
      [...buildArguments(name), '--loglevel=error'],
      'The SQLite driver could not be built. On Linux install g++, make and python3, then run the command again.',
      quickCompile,
    ),
  );
}

/** Null if the driver works. npm may have skipped or failed its install script, or Node may have changed since. */
export function driverProblem() {
  const name = chooseDriver();
  if (opensDatabase(name)) return null;
  const folder = folderOf(name);
  if (!folder) {
    const tools = name === oldDriver ? ', with g++, make and python3 at hand' : '';
    return `The SQLite driver for this Node is missing. Install Fencepost again${tools}.`;
  }
  const command = `npm ${buildArguments(name).join(' ')}`;
  return `The SQLite driver is not built for this Node. In ${path.resolve(folder, '../..')}, run: ${command}`;
}
