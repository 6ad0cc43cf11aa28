// Servers with a way to read their processor time.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { type Running, root, startSite } from '../../support/site/own-site.ts';

export type Server = { readonly address: string; cpuMs(): Promise<number> };
export type SiteServer = Server & { readonly file: string };

export const measuredNode = [process.execPath, '--import', new URL('cpu-time.mjs', import.meta.url).href];

export function measured({ process: child }: Running, address: string): Server {
  async function cpuMs(): Promise<number> {
    child.send('time');
    return (await once(child, 'message'))[0];
  }
  return { address, cpuMs };
}

export function buildSite(): void {
  execFileSync(process.execPath, ['prisma/setup.mjs', 'build'], { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] });
}

/** The production server on a database of its own, on the disk. */
export async function withServer<T>(use: (server: SiteServer) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(path.join(tmpdir(), 'fencepost-bench-'));
  const site = await startSite(path.join(folder, 'site.db'), {
    launcher: measuredNode,
    env: { LISTEN_ADDRESS: '127.0.0.1' },
  });
  try {
    return await use({ ...measured(site, `http://127.0.0.1:${site.port}`), file: site.file });
  } finally {
    await site.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}
