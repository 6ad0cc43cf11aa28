// The page's side of the worker: loads it with QuickJS, runs one attack at a time, and notices when it is silent.
import type { Attack, AttackProgress, CheckOutcome } from '#lib/code/question.ts';
import { makeMemo } from '#lib/memo.ts';
import type { WorkerMessage, WorkerRequest } from './messages.ts';

/** An attack that ends without a verdict on the code. */
export type AttackFailure = { readonly kind: 'not-loaded' | 'failed' };

export type Listener = {
  readonly onProgress: (progress: AttackProgress) => void;
  /** The attack goes on. A page has no CPU clock, so it cannot tell stuck code from a slow or suspended device. */
  readonly onSilence: () => void;
  readonly onEnd: (result: CheckOutcome | AttackFailure) => void;
};

export type Attacker = {
  /** Loads in the background. If that fails, `start` tries again. */
  readonly prepare: () => void;
  /** Replaces an attack that is running. Resolves when the worker has it, or has failed to load. */
  readonly start: (attack: Attack, listener: Listener) => Promise<void>;
  /** Ends the running attack, whose listener hears nothing more. */
  readonly stop: () => void;
  readonly close: () => void;
};

/** A search reports several times a second. */
const maxSilenceMs = 20_000;

const once = makeMemo<Promise<ArrayBuffer>>(1);

async function fetchWasm(): Promise<ArrayBuffer> {
  const response = await fetch('/code-tools/quickjs.wasm', { priority: 'low' });
  // The sign-in page of a network answers with status 200 too.
  if (!response.ok || response.headers.get('Content-Type') !== 'application/wasm') throw new Error('No WebAssembly');
  return response.arrayBuffer();
}

type Loading = { readonly worker: Worker; readonly wasm: Promise<ArrayBuffer> };

function load(): Loading {
  const worker = new Worker('/code-tools/worker.js');
  const ready = new Promise((resolve, reject) => Object.assign(worker, { onmessage: resolve, onerror: reject }));
  return { worker, wasm: Promise.all([once('wasm', fetchWasm), ready]).then(([wasm]) => wasm) };
}

export function makeAttacker(): Attacker {
  let loading: Loading | null = null;
  let running: { readonly listener: Listener; isSent: boolean } | null = null;
  let silence: ReturnType<typeof setTimeout> | undefined;

  function close(): void {
    clearTimeout(silence);
    loading?.worker.terminate();
    loading = null;
    running = null;
  }

  function end(result: CheckOutcome | AttackFailure): void {
    const listener = running?.listener;
    clearTimeout(silence);
    running = null;
    if (result.kind !== 'checked' && result.kind !== 'rejected') close();
    listener?.onEnd(result);
  }

  function prepare(): Loading {
    if (loading) return loading;
    const made = load();
    made.wasm.catch(() => loading === made && end({ kind: 'not-loaded' }));
    loading = made;
    return made;
  }

  function watchSilence(): void {
    clearTimeout(silence);
    silence = setTimeout(() => running?.listener.onSilence(), maxSilenceMs);
  }

  function hear(message: WorkerMessage): void {
    watchSilence();
    if (message.kind === 'progress') running?.listener.onProgress(message.progress);
    if (message.kind === 'done') end(message.outcome);
    if (message.kind === 'failed') end(message);
  }

  /** A worker that is still loading is kept, so that its download goes on. */
  function stop(): void {
    if (running?.isSent) close();
    running = null;
  }

  async function start(attack: Attack, listener: Listener): Promise<void> {
    stop();
    const own = { listener, isSent: false };
    running = own;
    const { worker, wasm: bytes } = prepare();
    const wasm = await bytes.catch(() => null);
    if (!wasm || running !== own) return;
    own.isSent = true;
    worker.onmessage = ({ data }: MessageEvent<WorkerMessage>) => running === own && hear(data);
    worker.onerror = () => running === own && end({ kind: 'failed' });
    watchSilence();
    worker.postMessage({ wasm, attack } satisfies WorkerRequest);
  }

  return { prepare, start, stop, close };
}
