// Serves a real Redis on loopback through the REST API of Upstash. Source: upstash.com/docs/redis/features/restapi.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import type { RedisReply } from '#lib/lock/index.ts';

type Ask = (calls: readonly (readonly string[])[], isTransaction: boolean) => Promise<RedisReply>;

export async function startUpstashBridge(ask: Ask): Promise<{ readonly url: string; stop(): void }> {
  const isError = (reply: unknown): boolean => reply instanceof Object && 'error' in reply;
  const wrapped = (reply: RedisReply): unknown => (isError(reply) ? reply : { result: reply });
  async function answer(path: string | undefined, body: unknown[]): Promise<unknown> {
    if (path === '/') return wrapped(await ask([body.map(String)], false));
    const calls = body.map((call) => (call as unknown[]).map(String));
    const replies = await (path === '/multi-exec'
      ? ask(calls, true)
      : Promise.all(calls.map((one) => ask([one], false))));
    return Array.isArray(replies) ? replies.map(wrapped) : replies;
  }
  const server = createServer(async (request, response) => {
    const body = await answer(request.url, (await json(request)) as unknown[]);
    response.writeHead(isError(body) ? 400 : 200).end(JSON.stringify(body));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    stop: () => server.close().closeAllConnections(),
  };
}
