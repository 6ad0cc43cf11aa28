// A stub for @upstash/redis and @vercel/kv inside QuickJS. They write values as JSON and parse every reply.
// e2e/conformance/clients compares it with the real package.
import type { ClientOptions } from './conventions.ts';
import type { ClientPackage, ClientParts } from './parts.ts';
import type { ClientLink, CommandWords } from './wire.ts';

type Command = { readonly method: string; readonly call: CommandWords };

export function sandboxUpstash({ wire, conventions }: ClientParts, names: readonly string[]): ClientPackage {
  const { define, orThrow, pairsOf } = conventions;
  class UpstashError extends Error {}
  UpstashError.prototype.name = 'UpstashError';

  /** `in` throws for options in the form of ioredis, as it does in the real client. */
  function optionsOf(given: unknown, ...groups: string[][]): unknown[] {
    const options = (given || {}) as ClientOptions;
    const hasValue = (name: string): boolean => /^[ep]x/.test(name);
    return groups.flatMap((group) => {
      const name = group.find(
        (one) => one in options && (hasValue(one) ? typeof options[one] === 'number' : options[one]),
      );
      return name === undefined ? [] : [name.toUpperCase(), ...(hasValue(name) ? [options[name]] : [])];
    });
  }
  function wordsOf(method: string, args: unknown[]): unknown[] {
    const [first, second, third] = args;
    const units = ['ex', 'px', 'exat', 'pxat'];
    if (method === 'set') return [first, second, ...optionsOf(third, ['nx', 'xx'], ['get'], [...units, 'keepTtl'])];
    if (method === 'getex') return [first, ...optionsOf(second, [...units, 'persist'])];
    if (/^eval/.test(method)) return [first, (second as []).length, ...(second as []), ...((third ?? []) as [])];
    if (/^hm?set$/.test(method)) return [first, ...pairsOf({ ...(second as object) })];
    if (/^mset/.test(method)) return pairsOf({ ...(first as object) });
    if (method === 'mget' && Array.isArray(first)) return first;
    return /expire/.test(method) ? args.filter((arg) => arg !== undefined) : args;
  }
  function commandOf(method: string, args: unknown[]): Command {
    const name = method.replace(/^script/, '$& ').replace(/Ro$/, '_ro');
    const words = wordsOf(method, args).map((word) =>
      typeof word === 'string' ? word : (JSON.stringify(word) ?? 'null'),
    );
    return { method, call: [...name.toUpperCase().split(' '), ...words] };
  }

  function parsed(reply: unknown): unknown {
    if (Array.isArray(reply)) return reply.map(parsed);
    try {
      const value = JSON.parse(reply as string);
      return typeof value === 'number' && String(value) !== reply ? reply : value;
    } catch {
      return reply;
    }
  }
  function decode({ $options }: Redis, { method, call }: Command, reply: unknown): unknown {
    if ($options.automaticDeserialization === false) return reply;
    if (method !== 'hgetall' && method !== 'hmget') return parsed(reply);
    const values = reply as unknown[];
    if (values.every((value) => value === null)) return null;
    const pairs = method === 'hmget' ? values.flatMap((value, at) => [call[at + 2], value]) : values;
    const staysText = (word: unknown): boolean =>
      method === 'hgetall' && !Number.isNaN(Number(word)) && !Number.isSafeInteger(Number(word));
    return conventions.objectOf(pairs.map((word, at) => (at % 2 && !staysText(word) ? parsed(word) : word)));
  }
  /** A timeout keeps its own words. */
  function checked(reply: unknown, start: string): unknown {
    if (wire.isRefusal(reply)) (reply as Error).message = `${start} failed: ${(reply as Error).message}`;
    return orThrow(reply);
  }

  class Pipeline {
    declare $redis: Redis;
    declare $commands: Command[];
    declare $isTransaction: boolean;
    constructor(redis: Redis, isTransaction: boolean) {
      Object.assign(this, { $redis: redis, $commands: [], $isTransaction: isTransaction });
    }
    length(): number {
      return this.$commands.length;
    }
    async exec(options?: ClientOptions): Promise<unknown> {
      const { $redis: redis, $commands: commands } = this;
      if (commands.length === 0) throw new Error('Pipeline is empty');
      const calls = commands.map(({ call }) => call);
      const sent = this.$isTransaction
        ? wire.transact(redis.$link, calls)
        : Promise.all(calls.map((call) => wire.send(redis.$link, call)));
      const replies = orThrow(await sent) as unknown[];
      // All commands share one HTTP request.
      orThrow(replies.find((reply) => reply instanceof Error && !wire.isRefusal(reply)));
      return commands.map((command, at) => {
        const reply = replies[at];
        if (options?.keepErrors)
          return reply instanceof Error
            ? { error: reply.message, result: undefined }
            : { error: undefined, result: decode(redis, command, reply) };
        return decode(redis, command, checked(reply, `Command ${at + 1} [ ${command.call[0]?.toLowerCase()} ]`));
      });
    }
  }

  async function run(redis: Redis, method: string, args: unknown[]): Promise<unknown> {
    const command = commandOf(method, args);
    return decode(redis, command, checked(await wire.send(redis.$link, command.call), 'Command'));
  }
  class Redis {
    declare $options: ClientOptions;
    declare $link: ClientLink;
    constructor(options?: ClientOptions) {
      this.$options = options ?? {};
      const address = options?.url ? conventions.addressOf([options]) : null;
      this.$link = { address, errorOf: (message) => new UpstashError(message) };
    }
    static fromEnv(options?: ClientOptions): Redis {
      return new Redis(options);
    }
    pipeline(): Pipeline {
      return new Pipeline(this, false);
    }
    multi(): Pipeline {
      return new Pipeline(this, true);
    }
    exec([name, ...args]: unknown[]): Promise<unknown> {
      const call = [String(name).toUpperCase(), ...args.map(String)];
      return wire.send(this.$link, call).then((reply) => decode(this, { method: 'exec', call }, orThrow(reply)));
    }
    createScript(script: string): object {
      const sha1 = wire.sha1(script);
      const evaluate = (keys: unknown, args: unknown): Promise<unknown> => run(this, 'eval', [script, keys, args]);
      const evalsha = (keys: unknown, args: unknown): Promise<unknown> => run(this, 'evalsha', [sha1, keys, args]);
      return { script, sha1, eval: evaluate, exec: evaluate, evalsha };
    }
  }
  define(Redis.prototype, names, run);
  define(Pipeline.prototype, names, (pipeline, name, args) => {
    pipeline.$commands.push(commandOf(name, args));
    return pipeline;
  });

  const createClient = (options?: ClientOptions): Redis => new Redis(options);
  return { exports: () => ({ Redis, errors: { UpstashError }, createClient }), connected: createClient };
}
