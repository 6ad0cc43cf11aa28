// A stub for the waits that a signal can end: `timers/promises`, `events.once` and the package `delay`.
import type { SandboxEmitter } from '../host.ts';
import type { SandboxTimers } from './timers.ts';

type Options = { readonly signal?: AbortSignal; readonly value?: unknown };
/** Starts to wait, and returns the function that stops it. */
type Start = (resolve: (value: unknown) => void, reject: (error: unknown) => void) => () => void;

export type SandboxWaits = {
  readonly promises: {
    readonly setTimeout: (ms?: number, value?: unknown, options?: Options) => Promise<unknown>;
    readonly setImmediate: (value?: unknown, options?: Options) => Promise<unknown>;
    readonly setInterval: (ms?: number, value?: unknown, options?: Options) => AsyncGenerator<unknown>;
    readonly scheduler: object;
  };
  readonly once: (emitter: SandboxEmitter | EventTarget, name: string, options?: Options) => Promise<unknown>;
  readonly delay: (ms: number, options?: Options) => Promise<unknown>;
};

export function sandboxWaits({ members: timers }: SandboxTimers): SandboxWaits {
  const abortError = (cause: unknown): Error =>
    Object.assign(new Error('The operation was aborted', { cause }), { name: 'AbortError', code: 'ABORT_ERR' });

  function wait(signal: AbortSignal | undefined, start: Start): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (signal?.aborted) throw abortError(signal.reason);
      const ending = (settle: (value: unknown) => void) => (value: unknown) => {
        stop();
        signal?.removeEventListener('abort', onAbort);
        settle(value);
      };
      const onAbort = (): void => ending(reject)(abortError(signal?.reason));
      const stop = start(ending(resolve), ending(reject));
      signal?.addEventListener('abort', onAbort);
    });
  }
  const sleep = (ms?: number, value?: unknown, options?: Options): Promise<unknown> =>
    wait(options?.signal, (resolve) => {
      const timer = timers.setTimeout(resolve, ms, value);
      return () => timers.clearTimeout(timer);
    });

  /** The interval goes on while the loop's body runs, and the loop catches up afterwards. */
  async function* every(ms?: number, value?: unknown, { signal }: Options = {}): AsyncGenerator<unknown> {
    let due = 0;
    let wake: ((value: unknown) => void) | undefined;
    const timer = timers.setInterval(() => {
      due += 1;
      wake?.(null);
    }, ms);
    const stop = (): void => timers.clearInterval(timer);
    signal?.addEventListener('abort', stop);
    try {
      for (;;) {
        await wait(signal, (resolve) => {
          wake = resolve;
          if (due > 0) Promise.resolve().then(resolve);
          return () => {};
        });
        for (; due > 0; due -= 1) yield value;
      }
    } finally {
      stop();
      signal?.removeEventListener('abort', stop);
    }
  }

  return {
    promises: {
      setTimeout: sleep,
      setImmediate: (value, options) => sleep(0, value, options),
      setInterval: every,
      scheduler: { wait: (ms: number, options?: Options) => sleep(ms, undefined, options), yield: () => sleep(0) },
    },
    once: (emitter, name, options) =>
      wait(options?.signal, (resolve, reject) => {
        const listener = (...args: unknown[]): void => resolve(args);
        if (!('on' in emitter)) {
          emitter.addEventListener(name, listener);
          return () => emitter.removeEventListener(name, listener);
        }
        emitter.on(name, listener);
        emitter.on('error', reject);
        return () => {
          emitter.off(name, listener);
          emitter.off('error', reject);
        };
      }),
    delay: (ms, options) => sleep(ms, options?.value, options),
  };
}
