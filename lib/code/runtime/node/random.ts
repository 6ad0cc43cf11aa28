// A stub for random values: those of `crypto`, and the packages that make ids. They have their real shape, and are
// the same in each run.
import type { Host } from '../host.ts';
import type { SandboxBuffer, SandboxBuffers } from './buffer.ts';
import type { SandboxTimers } from './timers.ts';

export type SandboxRandom = {
  readonly web: object;
  readonly crypto: object;
  readonly uuid: { readonly [version in 'v1' | 'v4' | 'v7' | 'validate']: (text: string) => unknown };
  readonly nanoid: object;
  readonly ulid: object;
  readonly cuid: object;
  readonly cuid2: object;
};

type Callback = (error: null, value: unknown) => void;

export function sandboxRandom(host: Host, timers: SandboxTimers, buffers: () => SandboxBuffers): SandboxRandom {
  const below = (limit: number): number => Math.floor(host.random() * limit);
  const word = (): string => (below(2 ** 32) + 2 ** 32).toString(16).slice(1);
  /** A long value starts with a for client A, and so on. So a reader of a run sees whose it is. */
  const initial = (): number => 10 + ((host.who().charCodeAt(0) - 65) % 6);
  function textOf(alphabet: string, length: number): string {
    let text = '';
    while (text.length < length) text += alphabet[below(alphabet.length)];
    return text;
  }
  function uuid(version: number): string {
    const one = word();
    const two = word();
    const start = `${initial().toString(16)}${word().slice(1)}-${one.slice(4)}-${version}${one.slice(0, 3)}`;
    return `${start}-${textOf('89ab', 1)}${two.slice(0, 3)}-${two.slice(4)}${word()}`;
  }
  function fill<T extends ArrayBufferView>(view: T): T {
    if (view.byteLength > 16_000) host.fail('The code asks for more than 16 kB of random bytes.');
    const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
    for (let at = 0; at < bytes.length; at += 1) bytes[at] = below(256);
    if (bytes.length >= 8 && view instanceof Uint8Array) bytes[0] = initial() * 16 + below(16);
    return view;
  }
  function answer<T>(value: T, callback: unknown): T | undefined {
    if (typeof callback !== 'function') return value;
    timers.nextTick(() => (callback as Callback)(null, value));
  }
  const randomBytes = (size: number, callback?: Callback): SandboxBuffer | undefined =>
    answer(fill(buffers().Buffer.alloc(size)), callback);
  function randomInt(...args: unknown[]): number | undefined {
    const [max = Number.NaN, min = 0] = args.filter((one) => typeof one === 'number').reverse();
    if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max))
      throw new TypeError('The limits must be safe integers.');
    if (max <= min) throw new RangeError('The value of "max" is out of range.');
    return answer(min + below(max - min), args.at(-1));
  }

  const base36 = '0123456789abcdefghijklmnopqrstuvwxyz';
  const urlAlphabet = 'useandom-26T198340PX75pxJACKVERYMINDBUSHWOLF_GQZbfghjklqvwyzrict';
  const customAlphabet =
    (alphabet: string, usual = 21) =>
    (size = usual): string =>
      textOf(alphabet, size);
  // Real ones start with the time. Reading the clock would make the search far larger, and tell no two clients apart.
  const ulid = (): string => `01${textOf('0123456789ABCDEFGHJKMNPQRSTVWXYZ', 24)}`;
  const web = { randomUUID: () => uuid(4), getRandomValues: fill };
  return {
    web,
    crypto: { ...web, randomBytes, pseudoRandomBytes: randomBytes, randomFillSync: fill, randomInt },
    uuid: Object.assign(() => uuid(4), {
      v1: () => uuid(1),
      v4: () => uuid(4),
      v7: () => uuid(7),
      validate: (text: string) => /^[\da-f]{8}-[\da-f]{4}-[1-8][\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/i.test(text),
    }),
    // Older versions of these packages export the function itself.
    nanoid: Object.assign(customAlphabet(urlAlphabet), {
      nanoid: customAlphabet(urlAlphabet),
      customAlphabet,
      urlAlphabet,
    }),
    ulid: { ulid, monotonicFactory: () => () => ulid() },
    cuid: Object.assign(() => `c${textOf(base36, 24)}`, { slug: () => textOf(base36, 8) }),
    cuid2: { createId: () => initial().toString(16) + textOf(base36, 23) },
  };
}
