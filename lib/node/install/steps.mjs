// Runs the steps that prepare a checkout. Each says when it begins and ends, and shows a program's output only if it
// fails. A step whose input is unchanged since its last run is skipped.
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { root } from './installation.mjs';
import { stop } from './report.mjs';
import { withStepLock } from './step-lock.mjs';

/** @type {(name: string) => string[]} The files that can change the site, which tests and their fixtures cannot. */
function productFiles(name) {
  if (/\.(test|e2e|fixture)\.tsx?$|(^|\/)generated$/.test(name)) return [];
  if (!fs.statSync(path.join(root, name)).isDirectory()) return [name];
  const entries = fs.readdirSync(path.join(root, name)).sort();
  return entries.flatMap((entry) => productFiles(`${name}/${entry}`));
}

/** @type {(names: readonly string[]) => string} */
function hashOf(names) {
  // Native packages are built for one version of Node's binary interface.
  const hash = createHash('sha256').update(process.versions.modules);
  for (const file of names.flatMap(productFiles))
    hash.update(`${file}\0`).update(fs.readFileSync(path.join(root, file)));
  return hash.digest('hex');
}

/**
 * `stamp` is the file that holds the hash of the last input.
 *
 * @typedef {{ title: string, stamp: string, input: readonly string[] }} Step
 */

/** @type {(step: Omit<Step, 'title'>, hash?: string) => void} */
export function markDone({ stamp, input }, hash = hashOf(input)) {
  const file = path.join(root, stamp);
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, hash);
}

/** @type {(step: Step, work: () => Promise<unknown>) => Promise<void>} */
export async function step({ title, stamp, input }, work) {
  const hash = hashOf(input);
  const file = path.join(root, stamp);
  const start = performance.now();
  const isDone = () => fs.existsSync(file) && fs.readFileSync(file, 'utf8') === hash;
  if (isDone()) return;
  console.log(`${title}…`);
  await withStepLock(path.join(root, `.${stamp.replace(/\W/g, '')}.step`), async () => {
    if (isDone()) return;
    // Removed first, so that a step that is killed runs again.
    fs.rmSync(file, { force: true });
    await work();
    markDone({ stamp, input }, hash);
  });
  const seconds = Math.round((performance.now() - start) / 1000);
  if (seconds >= 10) console.log(`${title}: done in ${seconds} s`);
}

/** @type {(command: string, args: string[], failure: string, env: object, shell?: boolean) => Promise<void>} */
async function run(command, args, failure, env, shell = false) {
  const child = spawn(command, args, {
    cwd: root,
    shell,
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  // A step beside this one may fail first.
  const kill = () => child.kill();
  process.once('exit', kill);
  /** @type {Buffer[]} */
  const output = [];
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => output.push(chunk));
  const code = await new Promise((resolve) => child.once('close', resolve).once('error', resolve));
  process.off('exit', kill);
  if (code === 0) return;
  await new Promise((resolve) => process.stderr.write(Buffer.concat(output), resolve));
  stop(failure);
}

/** @type {(args: string[], failure: string, env?: object) => Promise<void>} */
export const runNode = (args, failure, env = {}) => run(process.execPath, args, failure, env);

/** @type {typeof runNode} */
export function runNpm(args, failure, env = {}) {
  // Set when npm started this program. It runs the same npm, and needs no shell on Windows.
  const script = process.env.npm_execpath;
  if (script?.endsWith('.js')) return runNode([script, ...args], failure, env);
  return run('npm', args, failure, env, process.platform === 'win32');
}

/**
 * Runs no install scripts, since they could download binaries. Only the SQLite driver needs its script.
 *
 * @type {() => Promise<void>}
 */
export function installFromLockFile() {
  const options = ['--ignore-scripts', '--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error'];
  // When npm packs or installs Fencepost, its own options reach this npm through the environment.
  const own = ['--global=false', '--location=project', '--dry-run=false', '--include=optional', `--prefix=${root}`];
  return runNpm(
    ['ci', ...options, ...own, '--include=dev'],
    'npm could not install the packages; its own message is above.',
  );
}
