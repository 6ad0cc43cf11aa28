// A client in a process of its own, so that real signals can pause and kill it together with its connections.
import { fork } from 'node:child_process';
import path from 'node:path';
import { supervise } from '../servers/process.ts';
import type { Jobs, Report } from './client.ts';

type ClientProcess = {
  /** Gives the client a job. Resolves when the job is done. */
  ask<Job extends keyof Jobs>(job: Job, ...args: Parameters<Jobs[Job]>): ReturnType<Jobs[Job]>;
  /** SIGSTOP: from now on the client runs no instruction, sends no heartbeat and notices nothing. */
  pause(): void;
  /** SIGCONT: the client continues as if no time had passed. */
  resume(): void;
  /** SIGKILL. Resolves when the process is gone. */
  kill(): Promise<void>;
};

const running = new Set<ClientProcess>();

export async function startClient(): Promise<ClientProcess> {
  const child = fork(path.join(import.meta.dirname, 'client.ts'), {
    cwd: path.resolve(import.meta.dirname, '../../..'),
    execArgv: ['--import', './lib/node/install/typescript.mjs'],
  });
  const { signal, stop, exited } = supervise(child);
  const waiting = new Map<number, { resolve(answer: unknown): void; reject(error: Error): void }>();
  let asked = 0;
  child.on('message', (report: Report) => {
    const asker = waiting.get(report.id)!;
    waiting.delete(report.id);
    if ('error' in report) asker.reject(new Error(report.error));
    else asker.resolve(report.answer);
  });
  exited.then(() => {
    for (const { reject } of waiting.values()) reject(new Error('the client process has ended'));
  });
  const client: ClientProcess = {
    ask(job, ...args) {
      asked += 1;
      const id = asked;
      const answer = new Promise<unknown>((resolve, reject) => waiting.set(id, { resolve, reject }));
      // The caller may look at the answer later, or never if the test fails first.
      answer.catch(() => {});
      child.send({ id, job, args });
      return answer as ReturnType<Jobs[typeof job]>;
    },
    pause: () => signal('SIGSTOP'),
    resume: () => signal('SIGCONT'),
    async kill() {
      running.delete(client);
      await stop();
    },
  };
  running.add(client);
  return client;
}

/** For `afterEach`: ends every client that a test has started, even a paused one. */
export async function endClients(): Promise<void> {
  await Promise.all([...running].map((client) => client.kill()));
}
