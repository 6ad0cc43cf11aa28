// Runs the site in this process: Next as a custom server, behind the front.
import { once } from 'node:events';
import http from 'node:http';
import { createRequire } from 'node:module';
import path from 'node:path';
import { serveBuiltCourse } from '#lib/node/course/mdx/built.ts';
import { siteFolder } from '#lib/node/install/installation.mjs';
import { shareLargeLibraries } from '#lib/node/large-libraries.ts';
import { front } from '#lib/node/server/http/front.ts';
import { startGrader, warmUp } from '#lib/node/server/http/warm-up.ts';
import { setModelSources } from '#lib/node/settings/model-settings.ts';
import type { SiteSettings } from '#lib/node/settings/read.ts';
import { closeDatabase, database, setDatabase } from '#lib/node/store/database.ts';
import { localHost } from './health.ts';
import { storageOf } from './storage.ts';

const maxStopMs = 3_000;
/** Longer than a proxy keeps an idle connection, or it would send a request on one that is being closed. */
const keepAliveTimeout = 125_000;

async function startNext({ PORT, LISTEN_ADDRESS }: SiteSettings, dev: boolean): Promise<http.RequestListener> {
  const next: typeof import('next').default = createRequire(path.join(siteFolder, 'package.json'))('next');
  // After an action that redirects, Next fetches the new page from this host and port.
  const app = next({ dev, dir: siteFolder, hostname: localHost(LISTEN_ADDRESS), port: PORT, quiet: !dev });
  const ours = { ...process.env };
  const { log } = console;
  // Next reports how long it took to read its settings. Its errors go elsewhere.
  console.log = () => {};
  await app.prepare().finally(() => Object.assign(console, { log }));
  // Next reads `.env` too, and cuts a value at a `$`.
  Object.assign(process.env, ours);
  return app.getRequestHandler();
}

/** Lets running requests end, and closes the database. */
function closeOnSignal(server: http.Server): void {
  const exit = (): void => void closeDatabase().finally(() => process.exit(0));
  function close(): void {
    server.close(exit);
    setInterval(() => server.closeIdleConnections(), 20);
    setTimeout(exit, maxStopMs);
    setTimeout(() => process.exit(0), maxStopMs + 1_000);
  }
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, close);
}

export async function serve(settings: SiteSettings, dev: boolean): Promise<void> {
  setDatabase(storageOf(settings).open);
  setModelSources(settings.readFrom);
  shareLargeLibraries();
  if (!dev) {
    serveBuiltCourse();
    await startGrader();
  }
  const server = http.createServer({ keepAliveTimeout });
  closeOnSignal(server);
  // Now, so that no request waits for it. If it fails, the next request tries again and reports why.
  await database().catch(() => {});
  const site = front(await startNext(settings, dev), dev);
  server.on('request', site);
  await once(server.listen(settings.PORT, settings.LISTEN_ADDRESS), 'listening');
  // Maintenance needs much of the course, so the first pages do not wait for it to load.
  void Promise.resolve(dev || warmUp(server, site))
    .then(() => import('#lib/node/server/http/maintenance.ts'))
    .then(({ startMaintenance }) => startMaintenance());
}
