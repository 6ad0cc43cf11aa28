// The steps that prepare a bare clone, with a stub for each program that they run.
// @module-tag slow
import { readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import { expect, test } from 'vitest';
import { newClone } from './clone.fixture.ts';

const serves = { status: 0, stderr: '', stdout: expect.stringContaining('Serving') };
const generate = ['generate', 'generate again'];

test('all steps run the first time and name themselves, and later only those whose input has changed', async () => {
  const { start, write } = newClone();
  // The driver ends only when the build has begun, so the two must run beside each other.
  const first = await start({ AWAIT_BUILD: '1' });
  expect(first).toMatchObject({ ...serves, steps: ['build', 'bundle', 'driver', ...generate, 'install'] });
  expect(first.stdout.match(/^.*…$/gm)).toHaveLength(5);
  expect(first.stdout).not.toContain('chatter');
  for (const name of ['new.test.ts', 'new.test.tsx', 'new.e2e.ts', 'new.fixture.ts', '.DS_Store']) write(`lib/${name}`);
  expect(await start()).toMatchObject({ stdout: 'Serving\n', steps: [] });
  write('app/new.ts');
  expect((await start()).steps).toEqual(['build']);
  write('lib/new.ts');
  expect((await start()).steps).toEqual(['build', 'bundle']);
  write('prisma/schema.prisma', '// changed');
  expect((await start()).steps).toEqual(['build', 'bundle', ...generate]);
});

test.each([
  [{}, []],
  [{ HAS_OTHER_ADDRESSES: '1' }, ['by name']],
])('npm gets the address of each package, and looks them up only if that fails: %j', async (settings, later) => {
  const { start, at } = newClone();
  const lockFile = readFileSync(at('package-lock.json'), 'utf8');
  expect(await start(settings)).toMatchObject(serves);
  const fetched = readFileSync(at('fetched'), 'utf8').trim().split('\n');
  expect(fetched).toEqual(['http://registry.test/npm/next/-/next-1.0.0.tgz', ...later]);
  expect(readFileSync(at('package-lock.json'), 'utf8')).toBe(lockFile);
});

test('a failed step shows its program’s output and one line, and runs again the next time', async () => {
  const { start, node } = newClone();
  await node(['lib/node/install/setup.mjs', 'prepare']);
  expect(await start({ FAIL: 'build' })).toMatchObject({
    status: 1,
    stderr: 'chatter\nfencepost: The build failed; see above.\n',
  });
  expect(await start()).toMatchObject({ ...serves, steps: ['build'] });
});

test('a step runs again despite its stamp if one of its files is gone or empty', async () => {
  const { start, write, at } = newClone();
  const remove = (file: string) => rmSync(at(file));
  await start();
  // These steps do not set each other off, so one start shows them all.
  const made = [
    'node_modules/better-sqlite3/build/driver.node',
    'lib/node/store/generated/client.ts',
    'dist/fencepost.js',
    '.next/server/page.js',
  ];
  for (const damage of [remove, write]) {
    for (const file of made) damage(file);
    expect(await start()).toMatchObject({ ...serves, steps: ['build', 'bundle', 'driver', ...generate] });
  }
  // One check of sizes covers all packages, so each of these gets one kind of damage.
  for (const [damage, file] of [
    [remove, 'binary/package.json'],
    [write, 'next/dist/bin/next'],
    [write, '.fencepost/install'],
  ]) {
    damage(`node_modules/${file}`);
    expect(await start(), file).toMatchObject({ ...serves, steps: expect.arrayContaining(['install']) });
  }
});

test('start and dev put their flags before the environment, warn of others, and stop at a bad value', async () => {
  const { node } = newClone();
  const run = (line: string) => node(['lib/node/install/setup.mjs', ...line.split(' ')], { PORT: '5000' });
  expect(await run('start -H')).toMatchObject({ status: 1, stderr: expect.stringContaining('-H needs'), steps: [] });
  for (const command of ['start', 'dev']) {
    const { stdout, stderr } = await run(`${command} --port 4000 --turbo -H 127.0.0.1`);
    expect(stdout).toContain(`${command} at 127.0.0.1:4000`);
    expect(stderr).toMatch(/^fencepost: Ignoring --turbo\. .*\n$/);
  }
});

test('a binary that npm drops in silence is named, and installed again once a step fails without it', async () => {
  const { start, write } = newClone();
  expect((await start({ DROP: 'binary' })).stderr).toMatch(/^fencepost: npm left out node_modules\/binary\. .*\n$/);
  expect(await start()).toMatchObject({ ...serves, steps: [] });
  write('app/new.ts');
  await start({ FAIL: 'build' });
  expect(await start()).toMatchObject({ ...serves, steps: expect.arrayContaining(['install']) });
});

test('a driver that cannot be compiled gets two lines, and the compiler’s output is in the named file', async () => {
  const { start, at } = newClone();
  const { status, stderr } = await start({ FAIL: 'driver' });
  const [reason, ...advice] = stderr.trim().split('\n');
  expect([status, advice]).toEqual([1, [expect.stringMatching(/Install .+, and run the command again/)]]);
  expect(readFileSync(at(/\(see (.+)\)/.exec(reason)[1]), 'utf8')).toBe('chatter\n');
  expect(await start()).toMatchObject(serves);
});

/** The steps of the script `prepare`, which npm runs after a developer's install. */
async function stepsAfterInstall({ node, folder }, settings = {}) {
  const env = { npm_command: 'ci', npm_config_local_prefix: folder, ...settings };
  return (await node(['lib/node/install/setup.mjs', 'pack'], env)).steps;
}

test('a developer’s own npm ci gets the generated code, and is not repeated', async () => {
  const clone = newClone();
  expect(await stepsAfterInstall(clone), 'with --omit=dev').toEqual([]);
  await clone.node(['npm-cli.js', 'ci']);
  expect(await stepsAfterInstall(clone, { npm_config_dry_run: 'true' })).toEqual([]);
  expect(await stepsAfterInstall(clone, { npm_config_global: 'true' })).toEqual([]);
  expect(await stepsAfterInstall(clone, { npm_config_local_prefix: os.tmpdir() })).toEqual([]);
  expect(await stepsAfterInstall(clone)).toEqual(['bundle', ...generate]);
  expect(await clone.start()).toMatchObject({ ...serves, steps: ['build', 'driver'] });
});

test.each(['binary', 'prisma'])('an npm ci that has dropped “%s” is repaired', async (DROP) => {
  const clone = newClone();
  await clone.node(['npm-cli.js', 'ci'], { DROP });
  expect(await stepsAfterInstall(clone)).toEqual(['bundle', ...generate, 'install']);
});

test('an npm install that has kept a half-unpacked package is repaired', async () => {
  const clone = newClone();
  await clone.node(['npm-cli.js', 'ci']);
  rmSync(clone.at('node_modules/next/dist'), { recursive: true });
  await stepsAfterInstall(clone, { npm_command: 'install' });
  expect(await clone.start()).toMatchObject(serves);
});

test.each([[[]], [['--help']]])('%j is answered with the usage', async (args) => {
  expect(await newClone().node(['lib/node/install/setup.mjs', ...args])).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('usage'),
    steps: [],
  });
});

test.each([
  ...['8.0.0', '20.19.0', '25.9.0'].map((version) => [version, false] as const),
  ...['26.0.0', '100.1.0'].map((version) => [version, true] as const),
])('Node %s will do: %s', async (version, willDo) => {
  const program = `(await import('./lib/node/install/installation.mjs')).checkNode('${version}')`;
  const { status, stderr } = await newClone().node(['--input-type=module', '-e', program]);
  expect([status, stderr.includes('Install Node 26 or later')]).toEqual(willDo ? [0, false] : [1, true]);
});
