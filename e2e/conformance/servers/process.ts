// Starts, watches and stops processes that must not outlive a test. `guard.mjs` ends them if the test process itself
// dies. The file of each server says what that server needs.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { freePort } from '../../support/free-port.ts';
import { until } from './until.ts';

export type Server = {
  readonly pid: number;
  /** The folder with its files; empty for a process that has none. */
  readonly folder: string;
  /** Sends a signal to the real process: SIGSTOP and SIGCONT pause and resume it, SIGKILL is a crash. */
  signal(signal: NodeJS.Signals): void;
  readonly exited: Promise<void>;
  /** Ends the process and removes its folder. A second call does nothing. */
  stop(): Promise<void>;
};

export type StartedServer = Server & {
  readonly ports: readonly number[];
  /** After a signal has ended it: runs it with the same files and ports. */
  startAgain(): Promise<Server>;
};

/** The command to run in a given folder with given ports, and how to check that the server answers. */
export type Plan = {
  readonly command: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly user?: { readonly uid: number; readonly gid: number };
  /** The signal that ends it: SIGKILL, unless that would leave something behind. */
  readonly endWith?: NodeJS.Signals;
  answers(): Promise<unknown>;
};

const startPatienceMs = 45_000;
const endPatienceMs = 10_000;

let guard: ChildProcess | null = null;

function tellGuard(line: { pid: number; signal?: NodeJS.Signals; folder?: string; done?: true }): void {
  if (!guard) {
    guard = spawn(process.execPath, [path.join(import.meta.dirname, 'guard.mjs')], {
      stdio: ['pipe', 'ignore', 'ignore'],
      detached: true,
    });
    guard.unref();
  }
  guard.stdin!.write(`${JSON.stringify(line)}\n`);
}

/** Makes sure that a child process ends with the test. `endWith` must work on a paused process as well. */
export function supervise(child: ChildProcess, endWith: NodeJS.Signals = 'SIGKILL', folder = ''): Server {
  const pid = child.pid!;
  const exited =
    child.exitCode === null && child.signalCode === null ? once(child, 'exit').then(() => {}) : Promise.resolve();
  const runs = () => child.exitCode === null && child.signalCode === null;
  tellGuard({ pid, signal: endWith, folder });
  return {
    pid,
    folder,
    exited,
    signal(signal) {
      if (!runs()) throw new Error(`process ${pid} has ended`);
      process.kill(pid, signal);
    },
    async stop() {
      if (runs()) {
        process.kill(pid, endWith);
        const late = setTimeout(() => runs() && process.kill(pid, 'SIGKILL'), endPatienceMs);
        await exited;
        clearTimeout(late);
      }
      if (folder) fs.rmSync(folder, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 });
      tellGuard({ pid, done: true });
    },
  };
}

/** Starts a server in a new folder and returns when it answers. */
export async function startServer(
  name: string,
  ports: number,
  plan: (folder: string, ports: readonly number[]) => Plan,
): Promise<StartedServer> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), `fencepost-${name}-`));
  const chosen = await Promise.all(Array.from({ length: ports }, freePort));
  let planned: Plan;
  let child: ChildProcess;
  try {
    planned = plan(folder, chosen);
    child = await run(planned, folder);
  } catch (error) {
    fs.rmSync(folder, { recursive: true, force: true });
    throw error;
  }
  const server = supervise(child, planned.endWith, folder);
  let ended = false;
  server.exited.then(() => {
    ended = true;
  });
  try {
    await until(`${name} answers`, async () => ended || planned.answers().then(() => true), startPatienceMs);
    if (ended) throw new Error(`${name} ended while starting`);
    return { ...server, ports: chosen, startAgain: () => startAgain(name, planned, folder) };
  } catch (error) {
    const said = fs.readFileSync(path.join(folder, outputFile), 'utf8').slice(-2000);
    await server.stop();
    throw new Error(`${name} did not start: ${said}`, { cause: error });
  }
}

async function startAgain(name: string, planned: Plan, folder: string): Promise<Server> {
  const server = supervise(await run(planned, folder), planned.endWith, folder);
  await until(`${name} answers again`, () => planned.answers().then(() => true), startPatienceMs);
  return server;
}

const outputFile = 'output.txt';

async function run({ command, args, env, user }: Plan, folder: string): Promise<ChildProcess> {
  const output = fs.openSync(path.join(folder, outputFile), 'a');
  const child = spawn(command, args, {
    cwd: folder,
    env: { ...process.env, ...env },
    stdio: ['ignore', output, output],
    detached: true,
    ...user,
  });
  fs.closeSync(output);
  await once(child, 'spawn');
  child.unref();
  return child;
}
