// The only place where a learner's code runs. It is served as /code-tools/worker.js.
import { attack } from '#lib/code/attack/attack.ts';
import type { SandboxLibraries } from '#lib/code/runtime/host.ts';
import { loadInterpreter } from '#lib/code/sandbox/interpreter.ts';
import type { WorkerMessage, WorkerRequest } from './messages.ts';

/** `app/code-tools` puts them in when it bundles this file. */
declare const sandboxLibraries: SandboxLibraries;

const reportEveryMs = 100;

const send = (message: WorkerMessage): void => postMessage(message);

async function answer(request: WorkerRequest): Promise<void> {
  // A new interpreter each time, since the last program may have used up its memory.
  const search = attack(await loadInterpreter(request.wasm, sandboxLibraries), request.attack);
  let reportedAt = Number.NEGATIVE_INFINITY;
  for (let step = search.next(); ; step = search.next()) {
    if (step.done) return send({ kind: 'done', outcome: step.value });
    if (!step.value.found && performance.now() - reportedAt < reportEveryMs) continue;
    reportedAt = performance.now();
    send({ kind: 'progress', progress: step.value });
  }
}

addEventListener('message', ({ data }: MessageEvent<WorkerRequest>) =>
  answer(data).catch((error: unknown) => {
    console.error(error);
    send({ kind: 'failed' });
  }),
);
send({ kind: 'ready' });
