// What the first requests would otherwise load while all others wait.
import 'server-only';
import { once } from 'node:events';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { warmUpGrader } from '#lib/node/course/practice/grader.ts';
import { courseJson } from '../sync/deck-route.ts';

/** Next loads its renderer with the first page, so it gets one, on a port that closes again. */
async function renderHome(site: http.RequestListener): Promise<void> {
  const server = http.createServer(site).listen(0, '127.0.0.1');
  try {
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const [page] = await once(http.get({ host: '127.0.0.1', port, agent: false }), 'response');
    await once(page.resume(), 'end');
  } finally {
    server.close();
  }
}

/** Call it before the server listens. If a step fails, the first request that needs it reports why. */
export async function warmUp(site: http.RequestListener): Promise<void> {
  for (const step of [async () => courseJson(), warmUpGrader, () => renderHome(site)]) await step().catch(() => {});
}
