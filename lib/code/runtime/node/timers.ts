// A stub for Node's timers and `process.nextTick`.
import type { AfterJobs, Host } from '../host.ts';

type Callback = (...args: unknown[]) => unknown;
type SetTimer = (callback: Callback, ms?: unknown, ...args: unknown[]) => object;

export type SandboxTimers = {
  readonly nextTick: (callback: Callback, ...args: unknown[]) => void;
  readonly members: {
    readonly setTimeout: SetTimer;
    readonly setInterval: SetTimer;
    readonly setImmediate: (callback: Callback, ...args: unknown[]) => object;
    readonly clearTimeout: (timer: unknown) => void;
    readonly clearInterval: (timer: unknown) => void;
    readonly clearImmediate: (timer: unknown) => void;
  };
};

export function sandboxTimers(host: Host, afterJobs: AfterJobs): SandboxTimers {
  const ticks = host.perProcess((): (() => void)[] => []);
  const numbered = host.perProcess((): Timeout[] => []);

  function check(callback: unknown): void {
    if (typeof callback !== 'function') throw new TypeError('The "callback" argument must be of type function.');
  }
  function run(callback: Callback, self: unknown, args: readonly unknown[]): void {
    const result = Reflect.apply(callback, self, args);
    if (result instanceof Promise) result.catch(host.failOnBug);
  }
  function runTicks(): void {
    const waiting = ticks();
    for (const tick of waiting) tick();
    waiting.length = 0;
  }

  class Timeout {
    readonly #start: () => number;
    /** The number of its action. It stays after the timer has fired, and is null once the timer is cleared. */
    #action: number | null;
    #hasRef = true;

    constructor(callback: Callback, delay: unknown, args: readonly unknown[], repeats: boolean) {
      check(callback);
      const line = host.lineOf(new Error());
      const asked = Math.trunc(Number(delay));
      // Node waits 1 ms for any other delay. The search makes short timers longer, but not those of 0 ms.
      const ms = asked >= 1 && asked < 2 ** 31 ? asked : Number(repeats);
      this.#start = () =>
        host.ask({ do: 'timer', ms, line }, () => {
          if (repeats) this.#action = this.#start();
          run(callback, this, args);
          runTicks();
        });
      this.#action = this.#start();
    }
    /** A server has other things that keep it alive, so the timer fires all the same. */
    unref(): this {
      this.#hasRef = false;
      return this;
    }
    ref(): this {
      this.#hasRef = true;
      return this;
    }
    hasRef(): boolean {
      return this.#hasRef;
    }
    refresh(): this {
      if (this.#action !== null) this.close().#action = this.#start();
      return this;
    }
    close(): this {
      if (this.#action !== null) host.cancel(this.#action);
      this.#action = null;
      return this;
    }
    [Symbol.dispose](): void {
      this.close();
    }
    [Symbol.toPrimitive](): number {
      return numbered().indexOf(this) + 1 || numbered().push(this);
    }
  }
  function clear(timer: unknown): void {
    if (timer instanceof Timeout) timer.close();
    else if (typeof timer === 'number' || typeof timer === 'string') numbered()[Number(timer) - 1]?.close();
  }
  const members: SandboxTimers['members'] = {
    setTimeout: (callback, ms, ...args) => new Timeout(callback, ms, args, false),
    setInterval: (callback, ms, ...args) => new Timeout(callback, ms, args, true),
    setImmediate: (callback, ...args) => new Timeout(callback, 0, args, false),
    clearTimeout: clear,
    clearInterval: clear,
    clearImmediate: clear,
  };
  return {
    // The class is a member, so that it is frozen with the others.
    members: Object.defineProperty(members, 'Timeout', { value: Timeout }),
    nextTick(callback, ...args) {
      check(callback);
      if (ticks().push(() => run(callback, undefined, args)) === 1) afterJobs(runTicks);
    },
  };
}
