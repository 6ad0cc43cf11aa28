// The manual's install from a git address. npm clones this checkout, so it installs the last commit.
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from '@playwright/test';
import { freePort } from '../support/free-port.ts';
import { needs } from '../support/programs.ts';
import { type Running, root, startProgram } from '../support/site/own-site.ts';
import { expectSmallInstall } from './installed-size.ts';

let prefix: string;
let site: Running | undefined;
test.afterAll(async () => {
  await site?.stop();
  if (prefix) rmSync(prefix, { recursive: true, force: true });
});

test(
  'a git address installs with one writer at a time, and the site starts and saves',
  needs('git'),
  async ({ request }) => {
    test.setTimeout(1_200_000);
    prefix = mkdtempSync(path.join(os.tmpdir(), 'fencepost-git-'));
    const options = ['--global', '--allow-git=root', '--prefix', prefix, '--prefer-offline', '--no-audit', '--timing'];
    const { stderr } = await promisify(execFile)('npm', ['install', ...options, `git+${pathToFileURL(root)}`], {
      cwd: prefix,
      // The install must work without a compiler.
      env: { ...process.env, CC: 'false', CXX: 'false' },
      maxBuffer: 1 << 26,
    });
    expect(stderr).not.toContain('TAR_ENTRY_ERROR');
    // The build takes minutes, so any package that npm unpacked beside it would have ended first.
    const unpacked = [...stderr.matchAll(/reifyNode:(\S+)/g)].map(([, folder]) => folder);
    expect(unpacked[0]).toBe('node_modules/fencepost');
    expect(unpacked).toContain('node_modules/fencepost/node_modules/@open-spaced-repetition/binding');
    expectSmallInstall(prefix);

    const PORT = String(await freePort());
    const env = { PORT, DATABASE_URL: `file:${path.join(prefix, 'site.db')}` };
    site = await startProgram([path.join(prefix, 'bin', 'fencepost')], env, 'Fencepost is at', prefix);
    await expect(await request.get(`http://localhost:${PORT}/lessons/fencing`)).toBeOK();
    const saved = await request.post(`http://localhost:${PORT}/api/import?write=true`, {
      data: 'front,back\nown,card',
    });
    expect(await saved.json()).toMatchObject({ kind: 'report', added: 1 });
  },
);
