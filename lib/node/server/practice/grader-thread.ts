// Reads answers in a thread, one at a time. The thread runs this same file, so load it with `import()`, which
// gives it a file of its own in the bundle.
import 'server-only';
import { once } from 'node:events';
import { flushCompileCache, getCompileCacheDir } from 'node:module';
import path from 'node:path';
import { type MessagePort, parentPort, Worker, workerData } from 'node:worker_threads';
import { serveBuiltCourse, servesBuiltCourse } from '#lib/node/course/mdx/built.ts';
import { makeMutex } from '#lib/node/mutex.ts';
import type { AnswerReader, GraderJob, GraderResult } from './grader-jobs.ts';

type GraderThread = {
  /** Resolves when the thread takes jobs. */
  start(): Promise<unknown>;
  run: AnswerReader;
  stop(): Promise<unknown>;
};

const role = 'grader';

/** A thread shares neither the built course nor the compiled code by itself. */
function newWorker(): Worker {
  // Node names the subfolder of its own version.
  const compiled = getCompileCacheDir();
  return new Worker(new URL(import.meta.url), {
    workerData: { role, isBuilt: servesBuiltCourse() },
    env: { ...process.env, ...(compiled && { NODE_COMPILE_CACHE: path.dirname(compiled) }) },
  });
}

/** The thread starts at its first use, and again after it has failed or was stopped. */
export function graderThread(): GraderThread {
  const inTurn = makeMutex();
  let worker: Worker | undefined;

  async function start(): Promise<Worker> {
    if (worker) return worker;
    worker = newWorker().on('error', stop);
    await once(worker, 'message');
    worker.unref();
    return worker;
  }

  async function run(job: GraderJob): Promise<GraderResult> {
    const running = await start();
    running.postMessage(job);
    const [result] = (await once(running, 'message')) as [PromiseSettledResult<GraderResult>];
    if (result.status === 'rejected') throw result.reason;
    return result.value;
  }

  async function stop(): Promise<void> {
    const ended = worker?.terminate();
    worker = undefined;
    await ended;
  }

  return { start: () => inTurn(start), run: (job) => inTurn(() => run(job)), stop: () => inTurn(stop) };
}

async function answerJobs(port: MessagePort): Promise<void> {
  if (workerData.isBuilt) serveBuiltCourse();
  // Only the thread needs these.
  const { readInPlace } = await import('./grading.ts');
  const { warmUpGrader } = await import('#lib/node/course/practice/grader.ts');
  port.on('message', async (job: GraderJob) => port.postMessage((await Promise.allSettled([readInPlace(job)]))[0]));
  port.postMessage('ready');
  await warmUpGrader();
  flushCompileCache();
}

if (parentPort && workerData?.role === role) void answerJobs(parentPort);
