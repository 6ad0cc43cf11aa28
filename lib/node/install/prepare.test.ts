// The steps that prepare a bare clone, with a stub for each program that they run.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';

const project = mkdtempSync(path.join(os.tmpdir(), 'fencepost-steps-'));

function write(file: string, text = ''): void {
  mkdirSync(path.dirname(path.join(project, file)), { recursive: true });
  writeFileSync(path.join(project, file), text);
}

/** Notes its name and its first argument, and talks as much as the real program. */
const stub = (name: string) =>
  `require('node:fs').appendFileSync('steps', '${name} ' + process.argv[2] + '\\n'); console.log('chatter');`;

beforeAll(() => {
  for (const name of ['prisma/setup.mjs', 'lib/node/install'])
    cpSync(name, path.join(project, name), { recursive: true });
  // The driver ends only when the build has begun, so the two must run beside each other.
  const awaitBuild =
    "const wait = setInterval(() => /next/.test(require('node:fs').readFileSync('steps')) && clearInterval(wait), 5)";
  write('npm.js', `${stub('npm')} if (process.argv[2] !== 'ci') { ${awaitBuild} }`);
  write('node_modules/prisma/build/index.js', stub('prisma'));
  write('node_modules/next/dist/bin/next', stub('next'));
  write(
    'node_modules/esbuild/index.js',
    `const fs = require('node:fs');
    exports.build = ({ stdin }) => { if (stdin) return { outputFiles: [] };
      fs.mkdirSync('dist', { recursive: true }); fs.appendFileSync('steps', 'bundle\\n'); return {}; };`,
  );
  write('node_modules/@jitl/quickjs-wasmfile-release-sync/wasm');
  for (const folder of ['app', 'components', 'content']) write(`${folder}/file.ts`);
  for (const file of ['next.config.mjs', 'tsconfig.json', 'package-lock.json', 'prisma/schema.prisma']) write(file);
  write('package.json', '{}');
});
afterAll(() => rmSync(project, { recursive: true, force: true }));

const node = (...args: string[]) => nodeWith({}, ...args);

function nodeWith(settings: object, ...args: string[]) {
  write('steps');
  const env = { npm_execpath: path.join(project, 'npm.js'), ...settings };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: project,
    env,
    encoding: 'utf8',
    timeout: 50_000,
  });
  return {
    status,
    stdout,
    stderr,
    steps: readFileSync(path.join(project, 'steps'), 'utf8').split('\n').filter(Boolean).sort(),
  };
}

const build = () => node('prisma/setup.mjs', 'build');

test('all steps run the first time and name themselves, and later only those whose input has changed', () => {
  const first = build();
  expect(first).toMatchObject({
    status: 0,
    stderr: '',
    steps: [
      'bundle',
      'next build',
      'npm ci',
      expect.stringMatching(/^npm (rebuild|run)$/),
      'prisma generate',
      'prisma generate',
    ],
  });
  expect(first.stdout.match(/^.*…$/gm)).toHaveLength(5);
  expect(first.stdout).not.toContain('chatter');
  for (const ending of ['test.ts', 'test.tsx', 'e2e.ts', 'fixture.ts']) write(`lib/new.${ending}`);
  expect(build()).toMatchObject({ stdout: '', steps: [] });
  write('app/new.ts');
  expect(build().steps).toEqual(['next build']);
  write('lib/new.ts');
  expect(build().steps).toEqual(['bundle', 'next build']);
  write('prisma/schema.prisma', '// changed');
  expect(build().steps).toEqual(['bundle', 'next build', 'prisma generate', 'prisma generate']);
});

test('a failed step shows its program’s output and one line, and runs again the next time', () => {
  write('app/new.ts', 'changed');
  write('node_modules/next/dist/bin/next', "console.log('the cause'); process.exit(7)");
  expect(build()).toMatchObject({ status: 1, stderr: 'the cause\nfencepost: The build failed; see above.\n' });
  write('node_modules/next/dist/bin/next', stub('next'));
  expect(build().steps).toEqual(['next build']);
});

test('a developer’s own install gets the generated code, and is not repeated', () => {
  const after = (settings: object) =>
    nodeWith(
      { npm_command: 'ci', npm_config_local_prefix: realpathSync(project), ...settings },
      'prisma/setup.mjs',
      'pack',
    ).steps;
  write('package-lock.json', '{}');
  expect(after({}), 'with --omit=dev').toEqual([]);
  write('node_modules/vitest/package.json');
  expect(after({ npm_config_global: 'true' })).toEqual([]);
  expect(after({ npm_config_local_prefix: os.tmpdir() })).toEqual([]);
  expect(after({})).toEqual(['bundle', 'prisma generate', 'prisma generate']);
  expect(node('prisma/setup.mjs', 'install')).toMatchObject({ status: 0, steps: [] });
});

test.each([[[]], [['--help']]])('%j is answered with the usage', (args) => {
  expect(node('prisma/setup.mjs', ...args)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('usage'),
    steps: [],
  });
});

test.each([
  ...['18.0.0', '20.18.3', '16.20.2'].map((version) => [version, false] as const),
  ...['20.19.0', '22.0.0', '100.1.0'].map((version) => [version, true] as const),
])('Node %s will do: %s', (version, willDo) => {
  const program = `(await import('./lib/node/install/installation.mjs')).checkNode('${version}')`;
  const { status, stderr } = node('--input-type=module', '-e', program);
  expect([status, stderr.includes('Install Node 20.19 or later')]).toEqual(willDo ? [0, false] : [1, true]);
});
