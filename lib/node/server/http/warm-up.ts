// Loads what the first requests would otherwise wait for. The site answers meanwhile, and its visitors go first.
import 'server-only';
import { once } from 'node:events';
import http from 'node:http';
import { flushCompileCache } from 'node:module';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { setReader } from '../practice/grader-jobs.ts';

/** Next loads its renderer with the first page, the engine with the first demo, and a route even to refuse a GET. */
const firstPages = ['/', '/api/me', '/review', '/api/reviews', '/api/deck', '/demos/seat-14a', '/api/auth/providers'];

/** A page is followed by its scripts and its data. */
const quietMs = 50;
/** A busy site is never quiet. */
const maxWaitMs = 2_000;

/** Returns a function that waits for a pause between the server's requests. */
function watchRequests(server: http.Server, signal: AbortSignal): () => Promise<void> {
  let running = 0;
  let endedAt = -Infinity;
  function count(_: unknown, response: http.ServerResponse): void {
    running += 1;
    response.once('close', () => {
      running -= 1;
      endedAt = performance.now();
    });
  }
  server.on('request', count);
  signal.addEventListener('abort', () => server.off('request', count));
  return async () => {
    const giveUpAt = performance.now() + maxWaitMs;
    while ((running > 0 || performance.now() < endedAt + quietMs) && performance.now() < giveUpAt) await sleep(quietMs);
  };
}

/** On a port that closes again. */
async function renderFirstPages(site: http.RequestListener, afterEach: () => Promise<void>): Promise<void> {
  const server = http.createServer(site).listen(0, '127.0.0.1');
  try {
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    for (const path of firstPages) {
      const [page] = await once(http.get({ host: '127.0.0.1', port, path, agent: false }), 'response');
      await once(page.resume(), 'end');
      await afterEach();
    }
  } finally {
    server.close();
  }
}

/** Its thread loads on another core, while this one loads Next. If it fails, the first answer starts it again. */
export async function startGrader(): Promise<void> {
  const grader = (await import('../practice/grader-thread.ts')).graderThread();
  setReader(grader.run);
  grader.start().catch(() => {});
}

/** Call it once the server listens. If a step fails, the first request that needs it reports why. */
export async function warmUp(server: http.Server, site: http.RequestListener): Promise<void> {
  const done = new AbortController();
  await renderFirstPages(site, watchRequests(server, done.signal)).catch(() => {});
  done.abort();
  flushCompileCache();
}
