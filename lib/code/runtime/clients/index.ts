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

/** A function from `Host`, `SandboxNode` and `SandboxVersion` to `SandboxClients`. */
export const clientsText = `(host, node, version) => {
  const parts = { host, version, wire: (${sandboxWire})(host, node), conventions: (${sandboxConventions})(host, node) };
  const names = (client) => (${JSON.stringify(commandNames)})[client].split(/\\s+/);
  return (${sandboxClients})(node, {
    ioredis: () => (${sandboxIoredis})(parts, names('ioredis')),
    'node-redis': () => {
      if (!version.isAtLeast(4)) return (${sandboxNodeRedis3})(parts, names('ioredis'));
      const commands = (${sandboxNodeRedisCommands})(parts);
      return (${sandboxNodeRedis})(parts, names('nodeRedis'), commands);
    },
    upstash: () => (${sandboxUpstash})(parts, names('upstash')),
  });
}`;
