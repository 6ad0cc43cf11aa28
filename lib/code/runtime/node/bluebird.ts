// A stub for the functions of the package `bluebird` that locks use.
import type { SandboxUtil } from './node-util.ts';
import type { SandboxTimers } from './timers.ts';

type Callable = (this: unknown, ...args: unknown[]) => unknown;
type Disposer = { readonly promise: Promise<unknown>; readonly dispose: Callable };

export function sandboxBluebird({ members: timers, nextTick }: SandboxTimers, { promisify }: SandboxUtil): object {
  class TimeoutError extends Error {
    override name = 'TimeoutError';
  }
  const of = (value: unknown): Bluebird => new Bluebird((resolve) => resolve(value));
  /** A class of errors, a predicate, or properties that the error must have. */
  function matches(error: unknown, filter: unknown): unknown {
    if (typeof filter !== 'function')
      return Object.entries(filter ?? {}).every(([key, one]) => Object(error)[key] === one);
    return filter === Error || filter.prototype instanceof Error ? error instanceof filter : filter(error);
  }

  class Bluebird extends Promise<unknown> {
    static readonly TimeoutError = TimeoutError;
    static readonly Promise = Bluebird;
    // Unlike those of a native promise, these two are often passed on without their class.
    static override resolve = (value?: unknown) => of(value) as Promise<unknown> as Promise<never>;
    static override reject = (error?: unknown) => of(Promise.reject(error)) as Promise<unknown> as Promise<never>;
    static config(): void {}
    static try(run: Callable): Bluebird {
      return new Bluebird((resolve) => resolve(run()));
    }
    static method(run: Callable): Callable {
      return function (...args) {
        return Bluebird.try(() => run.apply(this, args));
      };
    }
    static delay(ms: number, value?: unknown): Bluebird {
      return of(value).delay(ms);
    }
    static fromCallback(run: Callable): unknown {
      return Bluebird.promisify(run)();
    }
    static promisify(original: Callable, options?: { readonly context?: unknown }): Callable {
      return function (...args) {
        return of(promisify(original).apply(options?.context ?? this, args));
      };
    }
    /** Also the methods that the target inherits, and those of the classes in it. */
    static promisifyAll(target: Record<string, Callable>): object {
      // The stub for Redis has them already, and going through its commands would slow each run down.
      if (!Object.isExtensible(target) || ('getAsync' in target && 'evalAsync' in target)) return target;
      for (
        let one = target;
        one && one !== Object.prototype && one !== (Function.prototype as object);
        one = Object.getPrototypeOf(one)
      ) {
        for (const name of Object.getOwnPropertyNames(one)) {
          if (/^_|^constructor$|Async$/.test(name) || `${name}Async` in target) continue;
          const member = target[name];
          if (typeof member !== 'function') continue;
          if (/^[A-Z]/.test(name) && member.prototype) Bluebird.promisifyAll(member.prototype);
          target[`${name}Async`] = Bluebird.promisify(member);
        }
      }
      return target;
    }
    static map(list: unknown, each: Callable): unknown {
      return of(list).then((all) =>
        Bluebird.all((all as unknown[]).map((one, at) => of(one).then((value) => each(value, at)))),
      );
    }
    static using({ promise, dispose }: Disposer, run: Callable): unknown {
      return promise.then((value) => Bluebird.try(() => run(value)).finally(() => dispose(value)));
    }

    override catch<T>(...args: unknown[]): Promise<T> {
      const handle = args.pop() as (error: unknown) => T;
      return this.then(undefined, (error) => {
        if (!handle || (args.length > 0 && !args.some((filter) => matches(error, filter)))) throw error;
        return handle(error);
      }) as Promise<T>;
    }
    asCallback(callback?: Callable): this {
      if (typeof callback !== 'function') return this;
      this.then(
        (value) => nextTick(callback, null, value),
        (error) => nextTick(callback, error),
      );
      return this;
    }
    nodeify(callback?: Callable): this {
      return this.asCallback(callback);
    }
    delay(ms: number): Bluebird {
      return this.then((value) => new Promise((resolve) => timers.setTimeout(resolve, ms, value))) as Bluebird;
    }
    timeout(ms: number, message: string | Error = 'operation timed out'): Bluebird {
      return new Bluebird((resolve, reject) => {
        const timer = timers.setTimeout(
          () => reject(message instanceof Error ? message : new TimeoutError(message)),
          ms,
        );
        this.finally(() => timers.clearTimeout(timer)).then(resolve, reject);
      });
    }
    tap(run: Callable): unknown {
      return this.then((value) => of(run(value)).return(value));
    }
    spread(run: Callable): unknown {
      return this.then((list) => Promise.all(list as unknown[])).then((list) => run(...list));
    }
    return(value: unknown): unknown {
      return this.then(() => value);
    }
    disposer(dispose: Callable): Disposer {
      return { promise: this, dispose };
    }
  }
  return Bluebird;
}
