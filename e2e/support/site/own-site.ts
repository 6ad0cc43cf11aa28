// A site of its own for a test or a benchmark, started as an operator starts it.
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { freePort } from '../free-port.ts';
import { siteSecret } from './stored-learner.ts';

export const root = path.resolve(import.meta.dirname, '../../..');
/** Playwright's own server has just checked the packages and the bundle, so a test need not. */
export const commandFile = path.join(
  root,
  process.env.TEST_WORKER_INDEX ? 'dist/fencepost.js' : 'lib/node/install/fencepost.mjs',
);

export type Environment = Readonly<Record<string, string | undefined>>;

export type Running = {
  readonly process: ChildProcess;
  /** All that it has printed. */
  log(): string;
  /** Resolves to its exit code. */
  stop(signal?: NodeJS.Signals): Promise<number | null>;
};
export type OwnSite = Running & { readonly address: string; readonly port: number; readonly file: string };

/** Resolves when the program has printed `ready`, or at once if that is empty. */
export function startProgram(
  [command = '', ...args]: readonly string[],
  env: Environment,
  ready: string | RegExp,
  cwd = root,
): Promise<Running> {
  const child = spawn(command, args, {
    cwd,
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
  });
  const exit = once(child, 'exit');
  let log = '';
  async function stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<number | null> {
    child.kill(signal);
    return (await exit)[0];
  }
  return new Promise((resolve, reject) => {
    function hear(text = ''): void {
      log += text;
      const isReady = typeof ready === 'string' ? log.includes(ready) : ready.test(log);
      if (isReady) resolve({ process: child, log: () => log, stop });
    }
    child.on('spawn', hear);
    for (const stream of [child.stdout, child.stderr]) stream?.on('data', hear);
    exit.then(() => reject(new Error(`${command} ended while starting:\n${log}`)), reject);
  });
}

type Options = { readonly port?: number; readonly env?: Environment; readonly launcher?: readonly string[] };

/** The site of a test answers few requests, and would spend a third of its processor time on optimising its code. */
export const node = [
  process.execPath,
  ...(process.env.TEST_WORKER_INDEX ? ['--no-opt', '--min-semi-space-size=32'] : []),
];

/** `launcher` is Node with its options. The site is one process, so a signal reaches the one that writes. */
export async function startSite(file: string, { port, env, launcher = node }: Options = {}): Promise<OwnSite> {
  const chosen = port ?? (await freePort());
  const address = `http://localhost:${chosen}`;
  const settings = {
    PORT: String(chosen),
    DATABASE_URL: `file:${file}`,
    NEXTAUTH_URL: address,
    NEXTAUTH_SECRET: siteSecret,
  };
  const running = await startProgram([...launcher, commandFile], { ...settings, ...env }, 'Fencepost is at');
  return { ...running, address, port: chosen, file };
}

type CommandResult = { readonly status: number | null; readonly stdout: string; readonly stderr: string };

/** It does not block, so a server within the test can answer the command. */
export function runFencepost(args: readonly string[], env: Environment, input = ''): Promise<CommandResult> {
  return new Promise((resolve) => {
    const options = { cwd: root, env: { ...process.env, ...env } };
    const child = execFile(process.execPath, [...node.slice(1), commandFile, ...args], options, (_, stdout, stderr) =>
      resolve({ status: child.exitCode, stdout, stderr }),
    );
    child.stdin?.end(input);
  });
}
