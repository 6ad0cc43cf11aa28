// Small things that the stand-ins for several clients need inside QuickJS.
import type { GuestEmitter, GuestNode, Host } from '../host.ts';
import type { CommandWords } from './wire.ts';

export type ClientOptions = { readonly [name: string]: unknown };
export type ClientCallback = (...args: unknown[]) => unknown;

/** The base class of a client with a socket. Connecting takes no time. */
export type SocketClient = GuestEmitter & {
  state: 'new' | 'open' | 'closed';
  /** Their names cannot meet those of a subclass in the learner's code. */
  $open(): void;
  $close(): void;
};

export type ClientHelpers = {
  readonly SocketClient: new () => SocketClient;
  /** Gives the class a method for each name. */
  define<T>(prototype: T, names: readonly string[], run: (self: T, name: string, args: unknown[]) => unknown): void;
  orThrow(result: unknown): unknown;
  objectOf(pairs: unknown): { [field: string]: unknown };
  /** The keys and values of an object or a Map, in turn. */
  pairsOf(fields: object): unknown[];
  /** Removes the last argument if it is a function. */
  takeCallback(args: unknown[]): ClientCallback | undefined;
  withCallback<T>(promise: Promise<T>, callback: ClientCallback | undefined): Promise<T>;
  prefixed(prefix: unknown, call: CommandWords): CommandWords;
  /** From a URL, a port, a host and options, in any order. */
  addressOf(args: readonly unknown[]): string;
};

export function guestClientHelpers(host: Host, node: GuestNode): ClientHelpers {
  const later = (act: () => unknown): void => void Promise.resolve().then(act).catch(host.failOnBug);

  class Client extends node.EventEmitter {
    declare state: SocketClient['state'];
    declare $announces: boolean;
    constructor() {
      super();
      this.state = 'new';
      // A real client takes a while to connect, so a listener that comes a little later still hears of it.
      this.on('newListener', (event: string) => /^(connect|ready)$/.test(event) && this.$announce());
    }
    $announce(): void {
      if (this.state !== 'open' || this.$announces) return;
      this.$announces = true;
      later(() => ['connect', 'ready'].map((event) => this.emit(event)));
    }
    $open(): void {
      Object.assign(this, { state: 'open', $announces: false });
      if (this.listenerCount('connect') + this.listenerCount('ready') > 0) this.$announce();
    }
    $close(): void {
      this.state = 'closed';
      later(() => this.emit('end'));
    }
  }

  function isKey([name = '', , count]: CommandWords, at: number): boolean {
    if (/^EVAL/.test(name)) return at > 2 && at <= 2 + Number(count);
    if (/^MSET/.test(name)) return at % 2 === 1;
    if (/^(DEL|UNLINK|EXISTS|MGET|WATCH|TOUCH|RENAME|RENAMENX)$/.test(name)) return at > 0;
    return at === 1 && !/^(PING|ECHO|SCRIPT|KEYS|SCAN|SELECT|AUTH|CLIENT|INFO)$|PUBLISH|SUBSCRIBE/.test(name);
  }

  function addressOf(args: readonly unknown[]): string {
    const { url, socket, ...rest } = Object.assign({}, ...args.filter((arg) => typeof arg === 'object'));
    const given = { ...rest, ...socket };
    const text = String(url ?? args.find((arg) => typeof arg === 'string') ?? '');
    const [, name, port, db] = /^(?:\w+:\/\/)?(?:.*@)?([^:/]*):?(\d*)\/?(\d*)/.exec(text) ?? [];
    const server = String(name || given.host || 'localhost').replace('127.0.0.1', 'localhost');
    const number = port || args.find((arg) => typeof arg === 'number') || given.port || 6379;
    return `${server}:${number}/${db || given.db || given.database || 0}`;
  }

  return {
    SocketClient: Client,
    define(prototype, names, run) {
      for (const name of names) {
        function method(this: typeof prototype, ...args: unknown[]): unknown {
          return run(this, name, args);
        }
        (prototype as { [name: string]: unknown })[name] = method;
      }
    },
    orThrow(result) {
      if (result instanceof Error) throw result;
      return result;
    },
    objectOf: (pairs) =>
      Object.fromEntries((pairs as string[]).flatMap((field, at, all) => (at % 2 ? [] : [[field, all[at + 1]]]))),
    pairsOf: (fields) => (fields instanceof Map ? [...fields] : Object.entries(fields)).flat(),
    takeCallback: (args) => (typeof args.at(-1) === 'function' ? (args.pop() as ClientCallback) : undefined),
    withCallback(promise, callback) {
      if (callback) promise.then((result) => callback(null, result), callback).catch(host.failOnBug);
      return promise;
    },
    prefixed: (prefix, call) => (prefix ? call.map((word, at) => (isKey(call, at) ? `${prefix}${word}` : word)) : call),
    addressOf,
  };
}
