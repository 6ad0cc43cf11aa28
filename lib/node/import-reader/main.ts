// The process that reads one file. A second thread kills it when it passes its limits, because a loop in SQLite or zstd
// never yields.
import { writeSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import { maxMegabytes, megabyte } from '#lib/cards/import.ts';
import { allow, cpuBudget } from '#lib/node/reading/cpu-budget.ts';
import { readFile } from './file.ts';
import type { ImportJob } from './job.ts';

const job = JSON.parse(process.argv[2] ?? '') as ImportJob;

allow('start');

/** Leaves room for what the process can take between two checks. */
const maxBytes = (maxMegabytes.memory - 30) * megabyte;

const maxMicroseconds = 60_000_000;

/**
 * A token bucket of processor time, which a busy server does not use up. The bucket grows slowly, as garbage
 * collections get longer.
 */
const watchdog = `
  const { workerData: { earned, paused } } = require('node:worker_threads');
  const start = process.cpuUsage();
  let used = 0;
  let deadline = 0;
  setInterval(() => {
    const { user, system } = process.cpuUsage(start);
    if (Atomics.load(paused, 0)) deadline += user + system - used;
    used = user + system;
    deadline = Math.min(deadline + Atomics.exchange(earned, 0, 0), 1.25 * used + ${cpuBudget.earned[0]}, ${maxMicroseconds});
    if (used > deadline || process.memoryUsage.rss() > ${maxBytes}) process.kill(process.pid, 'SIGKILL');
  }, 4);`;

new Worker(watchdog, { eval: true, execArgv: [], workerData: cpuBudget }).once('online', () => {
  writeSync(1, JSON.stringify(readFile(job)));
  process.exit();
});
