// Runs the same calls through the sandbox's stub for a client and through the real package, both against a real
// Redis. The server must see the same commands, and the code must get the same results and errors.
import { createHash } from 'node:crypto';
import { createRequire } from 'node:module';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { commandNames } from '#lib/code/runtime/clients/names.ts';
import { openSnippet, playSnippet, shown } from '#lib/code/runtime/clients/snippet.fixture.ts';
import { needs } from '../../support/programs.ts';
import { askRaw } from '../redis/raw-real.ts';
import { connectRedis, type RedisServer, startRedis } from '../servers/redis.ts';
import { clientSnippets, prelude } from './snippets.ts';
import { startUpstashBridge } from './upstash-bridge.ts';

const require = createRequire(import.meta.url);

describe('the stub and the real client', needs('redis'), () => {
  let server: RedisServer;
  let connection: Redis;
  let monitor: Redis;
  let bridge: Awaited<ReturnType<typeof startUpstashBridge>>;
  beforeAll(async () => {
    server = await startRedis();
    connection = await connectRedis(server.port);
    monitor = await connection.monitor();
    bridge = await startUpstashBridge((calls, isTransaction) => askRaw(connection, calls, isTransaction));
  });
  afterAll(async () => {
    for (const one of [connection, monitor]) one?.disconnect();
    bridge?.stop();
    await server?.stop();
  });

  async function observed(run: () => Promise<unknown>) {
    const calls: string[][] = [];
    const allSeen = new Promise((resolve) => {
      monitor.on('monitor', (_, words: string[]) => (words[0] === 'echo' ? resolve(null) : calls.push(words)));
    });
    await Promise.all([connection.flushall(), connection.script('FLUSH'), connection.unwatch()]);
    const result = await run();
    await connection.echo('the end');
    await allSeen;
    monitor.removeAllListeners('monitor');
    // The words of an engine's own errors differ between V8 and QuickJS.
    const text = JSON.stringify(result).replace(/"TypeError: (?!\\"arguments)(\\.|[^"])*"/g, '"TypeError"');
    return { result: JSON.parse(text), commands: comparable(calls) };
  }

  describe.each(Object.entries(clientSnippets))('%s', (_, { setUp, snippets }) => {
    let sandbox: ReturnType<typeof openSnippet>;
    let inNode: (require: unknown, ctx: object) => Promise<string>;
    // Opening a sandbox takes longer than a snippet. So one has them all, and `ctx.ttl` chooses.
    beforeAll(() => {
      const body = `const port = ${server.port}, url = '${bridge.url}', closers = []; ${prelude} ${setUp}
        const snippet = [${snippets.map((one) => `(client) => (${one})`)}][ctx.ttl];
        try { return await snippet(await open()); } finally { for (const close of closers) close(); }`;
      sandbox = openSnippet(body);
      inNode = new Function('require', 'ctx', `return (${shown})((async () => { ${body} })())`) as typeof inNode;
    });
    afterAll(() => sandbox?.close());

    test.each(snippets.map((snippet, at) => [snippet, at] as const))('%s', async (_, ttl) => {
      const real = await observed(async () => JSON.parse(await inNode(require, { ttl })).result);
      const stub = await observed(async () => {
        const code = sandbox.codeWith(ttl);
        return (await playSnippet(code, ({ calls, isTransaction }) => askRaw(connection, calls, isTransaction))).result;
      });
      expect(stub).toEqual(real);
      expect(JSON.stringify(real)).not.toContain('ReferenceError');
    });
  });

  test('have the same names for commands', () => {
    const real = {
      ioredis: require('ioredis').prototype,
      nodeRedis: require('redis').createClient({ socket: { host: '127.0.0.1', port: server.port } }),
      upstash: new (require('@upstash/redis').Redis)({ url: bridge.url, token: 'test' }),
    };
    for (const [client, names] of Object.entries(commandNames)) {
      expect(names.split(/\s+/).filter((name) => !real[client as keyof typeof real][name])).toEqual([]);
    }
  });
});

/** Leaves out what the stubs answer by themselves, and whether a script goes as its text or as its hash. */
function comparable(calls: readonly string[][]): string[] {
  const lines = calls.map(([name = '', ...rest]) => {
    if (/^eval$/i.test(name))
      rest[0] = createHash('sha1')
        .update(rest[0] ?? '')
        .digest('hex');
    return [name, ...rest].join(' ').toUpperCase();
  });
  return lines
    .filter((line) => !/^(HELLO|CLIENT|INFO|QUIT|(UN)?SUBSCRIBE)\b/.test(line))
    .filter((line, at, all) => !line.startsWith('EVALSHA') || line !== all[at + 1]?.replace('EVAL', 'EVALSHA'))
    .map((line) => line.replace('EVALSHA', 'EVAL'));
}
