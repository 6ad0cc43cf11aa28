// Reads a file in a process of its own, so that no file can block the server, use up its memory or crash it.
import { type ExecFileException, execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { refused } from '#lib/cards/import.ts';
import { bundleReader, packedReader } from './bundle.mjs';
import type { Job, ReadResult } from './job.ts';

let program: string | undefined;

/** A package has the program ready, since it has no bundler. */
async function bundled(): Promise<string> {
  return readFile(/* turbopackIgnore: true */ packedReader, 'utf8').catch(bundleReader);
}

/** With a small heap, garbage is collected before it counts against the limit of memory. */
const nodeOptions = ['--max-old-space-size=150', '--max-semi-space-size=4', '--input-type=commonjs'];

export async function readInProcess(job: Job, signal?: AbortSignal): Promise<ReadResult> {
  program ??= await bundled();
  // The process gets none of the server's secrets. It limits its own processor time, so the timeout can leave room for a busy server.
  const options = { env: { NODE_ENV: 'production' }, timeout: 900_000, signal } as const;
  const run = promisify(execFile)(process.execPath, [...nodeOptions, '-', JSON.stringify(job)], options);
  // The pipe breaks if the process dies early, which `run` reports.
  run.child.stdin?.on('error', () => {}).end(program);
  try {
    return JSON.parse((await run).stdout) as ReadResult;
  } catch (error) {
    if (!(error as ExecFileException).signal) throw error;
    return refused('This file takes too much time or memory to read. Export a smaller deck.');
  }
}
