// A small project that the real scripts prepare, with a stub for each program that they run.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { onTestFinished } from 'vitest';

/**
 * Each stub notes its name, and writes its files in two halves. Between them, the one named in HANG starts a child.
 * Both then ignore signals, as npm does, and hold a connection to the test for as long as they live.
 */
const stubs = `
  const fs = require('node:fs');
  function hang() {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => {});
    const socket = require('node:net').connect(process.env.TEST_PORT, '127.0.0.1');
    socket.on('close', () => process.exit(1)).write(JSON.stringify({ pid: process.pid, ppid: process.ppid }));
    return new Promise(() => {});
  }
  exports.make = async (name, files) => {
    fs.appendFileSync('steps', name + '\\n');
    console.log('chatter');
    if (process.env.FAIL === name) process.exit(7);
    for (const [file, text] of Object.entries(files)) {
      fs.mkdirSync(require('node:path').dirname(file), { recursive: true });
      fs.writeFileSync(file, text.slice(0, text.length / 2));
    }
    if (process.env.HANG === name) {
      require('node:child_process').spawn(process.execPath, [__filename], { stdio: 'inherit' });
      await hang();
    }
    for (const [file, text] of Object.entries(files)) fs.writeFileSync(file, text);
  };
  if (require.main === module) hang();`;

const make = "require(process.cwd() + '/stubs.js').make";
const clients = ['lib/node/store/generated/client.ts', 'lib/node/store/postgres/generated/client.ts'];

const command = `import('../lib/node/install/prepare.mjs').then(async ({ buildDriver, buildSite }) => {
  await Promise.all([buildDriver(), buildSite()]);
  const files = ${JSON.stringify([...clients, '.next/server/page.js', 'node_modules/better-sqlite3/build/driver.node'])};
  if (files.every((file) => require('node:fs').readFileSync(file, 'utf8') === 'whole')) console.log('Serving');
  const { LISTEN_ADDRESS, PORT } = process.env;
  if (PORT) console.log(process.argv.slice(2) + ' at ' + LISTEN_ADDRESS + ':' + PORT);
})`;

const driver = `module.exports = class {
  constructor() {
    const binary = require('node:fs').readFileSync('node_modules/better-sqlite3/build/driver.node', 'utf8');
    if (binary !== 'whole') process.kill(process.pid, 'SIGKILL');
  }
  close() { return { open: false }; }
}`;

const packages: Record<string, Record<string, string>> = {
  prisma: {
    'build/index.js': `process.argv.at(-1).endsWith('postgres.prisma')
      ? ${make}('generate again', { '${clients[1]}': 'whole' })
      : ${make}('generate', { '${clients[0]}': 'whole' })`,
  },
  next: { 'dist/bin/next': `${make}('build', { '.next/server/page.js': 'whole' })` },
  esbuild: {
    'index.js': `const outputs = ${JSON.stringify({ 'dist/fencepost.js': command, 'dist/built-course.js': ';' })};
      exports.build = async ({ stdin }) =>
        stdin ? { outputFiles: [] } : ${make}('bundle', outputs).then(() => ({ metafile: { outputs } }));`,
  },
  '@jitl/quickjs-wasmfile-release-sync': { wasm: 'whole' },
  'better-sqlite3': { 'index.js': driver },
  vitest: {},
  binary: {},
};

const installedFiles = Object.entries(packages).flatMap(([name, files]) =>
  Object.entries({ 'package.json': '{}', ...files }).map(([file, text]) => [`node_modules/${name}/${file}`, text]),
);

const npm = `const fs = require('node:fs');
  if (process.argv[2] === 'config') console.log('http://registry.test/npm/');
  else if (process.argv[2] === 'ci') {
    const prefix = process.argv.find((word) => word.startsWith('--prefix='))?.slice('--prefix='.length) ?? '.';
    const { resolved } = JSON.parse(fs.readFileSync(prefix + '/package-lock.json')).packages['node_modules/next'];
    fs.appendFileSync('fetched', (resolved ?? 'by name') + '\\n');
    if (resolved && process.env.HAS_OTHER_ADDRESSES) process.exit(1);
    fs.rmSync(prefix + '/node_modules', { recursive: true, force: true });
    const files = ${JSON.stringify(installedFiles)}.filter(([file]) => file.split('/')[1] !== process.env.DROP);
    ${make}('install', Object.fromEntries(files.map(([file, text]) => [prefix + '/' + file, text])));
  } else {
    const wait = setInterval(() => {
      if (process.env.AWAIT_BUILD && !/build/.test(fs.readFileSync('steps'))) return;
      clearInterval(wait);
      ${make}('driver', { 'node_modules/better-sqlite3/build/driver.node': 'whole' });
    }, 5);
  }`;

const locked = {
  '': {},
  ...Object.fromEntries(
    Object.keys(packages).map((name) => [`node_modules/${name}`, { version: '1.0.0', integrity: 'hash' }]),
  ),
  'node_modules/binary': { optional: true, os: [process.platform], cpu: [process.arch] },
  'node_modules/foreign-binary': { optional: true, os: ['aix'] },
};

/** It plays a system for which the SQLite driver has no binary, since that has the most steps. */
export function newClone() {
  const folder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost clone-')));
  onTestFinished(() => fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  const at = (file: string) => path.join(folder, file);
  function write(file: string, text = '') {
    fs.mkdirSync(path.dirname(at(file)), { recursive: true });
    fs.writeFileSync(at(file), text);
  }
  fs.cpSync('lib/node/install', at('lib/node/install'), { recursive: true });
  for (const file of ['app/page.ts', 'prisma/schema.prisma']) write(file);
  write('package.json', JSON.stringify({ scripts: JSON.parse(fs.readFileSync('package.json', 'utf8')).scripts }));
  write('package-lock.json', JSON.stringify({ packages: locked }));
  write('stubs.js', stubs);
  write('npm-cli.js', npm);
  write(
    'preload.js',
    `if (process.argv[1]?.endsWith('setup.mjs')) process.env.npm_execpath = require.resolve('./npm-cli.js');`,
  );

  function launch([program = '', ...args]: string[], settings: object = {}) {
    write('steps');
    const env = { PATH: process.env.PATH, NODE_OPTIONS: '--require=./preload.js', ...settings };
    const child = spawn(program, args, { cwd: folder, env, detached: process.platform !== 'win32' });
    const printed = { stdout: '', stderr: '' };
    for (const name of ['stdout', 'stderr'] as const) child[name].on('data', (chunk) => (printed[name] += chunk));
    const steps = () => fs.readFileSync(at('steps'), 'utf8').split('\n').filter(Boolean).sort();
    return { child, ended: once(child, 'close').then(([status]) => ({ status, ...printed, steps: steps() })) };
  }
  const node = (args: string[], settings?: object) => launch(['node', ...args], settings).ended;
  return {
    folder,
    at,
    write,
    launch,
    node,
    start: (settings?: object) => node(['lib/node/install/setup.mjs', 'start'], settings),
  };
}
