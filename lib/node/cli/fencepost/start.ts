// Everything between the settings and a site that answers.
import { enableCompileCache } from 'node:module';
import net from 'node:net';
import { driverProblem } from '#lib/node/install/driver.mjs';
import { compiledFolder, isInstalled, root } from '#lib/node/install/installation.mjs';
import { buildDriver, buildSite } from '#lib/node/install/prepare.mjs';
import { codeOf, stop, warn } from '#lib/node/install/report.mjs';
import { languageModelOf } from '#lib/node/model/model.ts';
import { thisMachine } from '#lib/node/settings/addresses.ts';
import type { SiteSettings } from '#lib/node/settings/read.ts';
import { hasPassed } from '#lib/node/store/site/passed-models.ts';
import { phoneLinesOf, reachOf } from './reach.ts';
import { storageOf } from './storage.ts';
import { withVariable } from './with-variable.ts';

export const commandName = isInstalled ? 'fencepost' : 'npm run fencepost --';

async function checkPort({ PORT: port, LISTEN_ADDRESS: listenAddress }: SiteSettings, again: string): Promise<void> {
  const error = await new Promise((resolve) => {
    const probe = net.createServer();
    probe.once('error', (problem) => resolve(codeOf(problem)));
    probe.listen(port, listenAddress, () => probe.close(() => resolve(null)));
  });
  // If the address came from a flag, a command without it would open the site to the network.
  const flag = listenAddress && !isInstalled ? ` -- -H ${listenAddress}` : '';
  const retry = withVariable(`PORT=${port === 3001 ? 3002 : 3001}`, again + flag);
  if (error === 'EADDRINUSE') stop(`Port ${port} is taken. Stop the program that uses it, or choose another: ${retry}`);
  if (error === 'EADDRNOTAVAIL') stop(`LISTEN_ADDRESS must be an address of this machine; it is "${listenAddress}".`);
  if (error) stop(`Port ${port} cannot be used (${error}). Choose another: ${retry}`);
}

export async function prepareDriver(): Promise<void> {
  if (!isInstalled) await buildDriver();
  const problem = driverProblem();
  if (problem) stop(problem);
}

async function reportModel(settings: SiteSettings): Promise<void> {
  const model = languageModelOf(settings);
  if (!model && settings.LLM_BASE_URL) console.log('Model: none, since LLM_MODEL is not set.');
  if (!model) return;
  const { id, name, baseUrl } = model;
  if (await hasPassed(id)) console.log(`Model: ${name} at ${baseUrl}`);
  else console.log(`Model: ${name} is not used until it has passed a check. Run: ${commandName} check-model`);
}

export async function start(settings: SiteSettings, dev: boolean): Promise<void> {
  const { envFiles, NEXTAUTH_URL } = settings;
  const storage = storageOf(settings);
  await checkPort(settings, isInstalled ? 'fencepost' : dev ? 'npm run dev' : 'npm start');
  await storage.check();
  await Promise.all([prepareDriver(), isInstalled || dev || buildSite()]);
  // An installed site must not write into its own folder.
  if (!isInstalled && !dev) enableCompileCache(compiledFolder);
  for (const file of envFiles) console.log(`Settings: ${file}`);
  const secret = await storage.prepare();
  if (settings.SMTP_URL && !process.env.NEXTAUTH_URL) warn(`Mails will link to ${NEXTAUTH_URL}. Set NEXTAUTH_URL.`);
  Object.assign(process.env, {
    DATABASE_URL: storage.url,
    NEXTAUTH_SECRET: secret,
    NEXTAUTH_URL,
    NEXT_TELEMETRY_DISABLED: '1',
    NODE_ENV: dev ? 'development' : 'production',
  });
  // The site reads the course from here.
  process.chdir(root);
  // Loaded only now, since its modules read the environment and the folder.
  await (await import('./serve.ts')).serve(settings, dev);
  // The site outlasts a database that is down.
  await reportModel(settings).catch(() => {});
  const machine = thisMachine();
  console.log(reachOf(settings, machine));
  // A log has no use for a picture, and in development Next serves its scripts only at NEXTAUTH_URL.
  if (process.stdout.isTTY && !dev) console.log(phoneLinesOf(settings, machine).join('\n'));
  console.log(`Fencepost is at ${NEXTAUTH_URL}`);
}
