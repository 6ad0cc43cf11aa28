// The production server on a database of its own, with a way to read its processor time.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { siteSecret } from '../../stored-learner.ts';
import { answers, freePort, root } from '../site.ts';

export type Server = { readonly address: string; readonly file: string; cpuMs(): Promise<number> };

function run(...args: readonly string[]): void {
  execFileSync(process.execPath, args, { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] });
}

export async function withServer<T>(use: (server: Server) => Promise<T>): Promise<T> {
  run('e2e/build.mjs');
  const [folder, port] = [mkdtempSync(path.join(tmpdir(), 'fencepost-bench-')), await freePort()];
  const [file, address] = [path.join(folder, 'site.db'), `http://localhost:${port}`];
  run('prisma/migrate.mjs', file);
  const next = ['node_modules/next/dist/bin/next', 'start', '--port', String(port)];
  const child = spawn(process.execPath, ['--import', new URL('cpu-time.mjs', import.meta.url).href, ...next], {
    cwd: root,
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    env: { ...process.env, DATABASE_URL: `file:${file}`, NEXTAUTH_URL: address, NEXTAUTH_SECRET: siteSecret },
  });
  const exit = once(child, 'exit');
  async function cpuMs(): Promise<number> {
    child.send('time');
    return (await once(child, 'message'))[0];
  }
  try {
    const result = answers(`${address}/api/health`).then(() => use({ address, file, cpuMs }));
    return await Promise.race([result, exit.then(() => Promise.reject(new Error('the site stopped')))]);
  } finally {
    if (child.connected) child.disconnect();
    await exit;
    rmSync(folder, { recursive: true, force: true });
  }
}
