// How node-redis, from version 4 on, turns the arguments of a method into a command, and the reply into a result.
import type { ClientOptions } from './conventions.ts';
import type { ClientParts } from './parts.ts';

export type NodeRedisCommands = {
  nameOf(method: string): string[];
  /** The words are not checked: node-redis does that when it sends them. */
  wordsOf(method: string, args: readonly unknown[]): unknown[];
  resultOf(method: string, reply: unknown): unknown;
};

export function sandboxNodeRedisCommands({ conventions, version }: ClientParts): NodeRedisCommands {
  type Options = ClientOptions | undefined;
  const text = (value: unknown): string => (value as number).toString();
  const textIfNumber = (value: unknown): unknown => (typeof value === 'number' ? text(value) : value);
  const time = (value: unknown, unit: number): string =>
    text(value instanceof Date ? Math.floor(+value / unit) : value);
  const flags = (options: Options, ...names: string[]): string[] => names.filter((one) => options?.[one]).slice(0, 1);

  /** One letter for each argument. A method ignores any further ones. */
  const kinds: { readonly [letter: string]: (arg: unknown) => unknown[] } = {
    s: (string) => [string],
    n: (number) => [text(number)],
    l: (list) => [list].flat(),
    o: (optional) => (optional ? [optional] : []),
    S: (seconds) => [time(seconds, 1000)],
    M: (ms) => [time(ms, 1)],
  };
  const signatures = Object.entries({
    s: 'get getDel incr decr persist ttl pTTL type hGetAll hLen echo scriptLoad',
    ss: 'setNX getSet hGet hExists publish',
    sss: 'hSetNX',
    l: 'del unlink exists mGet watch scriptExists',
    sl: 'hDel hmGet',
    sn: 'incrBy decrBy',
    sns: 'setEx pSetEx',
    sno: 'expire pExpire',
    sSo: 'expireAt',
    sMo: 'pExpireAt',
    ssn: 'hIncrBy',
    o: 'ping',
  }).flatMap(([letters, methods]) => methods.split(' ').map((method) => [method, [...letters]] as const));

  function expiryOf(options: Options): unknown[] {
    const unit = ['EX', 'PX', 'EXAT', 'PXAT'].find((one) => options?.[one] !== undefined);
    return unit ? [unit, text(options?.[unit])] : flags(options, 'KEEPTTL', 'PERSIST');
  }
  function typedExpiry({ type, value }: ClientOptions): unknown[] {
    return type === 'KEEPTTL' || type === 'PERSIST' ? [type] : value === undefined ? [] : [type, text(value)];
  }
  function set([key, value, given]: readonly unknown[]): unknown[] {
    const options = given as Options;
    // Version 4 ignores these options.
    const isTyped = (options?.expiration || options?.condition) && version.isAtLeast(5);
    const { expiration, condition, matchValue } = isTyped ? options : ({} as ClientOptions);
    const expiry = expiration instanceof Object ? typedExpiry(expiration as ClientOptions) : [expiration];
    return [
      ...[key, textIfNumber(value), ...(expiration ? expiry : expiryOf(options))],
      ...(condition ? [condition, ...(matchValue === undefined ? [] : [matchValue])] : flags(options, 'NX', 'XX')),
      ...flags(options, 'GET'),
    ];
  }
  function getExpiry(options: ClientOptions): unknown[] {
    const expiry = 'type' in options && version.isAtLeast(5) ? typedExpiry(options) : expiryOf(options);
    return expiry.length > 0 ? expiry : ['PERSIST'];
  }
  function evaluate([script, options]: readonly unknown[]): unknown[] {
    const { keys, arguments: rest } = (options ?? {}) as { readonly keys?: unknown; readonly arguments?: unknown[] };
    // Version 4 takes each letter of a text for a key.
    const all = typeof keys === 'string' && !version.isAtLeast(5) ? [...keys] : keys ? [keys].flat() : [];
    return [script, text(all.length), ...all, ...(rest ?? [])];
  }
  const fields = (given: unknown): unknown[] =>
    Array.isArray(given) ? given.flat() : conventions.pairsOf(given as object);
  const withOptions = (args: readonly unknown[], read: (options: ClientOptions) => unknown[]): unknown[] => [
    args[0],
    ...(args[1] ? read(args[1] as ClientOptions) : []),
  ];
  const special = new Map<string, (args: readonly unknown[]) => unknown[]>([
    ...signatures.map(
      ([method, letters]) =>
        [method, (args: readonly unknown[]) => letters.flatMap((one, at) => kinds[one]?.(args[at]))] as const,
    ),
    ['set', set],
    ['eval', evaluate],
    ['evalSha', evaluate],
    ['mSet', ([all]) => fields(all)],
    ['mSetNX', ([all]) => fields(all)],
    ['hSet', ([key, all, value]) => [key, ...(all instanceof Object ? fields(all) : [all, value]).map(textIfNumber)]],
    ['getEx', (args) => withOptions(args, getExpiry)],
    ['delEx', (args) => withOptions(args, ({ condition, matchValue }) => [condition, matchValue])],
  ]);

  const nameOf = (method: string): string[] =>
    method
      .replace(/^(script|client|config|function|pubSub)|(?=Ro$)/, '$1 ')
      .toUpperCase()
      .replace(/ RO$/, '_RO')
      .split(' ');

  return {
    nameOf,
    wordsOf: (method, args) => [...nameOf(method), ...(special.get(method)?.(args) ?? args.flat().map(String))],
    resultOf(method, reply) {
      if (method === 'hGetAll') return conventions.objectOf(reply);
      if (method === 'time' && !version.isAtLeast(5)) {
        const [seconds = 0, microseconds = 0] = (reply as string[]).map(Number);
        return Object.assign(new Date(seconds * 1000 + microseconds / 1000), { microseconds });
      }
      const isYesOrNo = /^(setNX|hSetNX|mSetNX|p?expire(At)?|persist|hExists|scriptExists)$/i.test(method);
      if (!isYesOrNo || version.isAtLeast(5)) return reply;
      return Array.isArray(reply) ? reply.map(Boolean) : Boolean(reply);
    },
  };
}
