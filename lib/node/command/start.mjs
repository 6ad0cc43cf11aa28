// @ts-check
// Everything between the settings and a site that answers.
import { spawn } from 'node:child_process';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { openDataFolder, sessionSecret } from './data-folder.mjs';
import { localUrl } from './health.mjs';
import { checkDriver, isInstalled, root } from './installation.mjs';
import { build, prepare } from './prepare.mjs';
import { codeOf, stop, warn } from './report.mjs';

/** @typedef {import('./settings.mjs').Settings} Settings */

/** @type {(settings: Settings, again: string) => Promise<void>} */
async function checkPort({ port, listenAddress }, again) {
  const error = await new Promise((resolve) => {
    const probe = net.createServer();
    probe.once('error', (problem) => resolve(codeOf(problem)));
    probe.listen(port, listenAddress, () => probe.close(() => resolve(null)));
  });
  const retry = `PORT=${port === 3001 ? 3002 : 3001} ${again}`;
  if (error === 'EADDRINUSE') stop(`Port ${port} is taken. Stop the program that uses it, or choose another: ${retry}`);
  if (error === 'EADDRNOTAVAIL') stop(`LISTEN_ADDRESS must be an address of this machine; it is "${listenAddress}".`);
  if (error) stop(`Port ${port} cannot be used (${error}). Choose another: ${retry}`);
}

/**
 * Brings the database up to date, and completes the environment for the server.
 *
 * @type {(settings: Settings, again: string) => Promise<void>}
 */
async function getReady(settings, again) {
  const { databaseFile, envFiles, siteUrl } = settings;
  await checkPort(settings, again);
  openDataFolder(databaseFile);
  if (!isInstalled) prepare();
  await checkDriver();
  for (const file of envFiles) console.log(`Settings: ${file}`);
  await (await import('./open-database.mjs')).openForServing(databaseFile);
  if (process.env.SMTP_URL && !process.env.NEXTAUTH_URL) warn(`Mails will link to ${siteUrl}. Set NEXTAUTH_URL.`);
  Object.assign(process.env, {
    DATABASE_URL: `file:${databaseFile}`,
    NEXTAUTH_SECRET: sessionSecret(databaseFile),
    NEXTAUTH_URL: siteUrl,
    NEXT_TELEMETRY_DISABLED: '1',
  });
}

/** @type {(settings: Settings) => Promise<void>} */
export async function start(settings) {
  await getReady(settings, isInstalled ? 'fencepost' : 'npm start');
  if (!isInstalled) build();
  await (await import('./serve.mjs')).serve(settings);
  console.log(`Fencepost is at ${settings.siteUrl}`);
}

/**
 * Next's development server, without the front of lib/node/server/http.
 *
 * @type {(settings: Settings) => Promise<void>}
 */
export async function develop(settings) {
  await getReady(settings, 'npm run dev');
  const host = settings.listenAddress ? ['--hostname', settings.listenAddress] : [];
  const args = ['node_modules/next/dist/bin/next', 'dev', '--port', String(settings.port), ...host];
  const env = { ...process.env, NODE_ENV: /** @type {const} */ ('development') };
  const server = spawn(process.execPath, args, { cwd: root, stdio: ['ignore', 'inherit', 'inherit'], env });
  for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP']))
    process.on(signal, () => server.kill(signal));
  // A server that ends by itself has failed, even with code 0.
  server.once('exit', (code) => process.exit(server.killed ? 0 : code || 1));
  const health = `${localUrl(settings.port, settings.listenAddress)}/api/health`;
  while (!(await fetch(health).catch(() => null))) await sleep(100);
  console.log(`Fencepost is at ${settings.siteUrl}`);
}
