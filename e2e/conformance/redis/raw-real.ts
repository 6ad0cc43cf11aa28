// Sends commands as words to a real Redis, and gives the reply in the form of the engine's.
import type { Redis } from 'ioredis';
import type { RedisReply } from '#lib/lock/index.ts';

export async function askRaw(
  connection: Redis,
  calls: readonly (readonly string[])[],
  isTransaction: boolean,
): Promise<RedisReply> {
  const all = isTransaction ? [['MULTI'], ...calls, ['EXEC']] : calls;
  return (await Promise.all(all.map((words) => callRaw(connection, words)))).at(-1)!;
}

/** With a name in capitals, ioredis leaves the reply as it is: HGETALL stays an array. */
export async function callRaw(connection: Redis, [name, ...args]: readonly string[]): Promise<RedisReply> {
  const plain = (value: unknown): RedisReply =>
    value instanceof Error ? { error: value.message } : Array.isArray(value) ? value.map(plain) : (value as RedisReply);
  return plain(await connection.call(name!.toUpperCase(), ...args).catch((error) => error));
}
