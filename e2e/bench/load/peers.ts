// What the site is compared with: a bare prepared statement, and a bare page and route of the same version of Next.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { type Environment, freePort, type Running, root, startProgram } from '../../support/site/own-site.ts';
import { measured, measuredNode, type Server } from '../measure/server.ts';

export type Peers = { readonly statement: Server; readonly framework: Server };

const next = path.join(root, 'node_modules', 'next', 'dist', 'bin', 'next');
const bareApp = {
  'next.config.mjs': `export default { turbopack: { root: ${JSON.stringify(root)} } };`,
  'app/layout.js': 'export default ({ children }) => <html lang="en"><body>{children}</body></html>;',
  'app/page.js': "export const dynamic = 'force-dynamic';\nexport default () => <p>Nothing</p>;",
  'app/save/route.js': 'export const POST = async (request) => Response.json(await request.json());',
};

/** Inside the project, where it finds the project's packages. */
function buildBareApp(): string {
  const folder = path.join(root, 'test-results', 'bare-app');
  for (const [name, text] of Object.entries(bareApp)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  execFileSync(process.execPath, [next, 'build'], {
    cwd: folder,
    env: { ...process.env, NEXT_TELEMETRY_DISABLED: '1' },
  });
  return folder;
}

export async function withPeers<T>(use: (peers: Peers) => Promise<T>): Promise<T> {
  const [app, folder] = [buildBareApp(), mkdtempSync(path.join(tmpdir(), 'fencepost-bench-'))];
  const started: Running[] = [];
  async function start(args: readonly string[], env: Environment): Promise<Server> {
    const port = await freePort();
    const running = await startProgram([...measuredNode, ...args], { ...env, PORT: String(port) }, 'Ready', app);
    started.push(running);
    return measured(running, `http://127.0.0.1:${port}`);
  }
  try {
    const statement = await start([path.join(import.meta.dirname, 'bare-statement.mjs')], {
      FILE: path.join(folder, 'bare.db'),
    });
    return await use({ statement, framework: await start([next, 'start', '--hostname', '127.0.0.1'], {}) });
  } finally {
    await Promise.all(started.map((one) => one.stop()));
    for (const made of [app, folder]) rmSync(made, { recursive: true, force: true });
  }
}
