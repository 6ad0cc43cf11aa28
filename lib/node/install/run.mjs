// Runs the program of a step under supervisor.mjs, and shows its output only if it fails.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { root } from './installation.mjs';
import { killTree } from './processes.mjs';
import { stop } from './report.mjs';

/** @type {(command: string[], env?: object) => Promise<{ isOk: boolean, output: Buffer }>} */
export async function run(command, env = {}) {
  const supervisor = spawn(process.execPath, ['lib/node/install/supervisor.mjs', ...command], {
    cwd: root,
    env: { ...process.env, ...env },
    // A process group of its own, which one signal ends.
    detached: true,
    windowsHide: true,
  });
  // The supervisor or its program may have been killed alone.
  supervisor.once('exit', () => supervisor.pid && killTree(supervisor.pid));
  /** @type {Buffer[]} */
  const chunks = [];
  for (const stream of [supervisor.stdout, supervisor.stderr]) stream.on('data', (chunk) => chunks.push(chunk));
  const [code] = await once(supervisor, 'close');
  return { isOk: code === 0, output: Buffer.concat(chunks) };
}

/** @type {(command: string[], failure: string, env?: object) => Promise<void>} */
export async function runOrStop(command, failure, env) {
  const { isOk, output } = await run(command, env);
  if (isOk) return;
  await new Promise((resolve) => process.stderr.write(output, resolve));
  stop(failure);
}

/** @type {(...args: string[]) => string[]} */
export const node = (...args) => [process.execPath, ...args];

/** @type {(...args: string[]) => string[]} The same npm that started this program, if one did. */
export function npm(...args) {
  // Yarn sets this too.
  const script = process.env.npm_execpath ?? '';
  return path.basename(script) === 'npm-cli.js' ? node(script, ...args) : ['npm', ...args];
}
