// Puts together the text of the stand-ins for the Redis clients.
import { guestConventions } from './conventions.ts';
import { guestIoredis } from './ioredis.ts';
import { commandNames } from './names.ts';
import { guestNodeRedis } from './node-redis.ts';
import { guestNodeRedis3 } from './node-redis-3.ts';
import { guestNodeRedisCommands } from './node-redis-commands.ts';
import { guestClients } from './packages.ts';
import { guestUpstash } from './upstash.ts';
import { guestWire } from './wire.ts';

/** A function from `Host`, `GuestNode` and the result of `expectsBooleans` to `GuestClients`. */
export const clientsText = `(host, node, hasBooleans) => {
  const parts = { host, wire: (${guestWire})(host, node), conventions: (${guestConventions})(host, node) };
  const names = (client) => (${JSON.stringify(commandNames)})[client].split(/\\s+/);
  return (${guestClients})(node, {
    ioredis: () => (${guestIoredis})(parts, names('ioredis')),
    'node-redis': () => {
      const commands = (${guestNodeRedisCommands})(parts, hasBooleans);
      return (${guestNodeRedis})(parts, names('nodeRedis'), commands);
    },
    'node-redis-3': () => (${guestNodeRedis3})(parts, names('ioredis')),
    upstash: () => (${guestUpstash})(parts, names('upstash')),
  });
}`;
