// What a Redis command answers, and the errors that several commands share. The texts are those of Redis 7.0.

/** A reply inside the server. A script can tell a status, such as OK, from a string. A client library cannot. */
export type RedisValue =
  null | string | number | { readonly ok: string } | { readonly error: string } | readonly RedisValue[];

/** A reply as a client library returns it. `unsupported` is a sentence that says what the model cannot do. */
export type RedisReply =
  null | string | number | { readonly error: string } | { readonly unsupported: string } | readonly RedisReply[];

/** Runs a Lua script. An exception from `call` ends the script and is thrown again, even from inside `pcall`. */
export type RunScript = (
  source: string,
  keys: readonly string[],
  args: readonly string[],
  call: (words: readonly string[]) => RedisValue,
) => RedisValue | { readonly unsupported: string };

/** Ends a command with an error reply. The command has changed nothing. */
export class Refusal extends Error {}

/** Ends the whole message, since the model does not know what a real server would do. */
export class Unsupported extends Error {}

/** A command needs the date, but the server has no `epoch`. */
export class NeedsClock extends Error {}

export const OK: RedisValue = { ok: 'OK' };
export const SYNTAX = 'ERR syntax error';
export const WRONG_TYPE = 'WRONGTYPE Operation against a key holding the wrong kind of value';

export function wrongArity(command: string): string {
  return `ERR wrong number of arguments for '${command}' command`;
}

export function orError(command: () => RedisValue): RedisValue {
  try {
    return command();
  } catch (thrown) {
    if (thrown instanceof Refusal) return { error: thrown.message };
    throw thrown;
  }
}

export function replyOf(value: RedisValue): RedisReply {
  if (value === null || typeof value !== 'object' || 'error' in value) return value;
  return 'ok' in value ? value.ok : value.map(replyOf);
}

export function fits64Bits(integer: bigint): boolean {
  return BigInt.asIntN(64, integer) === integer;
}

/** Redis takes no sign but a minus, no leading zero, and no fraction. */
export function integerOf(text: string, error = 'ERR value is not an integer or out of range'): bigint {
  if (!/^(0|-?[1-9]\d{0,18})$/.test(text) || !fits64Bits(BigInt(text))) throw new Refusal(error);
  return BigInt(text);
}

export function sumOf(a: bigint, b: bigint): bigint {
  if (!fits64Bits(a + b)) throw new Refusal('ERR increment or decrement would overflow');
  return a + b;
}
