// The commands that a lock client sends to a Redis server, and the answers as a client library returns them. `extend`
// and `delex` are `SET … IFEQ` and `DELEX … IFEQ` of Redis 8.4; before that, they were short scripts. For a fencing
// token, SET NX and the INCR of a counter run in one script. As two commands, clients could get their tokens in the
// wrong order.
import type { Ask } from '../client/conversation.ts';
import { FOREVER } from '../model/time.ts';
import type { Ms, NodeId, Phrase } from '../types/index.ts';

type RedisCommand =
  /**
   * SET key value NX PX ttl, without PX for a ttl of FOREVER. With a counter, the answer is the result of INCR, or 0 if
   * SET was refused.
   */
  | {
      readonly command: 'set';
      readonly key: string;
      readonly value: string;
      readonly ttl: Ms;
      readonly counter: string | null;
    }
  /** SET key value IFEQ value PX ttl. */
  | { readonly command: 'extend'; readonly key: string; readonly value: string; readonly ttl: Ms }
  /** DELEX key IFEQ value. */
  | { readonly command: 'delex'; readonly key: string; readonly value: string }
  | { readonly command: 'del' | 'get' | 'pttl' | 'incr'; readonly key: string }
  | { readonly command: 'mget'; readonly keys: readonly string[] };

/**
 * The answer carries the same `tag`. (A real connection relies on the order instead.) Null: the client wants no answer.
 */
export type RedisRequest = RedisCommand & { readonly tag: string | null };

export type Reply = null | string | number | readonly (string | null)[] | { readonly error: string };
export type RedisAnswer = { readonly reply: Reply };

/** The key of a lock's token counter. In a Redis Cluster, both keys need the same {hash tag}, to be in one slot. */
export function counterOf(key: string): string {
  return `${key}:fence`;
}

type HowReleased = 'compare-and-delete' | 'delete';

/** The requests of a lock client. */
export const requests = {
  set: (to: NodeId, key: string, value: string, ttl: Ms, counter: string | null): Ask => {
    return ask(to, ({ scale }) => `SET ${key} ${value} NX${ttl >= FOREVER ? '' : ` PX ${ttl * scale}`}`, {
      command: 'set',
      key,
      value,
      ttl,
      counter,
    });
  },
  extend: (to: NodeId, key: string, value: string, ttl: Ms): Ask => {
    return ask(to, ({ scale }) => `SET ${key} ${value} IFEQ ${value} PX ${ttl * scale}`, {
      command: 'extend',
      key,
      value,
      ttl,
    });
  },
  release: (to: NodeId, key: string, value: string, how: HowReleased): Ask => {
    return how === 'delete'
      ? ask(to, `DEL ${key}`, { command: 'del', key })
      : ask(to, `DELEX ${key} IFEQ ${value}`, { command: 'delex', key, value });
  },
  /** Reads the holder and the token in one command, so that they belong together. */
  whose: (to: NodeId, key: string): Ask => {
    return ask(to, `MGET ${key} ${counterOf(key)}`, { command: 'mget', keys: [key, counterOf(key)] });
  },
};

function ask(to: NodeId, name: Phrase, body: RedisCommand): Ask {
  return { to, name, body };
}
