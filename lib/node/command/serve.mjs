// @ts-check
// Runs the built site in this process: Next, behind the front that instrumentation.ts offers.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import { createRequire } from 'node:module';
import path from 'node:path';
import { localUrl } from './health.mjs';
import { isInstalled, packedSite, root } from './installation.mjs';

/** @typedef {import('./settings.mjs').Settings} Settings */
/** @typedef {import('../offered-site.ts').OfferedSite} Site */

const longestStopMs = 3_000;
/** Longer than a proxy keeps an idle connection, or it would send a request on one that is being closed. */
const keepAliveTimeout = 125_000;

/** @type {(port: number) => Promise<http.RequestListener>} */
async function startNext(port) {
  const dir = isInstalled ? packedSite : root;
  const require = createRequire(path.join(dir, 'package.json'));
  const { config } = JSON.parse(readFileSync(path.join(dir, '.next', 'required-server-files.json'), 'utf8'));
  // The site reads the course from here.
  process.chdir(dir);
  // A package has no next.config.mjs. Next's own standalone server passes the settings of the build in the same way.
  Object.assign(process.env, { NODE_ENV: 'production', __NEXT_PRIVATE_STANDALONE_CONFIG: JSON.stringify(config) });
  // Next reads `.env.local` and its relatives once. It would also cut our values at a `$`.
  const ours = { ...process.env };
  createRequire(require.resolve('next'))('@next/env').loadEnvConfig(dir, false, console);
  Object.assign(process.env, ours);
  const app = require('next')({ dev: false, dir, port, quiet: true });
  await app.prepare();
  return app.getRequestHandler();
}

/**
 * Lets running requests end. On exit, lib/node/store/database.ts closes the database.
 *
 * @type {(server: http.Server) => void}
 */
function closeOnSignal(server) {
  function close() {
    server.close(async () => {
      await /** @type {{ fencepostSite?: Site }} */ (globalThis).fencepostSite?.close();
      process.exit(0);
    });
    setInterval(() => server.closeIdleConnections(), 20);
    setTimeout(() => process.exit(0), longestStopMs);
  }
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, close);
  // npx and npm start end without passing a signal on.
  const { ppid, env } = process;
  if (/^(['"]?fencepost['"]?|node prisma\/setup\.mjs start)$/.test(env.npm_lifecycle_script ?? '')) {
    setInterval(() => process.ppid === ppid || close(), 500).unref();
  }
}

/** @type {(server: http.Server, port: number, address?: string) => Promise<string>} */
async function listen(server, port, address) {
  await once(server.listen(port, address), 'listening');
  const url = localUrl(/** @type {import('node:net').AddressInfo} */ (server.address()).port, address);
  // After an action that redirects, Next fetches the new page from here. Otherwise it would go through the proxy.
  process.env.__NEXT_PRIVATE_ORIGIN = url;
  return url;
}

/** @type {(settings: Settings) => Promise<void>} */
export async function serve({ port, listenAddress }) {
  const server = http.createServer({ keepAliveTimeout });
  closeOnSignal(server);
  const next = await startNext(port);
  // The real port opens only when the first visitor will not have to wait.
  const backstage = http.createServer(next);
  const url = await listen(backstage, 0, '127.0.0.1');
  // Next answers once instrumentation.ts has run.
  await (await fetch(`${url}/icon.svg`)).arrayBuffer();
  const site = /** @type {{ fencepostSite?: Site }} */ (globalThis).fencepostSite;
  if (!site) throw new Error('The build is incomplete. Install or build Fencepost again.');
  const front = site.front(next);
  backstage.close().closeAllConnections();
  await listen(server.on('request', front), port, listenAddress);
}
