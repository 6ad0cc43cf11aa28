// The page's side of the worker, against workers that the test plays.
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { makeAttacker } from './attacker.ts';
import type { WorkerMessage } from './messages.ts';

let workers: PlayedWorker[] = [];

class PlayedWorker {
  onmessage?: (event: { data: WorkerMessage }) => void;
  readonly postMessage = vi.fn();
  readonly terminate = vi.fn();
  constructor() {
    workers.push(this);
  }
  say(data: WorkerMessage): void {
    this.onmessage?.({ data });
  }
}

beforeEach(() => {
  workers = [];
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  vi.stubGlobal('Worker', PlayedWorker);
  vi.stubGlobal('fetch', async () => new Response('', { headers: { 'Content-Type': 'application/wasm' } }));
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

async function started() {
  const attacker = makeAttacker();
  const onEnd = vi.fn();
  const onSilence = vi.fn();
  const sent = attacker.start({ source: '' }, { onProgress: () => {}, onSilence, onEnd });
  const worker = workers[0]!;
  worker.say({ kind: 'ready' });
  await sent;
  expect(worker.postMessage).toHaveBeenCalledOnce();
  return { attacker, onEnd, onSilence, worker };
}

test('a silent worker is reported, and its verdict counts however late it comes', async () => {
  const { onEnd, onSilence, worker } = await started();
  vi.advanceTimersByTime(15_000);
  worker.say({ kind: 'progress', progress: { done: 0.5, states: 9, trouble: 'pause' } });
  vi.advanceTimersByTime(15_000);
  expect(onSilence).not.toHaveBeenCalled();
  vi.advanceTimersByTime(600_000);
  expect(onSilence).toHaveBeenCalledOnce();
  const outcome = { kind: 'checked', findings: [], bounds: [] };
  worker.say({ kind: 'done', outcome });
  expect(onEnd.mock.calls).toEqual([[outcome]]);
});

test('a verdict that arrives after Stop is dropped', async () => {
  const { attacker, onEnd, worker } = await started();
  attacker.stop();
  worker.say({ kind: 'done', outcome: { kind: 'checked', findings: [], bounds: [] } });
  vi.runAllTimers();
  expect(worker.terminate).toHaveBeenCalledOnce();
  expect(onEnd).not.toHaveBeenCalled();
});
