// Servers with a way to read their processor time, memory and blocks.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Running, root, startSite } from '../../support/site/own-site.ts';
import { showProgress } from './progress.ts';

type Reading = { readonly cpuMs: number; readonly peakMb: number; readonly blockMs: number };
export type Server = {
  readonly address: string;
  /** After `watch`, the next reading has the longest block in between. */
  read(mode?: 'watch'): Promise<Reading>;
};
/** `database` is a SQLite file or the address of a PostgreSQL. */
export type SiteServer = Server & { readonly database: string };

export const measuredNode = [process.execPath, '--import', new URL('meter.mjs', import.meta.url).href];

export function measured({ process: child }: Running, address: string): Server {
  async function read(mode = 'read'): Promise<Reading> {
    child.send(mode);
    return (await once(child, 'message'))[0];
  }
  return { address, read };
}

export function buildSite(): void {
  showProgress('building the site, if it has changed');
  execFileSync(process.execPath, ['lib/node/install/setup.mjs', 'build'], {
    cwd: root,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
}

/** The production server as soon as it listens, on a SQLite file of its own, or on the PostgreSQL at `url`. */
export async function withNewServer<T>(use: (server: SiteServer) => Promise<T>, url?: string): Promise<T> {
  const folder = mkdtempSync(path.join(tmpdir(), 'fencepost-bench-'));
  const site = await startSite(path.join(folder, 'site.db'), {
    launcher: measuredNode,
    env: { LISTEN_ADDRESS: '127.0.0.1', ...(url && { DATABASE_URL: url }) },
  });
  try {
    return await use({ ...measured(site, `http://127.0.0.1:${site.port}`), database: url ?? site.file });
  } finally {
    await site.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

const idleMs = 300;

/** The same, once it has warmed up and uses almost no processor time. */
export const withServer = <T>(use: (server: SiteServer) => Promise<T>, url?: string): Promise<T> =>
  withNewServer(async (server) => {
    for (let usedMs = idleMs; usedMs > idleMs / 20;) {
      const before = await server.read();
      await sleep(idleMs);
      usedMs = (await server.read()).cpuMs - before.cpuMs;
    }
    return use(server);
  }, url);
