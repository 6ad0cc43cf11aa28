// Runs the command as an installed package does, in folders of its own. The site itself is left out: e2e/operation
// starts it.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect } from 'vitest';
import { prepareCommand } from '#lib/node/install/prepare.mjs';
import { linkFolder } from '#lib/testing/paths.fixture.ts';

export type Result = { readonly status: number | null; readonly stdout: string; readonly stderr: string };

export type Installed = {
  readonly root: string;
  /** An empty folder. */
  newFolder(): string;
  /** Runs Node in a folder that is also the user's home. */
  node(folder: string, args: readonly string[], env?: object): Result;
  fencepost(folder: string, args: readonly string[], env?: object): Result;
};

export function installed(): Installed {
  const base = realpathSync(mkdtempSync(path.join(os.tmpdir(), 'fencepost-command-')));
  const root = path.join(base, 'package');
  beforeAll(async () => {
    await prepareCommand();
    const shipped = ['package.json', 'prisma/migrations', 'prisma/postgres', 'lib/node/install', 'lib/node/settings'];
    const programs = readdirSync('dist').flatMap((name) => (name.endsWith('.js') ? `dist/${name}` : []));
    for (const name of [...shipped, ...programs]) cpSync(name, path.join(root, name), { recursive: true });
    linkFolder(path.resolve('node_modules'), path.join(root, 'node_modules'));
  });
  afterAll(() => rmSync(base, { recursive: true, force: true }));
  const node: Installed['node'] = (cwd, args, env = {}) => {
    // Without USERPROFILE, the command would open the real user's data on Windows.
    const home = { HOME: cwd, USERPROFILE: cwd };
    const own = { ...home, NODE_COMPILE_CACHE: path.join(base, 'compiled'), ...env } as unknown as NodeJS.ProcessEnv;
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, env: own, encoding: 'utf8' });
    return { status, stdout, stderr };
  };
  return {
    root,
    node,
    newFolder: () => mkdtempSync(path.join(base, 'folder-')),
    fencepost: (folder, args, env) => node(folder, [path.join(root, 'lib/node/install/fencepost.mjs'), ...args], env),
  };
}

export function expectOneLine({ status, stderr }: Result, words: RegExp | string): void {
  expect(stderr).toMatch(/^fencepost: [^\n]+\n$/);
  expect(stderr).toMatch(words);
  expect(status).toBe(1);
}
