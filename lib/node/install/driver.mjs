// The SQLite driver brings binaries for the usual systems. On another one, this compiles it, or says how to.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { filesIn, root } from './installation.mjs';
import { stop } from './report.mjs';
import { npm, run } from './run.mjs';
import { openStamp } from './stamp.mjs';
import { step } from './steps.mjs';

const name = 'better-sqlite3';
const require = createRequire(import.meta.url);

/** @type {() => string} For code that loads the driver while it runs. */
export const driverFile = () => require.resolve(name);

/** @type {() => boolean} */
export function opensDatabase() {
  try {
    return !new (require(name))(':memory:').close().open;
  } catch {
    return false;
  }
}

/** Full-text search and spatial indexes, which take a quarter of the time to compile. */
const withoutUnused = ['FTS3', 'FTS4', 'FTS5', 'RTREE', 'GEOPOLY'].map((part) => `-USQLITE_ENABLE_${part}`).join(' ');

/** With its own -O3, compiling takes twice as long. */
const quickCompile = {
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

/** @type {() => boolean} In another process, since a half-written binary crashes the one that loads it. */
function isBuilt() {
  const stamp = openStamp('node_modules/.fencepost/driver', ['package-lock.json']);
  if (stamp.isValid()) return true;
  const probe = `process.exit(require('./lib/node/install/driver.mjs').opensDatabase() ? 0 : 1)`;
  if (spawnSync(process.execPath, ['--eval', probe], { cwd: root }).status !== 0) return false;
  stamp.write(filesIn(`node_modules/${name}/build`));
  return true;
}

/** @type {Partial<Record<NodeJS.Platform, string>>} */
const compilers = {
  darwin: 'Apple’s compiler (xcode-select --install)',
  win32: 'Python and Visual Studio’s C++ build tools',
};
const compiler = compilers[process.platform] ?? 'g++, make and python3';

function build() {
  return step('Preparing the SQLite driver', isBuilt, async () => {
    const command = npm('run', 'build-release', `--prefix=node_modules/${name}`, '--loglevel=error');
    const { output } = await run(command, quickCompile);
    if (isBuilt()) return;
    const log = path.join('node_modules', '.sqlite-driver.log');
    fs.writeFileSync(path.join(root, log), output);
    stop(`The SQLite driver could not be compiled (see ${log}).`, `Install ${compiler}, and run the command again.`);
  });
}

/** @type {() => string | null} Null if the driver works. */
export function driverProblem() {
  if (opensDatabase()) return null;
  const folder = path.dirname(require.resolve(`${name}/package.json`));
  return `The SQLite driver has no binary for this system. With ${compiler} at hand, run this in ${folder}: npm run build-release`;
}
