// `npm start` in a bare clone. A mistake in the settings ends it with one line and exit code 1, before anything is installed. The scripts
// run from a copy in an empty folder, like a bare clone, without npm.
import { spawn, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { freePort } from '../e2e/support/site/own-site.ts';

const clone = mkdtempSync(path.join(os.tmpdir(), 'fencepost-setup-'));
const script = path.join(clone, 'prisma', 'setup.mjs');

function copySetupTo(folder: string): void {
  for (const name of [
    'package.json',
    'prisma/setup.mjs',
    'prisma/advice.mjs',
    'lib/node/command',
    'lib/node/anki/reader/bundle.mjs',
  ])
    cpSync(name, path.join(folder, name), { recursive: true });
}

beforeAll(() => copySetupTo(clone));
afterAll(() => rmSync(clone, { recursive: true, force: true }));

function node(args: readonly string[], env: Record<string, string> = {}) {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: clone,
    env: env as NodeJS.ProcessEnv,
    encoding: 'utf8',
  });
  return { status, stdout, stderr };
}

/** One line on stderr, exit code 1, and nothing else happened. */
function expectOneLine(result: ReturnType<typeof node>, words: RegExp): void {
  expect(result.stderr).toMatch(/^fencepost: [^\n]+\n$/);
  expect(result.stderr).toMatch(words);
  expect(result.status).toBe(1);
  expect(result.stdout).toBe('');
  expect(readdirSync(clone)).toEqual(['lib', 'package.json', 'prisma']);
}

describe('the version of Node', () => {
  const check = (version: string) =>
    node([
      '--input-type=module',
      '-e',
      `import { checkNode } from './lib/node/command/installation.mjs'; checkNode(${JSON.stringify(version)})`,
    ]);

  test.each(['18.0.0', '20.18.3', '16.20.2'])('%s is too old, and the line says which would do', (version) => {
    expectOneLine(check(version), new RegExp(`Node ${version} is too old\\. Install Node 20\\.19 or later`));
  });

  test.each(['20.19.0', '22.0.0', '100.1.0'])('%s will do', (version) => {
    expect(check(version)).toEqual({ status: 0, stdout: '', stderr: '' });
  });
});

describe('the environment', () => {
  test.each(['abc', '0', '65536', '-1', '3000x', '80.5'])('PORT is not “%s”', (PORT) => {
    expectOneLine(node([script, 'start'], { PORT }), /PORT must be a number from 1 to 65535/);
  });

  test.each(['postgres://localhost/fencepost', 'file:', 'fencepost.db'])('DATABASE_URL is not “%s”', (DATABASE_URL) => {
    expectOneLine(node([script, 'start'], { DATABASE_URL }), /DATABASE_URL must be a SQLite file/);
  });
});

describe('what next-auth needs', () => {
  test('a secret that is too short is refused before anything starts', () => {
    expectOneLine(node([script, 'start'], { NEXTAUTH_SECRET: 'short' }), /NEXTAUTH_SECRET must have at least 16/);
  });

  test.each(['localhost:3000', 'example.com', 'ftp://x'])(
    'an address without its protocol is refused: %s',
    (NEXTAUTH_URL) => {
      expectOneLine(node([script, 'start'], { NEXTAUTH_URL }), /NEXTAUTH_URL must be an address such as/);
    },
  );
});

describe('the port', () => {
  let server: net.Server;
  let port: number;
  beforeAll(async () => {
    server = net.createServer();
    await new Promise<void>((resolve) => server.listen(0, resolve));
    port = (server.address() as net.AddressInfo).port;
  });
  afterAll(() => new Promise((resolve) => server.close(resolve)));

  test.each([
    ['start', 'npm start'],
    ['dev', 'npm run dev'],
  ])('that is taken is named for %s, with the command that chooses another', (command, again) => {
    const result = node([script, command], { PORT: String(port) });
    expectOneLine(result, new RegExp(`Port ${port} is taken.*PORT=3001 ${again}\\n`));
  });
});

describe('the data folder', () => {
  test.each(['', 'deep/er/'])('that cannot be made, since a file is in its way, is named (%s)', async (below) => {
    const file = path.join(os.tmpdir(), `fencepost-in-the-way-${process.pid}`);
    writeFileSync(file, 'a regular file');
    const result = node([script, 'start'], {
      DATABASE_URL: `file:${file}/${below}fencepost.db`,
      PORT: String(await freePort()),
    });
    rmSync(file);
    expectOneLine(result, /Cannot write to the data folder/);
    expect(result.stderr).toContain(file);
  });
});

describe('the command', () => {
  test.each([[[]], [['build']], [['--help']]])('%j is answered with the usage', (args) => {
    expectOneLine(node([script, ...args]), /usage: node prisma\/setup\.mjs start \| dev \| prepare/);
  });
});

describe('the steps', () => {
  const project = mkdtempSync(path.join(os.tmpdir(), 'fencepost-steps-'));
  const npm = path.join(project, 'npm.js');
  const write = (file: string, text = '') => {
    mkdirSync(path.dirname(path.join(project, file)), { recursive: true });
    writeFileSync(path.join(project, file), text);
  };

  // Replaces each program that the setup runs by one that notes its name and its first argument.
  const note = (name: string) => `require('node:fs').appendFileSync('steps', '${name} ' + process.argv[2] + '\\n');`;

  beforeAll(() => {
    copySetupTo(project);
    write('npm.js', note('npm'));
    write('node_modules/prisma/build/index.js', note('prisma'));
    write('node_modules/next/dist/bin/next', note('next'));
    const step = (name: string, as: string) =>
      `import { appendFileSync } from 'node:fs'; export const ${name} = () => appendFileSync('steps', '${as}\\n');`;
    write('lib/node/command/open-database.mjs', step('openForServing', 'migrate'));
    write('lib/node/command/serve.mjs', step('serve', 'next start'));
    for (const folder of ['app', 'components', 'content', 'lib']) write(`${folder}/file.ts`);
    for (const file of ['next.config.mjs', 'instrumentation.ts', 'tsconfig.json', 'package-lock.json']) write(file);
    write('.next/server/app/page.html');
    write('node_modules/better-sqlite3/index.js', 'module.exports = class { close() {} };');
    write('package.json', JSON.stringify({ imports: { '#prisma/*': './prisma/*' } }));
    write('prisma/schema.prisma');
  });
  afterAll(() => rmSync(project, { recursive: true, force: true }));

  /** Starts the site, and returns the steps that ran. */
  async function start(): Promise<readonly string[]> {
    write('steps');
    const child = spawn(process.execPath, ['prisma/setup.mjs', 'start'], {
      cwd: project,
      env: { PORT: String(await freePort()), npm_execpath: npm } as unknown as NodeJS.ProcessEnv,
      stdio: ['ignore', 'ignore', 'inherit'],
      timeout: 50_000,
    });
    expect(await new Promise((resolve) => child.once('close', resolve))).toBe(0);
    return readFileSync(path.join(project, 'steps'), 'utf8').trim().split('\n');
  }

  test('all run at the first start, and later only those whose input has changed', async () => {
    expect(await start()).toEqual(['npm ci', 'npm rebuild', 'prisma generate', 'migrate', 'next build', 'next start']);
    for (const ending of ['test.ts', 'test.tsx', 'e2e.ts', 'fixture.ts']) write(`lib/new.${ending}`);
    expect(await start()).toEqual(['migrate', 'next start']);
    write('lib/new.ts');
    expect(await start()).toEqual(['migrate', 'next build', 'next start']);
    write('prisma/schema.prisma', '// changed');
    expect(await start()).toEqual(['prisma generate', 'migrate', 'next build', 'next start']);
  });

  test('a failed step ends the start with one line, and runs again at the next start', async () => {
    write('lib/new.ts', 'changed');
    write('node_modules/next/dist/bin/next', 'process.exit(7)');
    const env = { PORT: String(await freePort()) } as unknown as NodeJS.ProcessEnv;
    const failed = spawnSync(process.execPath, ['prisma/setup.mjs', 'start'], { cwd: project, env, encoding: 'utf8' });
    expect(failed).toMatchObject({ status: 1, stderr: 'fencepost: The build failed; see above.\n' });
    write('node_modules/next/dist/bin/next', note('next'));
    expect(await start()).toEqual(['migrate', 'next build', 'next start']);
  });
});
