// Runs a lock that is given as code with a real client, one step at a time. A step is a command, a transaction, or the
// end of the work. The test decides whose step comes next, so no run depends on timing.
import { AsyncLocalStorage } from 'node:async_hooks';
import { Console } from 'node:console';
import { createRequire } from 'node:module';
import { Writable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { transformSync } from 'esbuild';

type Work = (token?: number) => Promise<void>;
export type WithLock = (ctx: object, work: Work) => Promise<unknown>;
/** `wrapper` is an expression for `withLock`. It can use the file's variables. */
export type LockCode = { readonly source: string; readonly wrapper?: string };

const require = createRequire(import.meta.url);
const silent = new Console(new Writable({ write: (_, __, done) => done() }));

/**
 * Each process that it starts has its own variables and one connection. A client that the file makes is that
 * connection, so the file never connects by itself. Renewal timers never fire: a run ends long before the first is due.
 */
export function loadLock({ source, wrapper = 'module.exports.withLock' }: LockCode): (connection: object) => WithLock {
  const { code } = transformSync(source, { format: 'cjs', loader: 'ts' });
  const load = new Function('module', 'require', 'setInterval', 'console', `${code}\nreturn ${wrapper};`);
  return (connection) => {
    const redis = gated(connection);
    function connected(): object {
      return redis;
    }
    const packages: Record<string, object> = { redis: { createClient: connected }, ioredis: connected };
    const importOf = (name: string): unknown => packages[name] ?? require(`node:${name.replace(/^node:/, '')}`);
    const withLock: WithLock = load({ exports: {} }, importOf, () => undefined, silent);
    // A generated wrapper makes its service once for the process.
    const made = new Map<string, unknown>();
    const once = (make: () => unknown): unknown => {
      if (!made.has(String(make))) made.set(String(make), make());
      return made.get(String(make));
    };
    return (ctx, work) => withLock({ ...ctx, redis, once }, work);
  };
}

export type GatedStep = {
  /** The client's method, or `work`. */
  readonly name: string;
  /** Has Redis carry out the command, once. The code does not get the reply yet. */
  send(): Promise<unknown>;
  /** Sends it and passes the reply on. Resolves when the code can go no further. */
  finish(): Promise<void>;
};

export type GatedClient = {
  state: 'asking' | 'working' | 'releasing' | 'refused' | 'done';
  token?: number;
  /** What the call has thrown. */
  error?: unknown;
  /** The steps at which it waits, oldest first. */
  readonly waiting: GatedStep[];
};

export type Caller = { readonly key: string; readonly id: string; readonly ttl: number; readonly now: () => number };

/** Requests in one process share a connection, so only this tells whose command it is. */
const calling = new AsyncLocalStorage<GatedClient>();

/** Calls the lock once. Resolves when the client waits before its first step. */
export async function startClient(withLock: WithLock, caller: Caller): Promise<GatedClient> {
  const client: GatedClient = { state: 'asking', waiting: [] };
  const work: Work = async (token) => {
    Object.assign(client, { state: 'working', token });
    await gate('work', async () => {});
    if (client.state === 'working') client.state = 'releasing';
  };
  const end = (result: unknown): void => {
    client.state = result === false || client.state === 'asking' ? 'refused' : 'done';
  };
  calling.run(client, withLock, caller, work).then(end, (error: unknown) => {
    client.error = error;
    end(null);
  });
  await setImmediate();
  return client;
}

function gate(name: string, run: () => Promise<unknown>): Promise<unknown> {
  const { waiting } = calling.getStore()!;
  let reply: Promise<unknown> | undefined;
  return new Promise((resolve, reject) => {
    const step: GatedStep = {
      name,
      send() {
        reply ??= run();
        return reply;
      },
      async finish() {
        waiting.splice(waiting.indexOf(step), 1);
        await step.send().then(resolve, reject);
        // All input comes through a gate, so the code has only callbacks of promises left to run.
        await setImmediate();
      },
    };
    waiting.push(step);
  });
}

function gated(connection: object): object {
  const call = (name: string | symbol, args: unknown[]) =>
    Reflect.apply(Reflect.get(connection, name), connection, args);
  const multi = (): unknown => {
    const transaction = call('multi', []) as { exec(): Promise<unknown> };
    const exec = transaction.exec.bind(transaction);
    return Object.assign(transaction, { exec: () => gate('multi', exec) });
  };
  return new Proxy(connection, {
    get(_, name) {
      const member = Reflect.get(connection, name);
      if (typeof member !== 'function') return member;
      if (name === 'multi') return multi;
      if (name === 'connect') return async () => {};
      return (...args: unknown[]) => gate(String(name), async () => call(name, args));
    },
  });
}
