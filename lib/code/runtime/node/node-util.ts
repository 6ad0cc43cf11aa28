// A stub for Node's `util`.
import type { SandboxTimers } from './timers.ts';

type Callable = (this: unknown, ...args: unknown[]) => unknown;
export type SandboxUtil = {
  readonly promisify: (original: Callable) => Callable;
  readonly isDeepStrictEqual: (a: unknown, b: unknown) => boolean;
  readonly [member: string]: unknown;
};

export function sandboxUtil({ nextTick }: SandboxTimers): SandboxUtil {
  const custom = Symbol.for('nodejs.util.promisify.custom');
  const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

  function promisify(original: Callable): Callable {
    if (typeof original !== 'function') throw new TypeError('The "original" argument must be of type function.');
    return (
      Reflect.get(original, custom) ??
      function (this: unknown, ...args: unknown[]) {
        return new Promise((resolve, reject) => {
          original.call(this, ...args, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value)));
        });
      }
    );
  }
  const callbackify = (original: Callable): Callable =>
    function (...args) {
      const callback = (args.pop() as Callable).bind(this);
      (original.apply(this, args) as Promise<unknown>).then(
        (value) => nextTick(callback, null, value),
        (error) => nextTick(callback, error || new Error('Promise was rejected with falsy value')),
      );
    };

  /** Node's layout for short values. Locks use it only in messages. */
  function inspect(value: unknown, depth = 0): string {
    if (typeof value === 'string') return `'${value}'`;
    if (typeof value === 'bigint') return `${value}n`;
    if (!isObject(value) || value instanceof Error) return String(value);
    const isList = Array.isArray(value);
    if (depth > 2) return isList ? '[Array]' : '[Object]';
    const parts = Object.entries(value).map(([key, one]) => `${isList ? '' : `${key}: `}${inspect(one, depth + 1)}`);
    const inside = parts.length > 0 ? ` ${parts.join(', ')} ` : '';
    return isList ? `[${inside}]` : `{${inside}}`;
  }
  const plain = (value: unknown): string => (typeof value === 'string' ? value : inspect(value));
  function format(...args: unknown[]): string {
    const fill = (mark: string): string => {
      if (mark === '%%') return '%';
      if (args.length === 0) return mark;
      const value = args.shift();
      if (mark === '%s') return plain(value);
      if (mark === '%j') return JSON.stringify(value);
      if (mark === '%i') return String(Number.parseInt(String(value), 10));
      return inspect(/[df]/.test(mark) && typeof value !== 'bigint' ? Number(value) : value);
    };
    const isPattern = typeof args[0] === 'string' && args.length > 1;
    const start = isPattern ? [String(args.shift()).replace(/%[sdifjoO%]/g, fill)] : [];
    return [...start, ...args.map(plain)].join(' ');
  }
  function isDeepStrictEqual(a: unknown, b: unknown): boolean {
    if (!isObject(a) || !isObject(b) || a === b) return Object.is(a, b);
    if (Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
    if (a instanceof Date || a instanceof RegExp || a instanceof Error)
      return String(a.valueOf()) === String(b.valueOf());
    if (a instanceof Map || a instanceof Set) return isDeepStrictEqual([...a], [...(b as unknown as Set<unknown>)]);
    const keys = Object.keys(a);
    return keys.length === Object.keys(b).length && keys.every((key) => key in b && isDeepStrictEqual(a[key], b[key]));
  }

  return {
    promisify: Object.assign(promisify, { custom }),
    callbackify,
    format,
    isDeepStrictEqual,
    inspect: Object.assign((value: unknown) => inspect(value), { custom: Symbol.for('nodejs.util.inspect.custom') }),
    inherits(child: Callable, parent: Callable): void {
      Object.setPrototypeOf(Object.assign(child, { super_: parent }).prototype, parent.prototype);
    },
    deprecate: (original: unknown) => original,
    debuglog: () => () => {},
    isArray: Array.isArray,
    _extend: Object.assign,
    types: {
      isPromise: (value: unknown) => value instanceof Promise,
      isDate: (value: unknown) => value instanceof Date,
      isNativeError: (value: unknown) => value instanceof Error,
    },
  };
}
