// Installs the packages of the lock file, and checks that they are all there.
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { filesIn, root } from './installation.mjs';
import { npmInstall } from './npm-install.mjs';
import { warn } from './report.mjs';
import { openStamp } from './stamp.mjs';
import { isStepRunning, step } from './steps.mjs';

/**
 * @typedef {object} LockedPackage
 * @property {boolean} [optional]
 * @property {string[]} [os]
 * @property {string[]} [cpu]
 * @property {string[]} [libc]
 * @property {{ node?: string }} [engines]
 */

/** @type {() => Record<string, LockedPackage>} By folder. The project itself has the empty name. */
const readLockFile = () => JSON.parse(fs.readFileSync(path.join(root, 'package-lock.json'), 'utf8')).packages;

/** @type {(folder: string) => boolean} */
const isThere = (folder) => fs.existsSync(path.join(root, folder, 'package.json'));

/** @type {() => string} */
function thisLibc() {
  const { header } = /** @type {{ header: object }} */ (process.report.getReport());
  return 'glibcVersionRuntime' in header ? 'glibc' : 'musl';
}

/** @type {(locked: LockedPackage) => boolean} */
function suitsThisMachine({ os, cpu, libc, engines }) {
  if ((os && !os.includes(process.platform)) || (cpu && !cpu.includes(process.arch))) return false;
  if (libc && !libc.includes(thisLibc())) return false;
  return !engines?.node || createRequire(import.meta.url)('semver').satisfies(process.versions.node, engines.node);
}

/**
 * npm reports success after it has dropped an optional package that it could not download or build. But the site needs
 * this system's binaries.
 *
 * @type {() => string | undefined}
 */
export function findMissing() {
  const absent = Object.entries(readLockFile()).filter(([folder]) => !isThere(folder));
  // The others come first, since semver is one of them.
  const missing =
    absent.find(([, { optional }]) => !optional) ?? absent.find(([, locked]) => locked.os && suitsThisMachine(locked));
  return missing?.[0];
}

/**
 * Files that never run, packages that the lock file lists by themselves, and what the driver's step makes. Next's build
 * looks for the declarations in `@types`.
 */
const notChecked = /\.(map|mdx?)$|\.d\.[cm]?ts(?<!\/@types\/.*)$|\/node_modules$|\/better-sqlite3\/build$/;

const installStamp = () => openStamp('node_modules/.fencepost/install', ['package-lock.json']);

/** @type {() => void} Stamps what npm has just installed. */
export function acceptInstall() {
  // It has results of the old packages.
  fs.rmSync(path.join(root, 'dist'), { recursive: true, force: true });
  const folders = ['node_modules/.bin', ...Object.keys(readLockFile()).filter(Boolean)];
  installStamp().write(folders.flatMap((folder) => filesIn(folder, notChecked)));
}

/** @type {() => Promise<void>} */
function install() {
  const stamp = installStamp();
  // A registry may lack a binary for good, and the site may not need it. So only a failure is worth another install.
  process.once('exit', () => isStepRunning() && findMissing() && stamp.remove());
  return step('Installing packages', stamp.isValid, async () => {
    stamp.remove();
    await npmInstall();
    acceptInstall();
    const missing = findMissing();
    if (missing) warn(`npm left out ${missing}. If this start fails without it, the next one installs again.`);
  });
}

/** @type {Promise<void> | undefined} */
let installed;

/** @type {() => Promise<void>} Looks at the disk once in each process. */
export function installPackages() {
  installed ??= install();
  return installed;
}
