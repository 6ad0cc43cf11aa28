// Puts together the text of the stubs for the Redis clients.
import { sandboxConventions } from './conventions.ts';
import { sandboxIoredis } from './ioredis.ts';
import { commandNames } from './names.ts';
import { sandboxNodeRedis } from './node-redis.ts';
import { sandboxNodeRedis3 } from './node-redis-3.ts';
import { sandboxNodeRedisCommands } from './node-redis-commands.ts';
import { sandboxClients } from './packages.ts';
import { sandboxUpstash } from './upstash.ts';
import { sandboxWire } from './wire.ts';

/** A function from `Host`, `SandboxNode` and the result of `expectsBooleans` to `SandboxClients`. */
export const clientsText = `(host, node, hasBooleans) => {
  const parts = { host, wire: (${sandboxWire})(host, node), conventions: (${sandboxConventions})(host, node) };
  const names = (client) => (${JSON.stringify(commandNames)})[client].split(/\\s+/);
  return (${sandboxClients})(node, {
    ioredis: () => (${sandboxIoredis})(parts, names('ioredis')),
    'node-redis': () => {
      const commands = (${sandboxNodeRedisCommands})(parts, hasBooleans);
      return (${sandboxNodeRedis})(parts, names('nodeRedis'), commands);
    },
    'node-redis-3': () => (${sandboxNodeRedis3})(parts, names('ioredis')),
    upstash: () => (${sandboxUpstash})(parts, names('upstash')),
  });
}`;
