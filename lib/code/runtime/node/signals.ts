// A stub for `AbortController`, `AbortSignal` and the classes that they build on.
import type { SandboxTimers } from './timers.ts';

export type SandboxSignals = {
  readonly [name in 'AbortController' | 'AbortSignal' | 'DOMException' | 'Event' | 'EventTarget']: unknown;
};

type Listener = ((event: object) => unknown) | { handleEvent(event: object): unknown };
type Options = { readonly once?: boolean; readonly signal?: AbortSignal };
type Entry = { readonly type: string; readonly listener: Listener; readonly once?: boolean };

export function sandboxSignals({ members, nextTick }: SandboxTimers): SandboxSignals {
  class DOMException extends Error {
    readonly code: number;
    constructor(message = '', name = 'Error') {
      super(message);
      this.name = name;
      this.code = { AbortError: 20, TimeoutError: 23, DataCloneError: 25 }[name] ?? 0;
    }
  }
  class Event {
    readonly type: string;
    constructor(type: string) {
      this.type = type;
    }
  }
  class EventTarget {
    #entries: readonly Entry[] = [];
    addEventListener(type: string, listener: Listener, options?: Options): void {
      if (options?.signal?.aborted || this.#entries.some((one) => one.type === type && one.listener === listener))
        return;
      this.#entries = [...this.#entries, { type, listener, once: options?.once }];
      options?.signal?.addEventListener('abort', () => this.removeEventListener(type, listener));
    }
    removeEventListener(type: string, listener: Listener): void {
      this.#entries = this.#entries.filter((one) => one.type !== type || one.listener !== listener);
    }
    dispatchEvent(event: Event): boolean {
      Object.assign(event, { target: this, currentTarget: this });
      for (const entry of this.#entries) {
        const { type, listener, once } = entry;
        if (type !== event.type || !this.#entries.includes(entry)) continue;
        if (once) this.removeEventListener(type, listener);
        try {
          if (typeof listener === 'function') listener.call(this, event);
          else listener.handleEvent(event);
        } catch (error) {
          // As in Node, the caller of `abort` cannot catch it.
          nextTick(() => {
            throw error;
          });
        }
      }
      return true;
    }
  }

  /** Aborts a signal and those that `any` has made from it. All are aborted before the first listener runs. */
  function abort(first: Signal, reason: unknown = new DOMException('This operation was aborted', 'AbortError')): void {
    const all = new Set([first]);
    for (const signal of all) {
      if (signal.aborted) all.delete(signal);
      else for (const follower of Object.assign(signal, { aborted: true, reason }).followers) all.add(follower);
    }
    for (const signal of all) signal.dispatchEvent(new Event('abort'));
  }
  class Signal extends EventTarget {
    aborted = false;
    reason: unknown;
    readonly followers: Signal[] = [];
    #onabort: ((event: object) => unknown) | null = null;
    readonly #callOnabort = (event: object): unknown => this.#onabort?.(event);

    get onabort(): unknown {
      return this.#onabort;
    }
    set onabort(listener: (event: object) => unknown) {
      this.#onabort = listener;
      this.addEventListener('abort', this.#callOnabort);
    }
    throwIfAborted(): void {
      if (this.aborted) throw this.reason;
    }
    static abort(reason?: unknown): Signal {
      const signal = new Signal();
      abort(signal, reason);
      return signal;
    }
    static timeout(ms: number): Signal {
      const signal = new Signal();
      members.setTimeout(
        () => abort(signal, new DOMException('The operation was aborted due to timeout', 'TimeoutError')),
        ms,
      );
      return signal;
    }
    static any(sources: readonly Signal[]): Signal {
      const signal = new Signal();
      for (const source of sources) {
        if (source.aborted) abort(signal, source.reason);
        else source.followers.push(signal);
      }
      return signal;
    }
  }
  class AbortController {
    readonly signal = new Signal();
    abort(reason?: unknown): void {
      abort(this.signal, reason);
    }
  }
  return { AbortController, AbortSignal: Signal, DOMException, Event, EventTarget };
}
