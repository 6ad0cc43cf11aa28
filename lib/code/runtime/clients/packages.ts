// The packages of the Redis clients inside QuickJS, by name. Each stub is built once, when code first needs it.
import type { ClientKind, SandboxClients, SandboxNode } from '../host.ts';
import type { ClientPackage } from './parts.ts';

export function sandboxClients(
  node: SandboxNode,
  makers: { readonly [kind in ClientKind]: () => ClientPackage },
): SandboxClients {
  const made = new Map<ClientKind, ClientPackage>();
  function packageOf(kind: ClientKind): ClientPackage {
    // All runs use the same classes, so none may change them.
    if (!made.has(kind)) node.shared(made.set(kind, makers[kind]()).get(kind)?.exports());
    return made.get(kind) as ClientPackage;
  }
  const exportsOf = (kind: ClientKind) => (): object => packageOf(kind).exports();
  const upstash = exportsOf('upstash');
  function vercelKv(): object {
    const kv = packageOf('upstash').connected();
    return { ...upstash(), __esModule: true, kv, default: kv };
  }
  return {
    modules: {
      ioredis: exportsOf('ioredis'),
      iovalkey: exportsOf('ioredis'),
      redis: exportsOf('node-redis'),
      '@redis/client': exportsOf('node-redis'),
      '@upstash/redis': upstash,
      '@upstash/redis/cloudflare': upstash,
      '@upstash/redis/node': upstash,
      '@vercel/kv': vercelKv,
    },
    connected: (kind) => packageOf(kind).connected(),
  };
}
