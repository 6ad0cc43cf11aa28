// Reads a file in a process of its own, so that no file can block the server, use up its memory or crash it.
import { type ExecFileException, execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { refused } from '#lib/cards/import.ts';
import type { ImportJob, ReadResult } from './job.ts';

const program = path.join(/* turbopackIgnore: true */ process.cwd(), 'dist', 'import-reader.js');

/** With a small heap, garbage is collected before it counts against the limit of memory. */
const nodeOptions = ['--max-old-space-size=150', '--max-semi-space-size=4'];

/** Windows has no signals. There a killed process has code 1, like one that throws, but it prints nothing. */
export function wasKilled({ signal, code, stderr }: ExecFileException, platform: string = process.platform): boolean {
  if (signal) return true;
  return platform === 'win32' && typeof code === 'number' && (code !== 1 || !stderr);
}

export async function readInProcess(job: ImportJob, signal?: AbortSignal): Promise<ReadResult> {
  // The process gets none of the server's secrets. It limits its own processor time, so the timeout can leave room for
  // a busy server.
  const options = { env: { NODE_ENV: 'production' }, timeout: 900_000, signal } as const;
  const run = promisify(execFile)(process.execPath, [...nodeOptions, program, JSON.stringify(job)], options);
  try {
    return JSON.parse((await run).stdout) as ReadResult;
  } catch (error) {
    if (!wasKilled(error as ExecFileException)) throw error;
    return refused('This file takes too much time or memory to read. Export a smaller deck.');
  }
}
