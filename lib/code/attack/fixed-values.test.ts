// What a verdict says about values that every search keeps fixed, and about events that never come.
// @module-tag slow
import { describe, expect, test } from 'vitest';
import { client, drop, filesOf, script, take } from '../entry/locks.fixture.ts';
import { openLock } from '../entry/open-lock.ts';
import { nodeInterpreter } from '../interpreter.fixture.ts';
import { programWithOwnTtl, realTtl } from '../search/program.ts';
import { firstVerdictOf } from '../verdicts.fixture.ts';
import { fixedValueLimits } from './fixed-values.ts';

const interpreter = await nodeInterpreter();

const lock = ({ head = '', key = 'name', owner = '""', during = '', work = 'return await fn();', end = drop }) =>
  `${client} import os from 'node:os'; import { createHash } from 'node:crypto'; ${head}
export async function withLock(name, fn) {
  const key = 'lock:' + ${key}; const token = ${owner} + crypto.randomUUID();
  if (!(${take})) throw new Error('busy');
  const release = async () => ${drop}; ${during}
  try { ${work} } finally { ${end === drop ? 'await release()' : end}; }
}`;
const headlineOf = (parts) => firstVerdictOf(lock(parts)).headline;

/** Without the search, which cannot close such a gap. */
function gapOf(parts) {
  const { sandbox } = openLock(interpreter, filesOf(lock(parts)));
  try {
    const [gap] = fixedValueLimits(programWithOwnTtl(sandbox, realTtl)).gaps;
    return `line ${gap?.line} ${gap?.words}`;
  } finally {
    sandbox.close();
  }
}

test('the headline names a key that depends on the machine', () => {
  expect(headlineOf({ key: 'os.hostname() + name' })).toContain(
    'Partly checked: line 4 uses a key that depends on os.hostname(), which',
  );
});

describe('a key is partly checked if it depends on', () => {
  test.each([
    ['os.hostname()', 'os.hostname()'],
    ['os.hostname()', "createHash('sha1').update(os.hostname()).digest('hex').slice(0, 4)"],
    ['os.hostname()', "(os.hostname().toLowerCase().split('.')[1] ?? 'local')"],
    ['process.env.HOSTNAME', 'process.env.HOSTNAME'],
    ['process.env.POD_NAME', 'pod', "const { POD_NAME: pod = 'local' } = process.env;"],
    ['os.hostname()', "(process.env.SPLIT === 'yes' ? os.hostname() : '')"],
    ['process.env.POD', 'env.POD', "const env = { POD: 'local', ...process.env };"],
    ['process.env.pm_id', 'env.APP + env.pm_id', 'const env = { ...process.env };'],
    ['process.pid', '(process.pid % 2)'],
    ['process.cwd()', "require('path').resolve('job')"],
    ['process.argv', "(process.argv[2] ?? 'all')"],
    ['process.platform', "(process.platform === 'win32')"],
    ['os.userInfo()', 'os.userInfo().uid'],
    ['os.networkInterfaces()', 'os.networkInterfaces().eth0[0].address'],
    ['__dirname', '__dirname'],
    ['import.meta.url', 'import.meta.url'],
    ['threadId', 'threadId', "import { threadId } from 'node:worker_threads';"],
    ['cluster.worker.id', 'cluster.worker.id', "import cluster from 'node:cluster';"],
    ['config.workerId', "(config.workerId ?? 'one')", "import config from '../config';"],
    ['config.get(POD_IP)', "config.get('POD_IP')", "import config from 'config';"],
    ['env(HOSTNAME)', "env('HOSTNAME')", "import { env } from '../read';"],
    ['machineIdSync()', 'machineIdSync()', "import { machineIdSync } from 'node-machine-id';"],
    ...[
      'POD_IP',
      'COMPUTERNAME',
      'DYNO',
      'NODE_APP_INSTANCE',
      'pm_id',
      'FLY_ALLOC_ID',
      'K8S_NODE_NAME',
      'RUN_DATE',
      'POD_PREFIX',
      'MYHOSTNAME',
    ].map((name) => [`process.env.${name}`, `process.env.${name}`]),
    ['process.env.HOSTNAME', 'process.env.PREFIX + process.env.HOSTNAME'],
    ['process.env.POD_NAME', "(process.env.PREFIX ?? process.env.POD_NAME ?? 'app')"],
    ['process.pid', '(process.env.PREFIX || process.pid)'],
    ['the date', 'process.env.PREFIX + new Date().getDate()'],
    ['process.env.SCOPE', "(/^per-/.test(process.env.SCOPE) ? os.hostname() : '')"],
    ['process.env.APP', 'all.at', "const all = { at: process.env.APP ? process.env.APP + os.hostname() : '' };"],
    ['os.hostname()', 'replica()', "function replica() { return os.hostname().match(/-(\\d+)$/)?.[1] ?? '0'; }"],
    ['process.argv', 'shard', "const shard = process.argv.find((one) => /^--shard=/.test(one)) ?? '';"],
    ['globalThis.instance', 'globalThis.instance'],
    ['fn.name', 'fn.name'],
    ['the date', 'new Date().toISOString().slice(0, 10)'],
    ['the time zone', 'new Date(0).getTimezoneOffset()'],
    ['a random number', '(Math.random() < 0.995)'],
  ])('%s, as in %s', (name, key, head = '') => {
    expect(gapOf({ head, key: `${key} + name` })).toContain(`line 4 uses a key that depends on ${name}, which`);
  });
});

describe('a prefix from a setting is a condition', () => {
  test.each([
    ['LOCK_PREFIX', 'prefix', "const prefix = process.env.LOCK_PREFIX ?? 'app';"],
    ['LOCK_PREFIX', `(process.env["LOCK_PREFIX"] || 'app')`],
    ['APP', 'app', "const { APP: app = 'shop' } = process.env;"],
    ['APP', 'env.APP', "const env = { APP: 'shop', ...process.env };"],
    ['APP', 'app.id', "const app = JSON.parse(process.env.APP ?? '{}');"],
    ['STAGE', 'all.prefix', 'const all = { prefix: process.env.STAGE, pod: process.env.POD_NAME };'],
    ['STAGE', "setting('STAGE')", "function setting(name) { return process.env[name]?.trim() ?? ''; }"],
    ['NODE_ENV', 'process.env.NODE_ENV'],
    ['POD_NAMESPACE', 'process.env.POD_NAMESPACE'],
    ['WORKER_LOCK_PREFIX', 'process.env.WORKER_LOCK_PREFIX'],
    ['config.region', "(config.region ?? 'eu')", "import config from '../config';"],
    ['config.get(redis.prefix)', "config.get('redis.prefix')", "import config from 'config';"],
    ['PREFIX', 'PREFIX', "import { PREFIX } from '@acme/constants';"],
    ['config.worker.lockPrefix', 'config.worker.lockPrefix', "import config from '../config';"],
    ['cfg.appName', 'cfg.appName', "import cfg from './cfg.js';"],
    ['nconf.get(redis:prefix)', "nconf.get('redis:prefix')", "import nconf from 'nconf';"],
    ['env.get(LOCK_PREFIX)', "env.get('LOCK_PREFIX').default('a').asString()", "import env from 'env-var';"],
  ])('%s, as in %s', (name, key, head = '') => {
    expect(headlineOf({ head, key: `${key} + name`, owner: 'os.hostname()' })).toBe(
      `No bug found (if ${name} is the same in all processes)`,
    );
  });

  const imports = "import config from '../config'; import { load, keyPrefix } from '@acme/util';";
  const machine = 'os.hostname() + process.pid + Date.now()';
  test.each([
    `const all = { prefix: config.prefix ?? 'app', owner: ${machine} };`,
    `const usual = { prefix: config.prefix }; const all = { ...usual, owner: ${machine} };`,
    `const all = Object.freeze({ prefix: process.env.APP, owner: ${machine} });`,
    `const all = {}; all.prefix = config.prefix; all.owner = ${machine};`,
  ])('also beside an owner with the host name, as in %s', (head) => {
    expect(headlineOf({ head: imports + head, key: 'all.prefix + name', owner: 'all.owner' })).toMatch(
      /^No bug found \(if \S+ is the same/,
    );
  });

  test.each([
    ['(config.prefix ?? process.env.POD_IP)'],
    ["(config.prefix ?? config.get('host'))"],
    ['(config.prefix ?? machineId())', "import { machineId } from 'node-machine-id';"],
    ["(process.env.STAGE?.startsWith('prod') ? process.env.POD_IP : process.env.STAGE)"],
    ['all.at', 'const all = { at: config.prefix || os.hostname() };'],
    ['all.at', 'const all = {}; all.at = config.prefix ?? process.pid;'],
    ['all.at()', 'const all = { at() { return config.prefix ?? new Date().getDate(); } };'],
    ['at', 'const all = { prefix: config.prefix ?? os.hostname() }; const { prefix: at } = all;'],
    ['prefix', 'const { prefix } = load({ scope: os.hostname() });'],
    ['env.PREFIX', 'const env = load(process.env, { PREFIX: load({ default: os.hostname() }) });'],
    ['all.at', 'const at = config.prefix ?? os.hostname(); const all = { at };'],
    ['config.prefix', 'config.prefix ??= os.hostname();'],
    ['keyPrefix({ name, host: os.hostname() })'],
    ["config.get('prefix')", "config.set('prefix', os.hostname());"],
  ])('but not if the machine or the date may take its place, as in %s %s', (key, head = '') => {
    expect(gapOf({ head: imports + head, key: `${key} + name` })).toContain('line 4 uses a key that depends on');
  });

  test.each([
    ['{ key, token }', 'ok ? { key, token } : {}'],
    ['{ key }', '{ key: ok && key }'],
  ])('also if the release gets %s from the function that took the lock', (parts, result) => {
    const source = `${client} import os from 'node:os';
async function acquire(name, token) { const key = process.env.APP + name; const ok = ${take}; return ${result}; }
export async function withLock(name, fn) {
  const owner = ${machine} + crypto.randomUUID(); const ${parts} = await acquire(name, owner);
  if (!key) throw new Error('busy');
  try { return await fn(); } finally { ${parts.includes('token') ? drop : drop.replace('token', 'owner')}; }
}`;
    expect(firstVerdictOf(source).headline).toBe('No bug found (if APP is the same in all processes)');
  });

  test('also if it takes two settings', () => {
    const head = "const { APP, ZONE } = process.env; const scope = { at: APP && ZONE ? ZONE : '' };";
    expect(headlineOf({ head, key: 'scope.at + name' })).toBe(
      'No bug found (if APP and ZONE are the same in all processes)',
    );
  });

  test.each([
    ['the release leaves it out', { end: drop.replace('key', "'lock:' + name") }],
    ['it also decides the release', { end: "if (process.env.STAGE !== 'debug') await release()" }],
  ])('but not if %s', (_, parts) => {
    const source = lock({ key: "(process.env.STAGE ?? '') + name", ...parts });
    expect(firstVerdictOf(source.replace(/const release = .*?token\);(?!.*release\(\))/s, '')).headline).toMatch(
      /^Partly checked: line \d releases the lock in a way that depends on process.env.STAGE/,
    );
  });
});

describe('a release is partly checked if it depends on', () => {
  const forced = `await redis.eval("if ARGV[2] == 'true' or redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end", 1, key, token, process.env.FORCE === 'on')`;
  test.each([
    ['process.env.KEEP', { end: 'if (!process.env.KEEP) await release()' }],
    ['process.env.FORCE', { end: forced }, /const release = .*?token\);/],
    [
      'the result of the work',
      { during: 'let got;', work: 'got = await fn();', end: 'if (!got?.keep) await release()' },
    ],
    [
      'the error of the work',
      {
        during: 'let code;',
        work: 'await fn(); } catch (error) { code = error.code; throw error;',
        end: "if (code !== 'FATAL') await release()",
      },
    ],
    [
      'the error of the work',
      {
        head: 'class Fatal extends Error {}',
        during: 'let keep;',
        work: 'await fn(); } catch (error) { keep = error instanceof Fatal; throw error;',
        end: 'if (!keep) await release()',
      },
    ],
    ...['got?.success !== false', 'got !== null', 'got?.status !== 429', '!got || got.ok'].map((test) => [
      'the result of the work',
      { during: 'let got;', work: 'got = await fn();', end: `if (${test}) await release()` },
    ]),
    ...['error.status === 409', '[502, 503].includes(error.response?.status)'].map((test) => [
      'the error of the work',
      {
        during: 'let keep;',
        work: `await fn(); } catch (error) { keep = ${test}; throw error;`,
        end: 'if (!keep) await release()',
      },
    ]),
    ['whether the work throws before it returns a promise', { during: 'const job = fn();', work: 'await job;' }],
    ['the client’s status', { end: "if (redis.status !== 'reconnecting') await release()" }],
    ['the process’s event “SIGTERM”', { during: "process.once('SIGTERM', release);" }],
    [
      'the process’s event “SIGINT”',
      { work: "await Promise.race([fn(), new Promise((stop) => process.on('SIGINT', stop))]);" },
    ],
    [
      'the client’s event “reconnecting”',
      {
        head: "let lost = false; redis.on('reconnecting', () => { lost = true; });",
        end: 'if (!lost) await release()',
      },
    ],
    ['a call from app.on', { head: "import app from '../app';", during: "app.on('close', release);" }],
  ])('%s', (name, parts, unused = /^$/) => {
    expect(firstVerdictOf(lock(parts).replace(unused, '')).headline).toMatch(
      new RegExp(`^Partly checked: line \\d releases the lock in a way that depends on ${name}, which`),
    );
  });
});

test('a lock that another host can take over is partly checked', () => {
  const takeOver = `"local held = redis.call('get', KEYS[1]) if held and string.sub(held, 1, 3) == ARGV[2] then return nil end return redis.call('set', KEYS[1], ARGV[1], 'PX', 9000)"`;
  const source = lock({ owner: 'os.hostname()' }).replace(
    take,
    `await redis.eval(${takeOver}, 1, key, token, os.hostname().slice(0, 3))`,
  );
  expect(firstVerdictOf(source).headline).toContain('line 4 takes the lock in a way that depends on os.hostname()');
});

test('a line that only an event reaches is named with that event', () => {
  expect(headlineOf({ during: "\nprocess.once('SIGTERM', () => redis.del(key));" })).toContain(
    'Partly checked: line 6 releases the lock in a way that depends on the process’s event “SIGTERM”',
  );
});

test('a renewal is partly checked if an event stops it', () => {
  const renewing = (listener) => ({
    head: `let isUp = true; redis.on('error', () => { ${listener}; });`,
    during: `const timer = setInterval(() => isUp && redis.eval(${script.replace("'del', KEYS[1]", "'pexpire', KEYS[1], 9000")}, 1, key, token).catch(() => {}), 2000);`,
    end: 'clearInterval(timer); await release()',
  });
  expect(headlineOf(renewing('isUp = false'))).toContain('renews the lock in a way that depends on the client’s event');
  expect(headlineOf(renewing('console.error(isUp)'))).toBe('No bug found');
});

test('a prefix that the renewal leaves out is partly checked', () => {
  const renew = `redis.eval(${script.replace("'del', KEYS[1]", "'pexpire', KEYS[1], 9000")}, 1, 'lock:' + name, token)`;
  expect(
    headlineOf({
      key: "(process.env.STAGE ?? '') + name",
      during: `const timer = setInterval(() => ${renew}.catch(() => {}), 2000);`,
      end: 'clearInterval(timer); await release()',
    }),
  ).toContain('renews the lock in a way that depends on process.env.STAGE');
});

test('a setting is named if the code crashes with every other value', () => {
  expect(
    headlineOf({ head: "const app = { id: JSON.parse(process.env.APP ?? '[[]]')[0].at(0) };", key: 'app.id + name' }),
  ).toContain('Partly checked: the code could not run with another value of process.env.APP');
});

describe('a right lock keeps its verdict with', () => {
  test.each([
    ['the machine in its owner', { owner: "os.hostname() + process.pid + process.env.POD_NAME + Date.now() + ':'" }],
    ['the machine in a log', { during: 'console.log(os.hostname(), process.cwd(), new Date().toString());' }],
    ['a listener that logs', { head: "redis.on('error', (error) => console.error(error.message));" }],
    [
      'a listener that shuts down',
      { head: "process.on('SIGTERM', async () => { await redis.quit(); process.exit(0); });" },
    ],
    ['a stub’s function of the name', { head: "import md5 from 'md5';", key: 'md5(name).slice(0, 8)' }],
    [
      'a setting beside its prefix',
      { head: "const all = { prefix: 'app', pod: process.env.POD };", key: 'all.prefix + name', owner: 'all.pod' },
    ],
    ['the result in a log', { work: 'const got = await fn(); if (got?.status === 429) console.log(got);' }],
    ['the client’s status in a log', { end: 'console.log(redis.status); await release()' }],
    ['a setting in another key', { during: "await redis.set('seen:' + os.hostname(), 1);" }],
  ])('%s', (_, parts) => expect(headlineOf(parts)).toBe('No bug found'));

  test.each(['Number(process.env.LOCK_TTL ?? 9000)', '9000 + Math.floor(Math.random() * 100)'])(
    'the lease %s',
    (ttl) => {
      expect(firstVerdictOf(lock({}).replace('9000', ttl)).headline).toBe('No bug found');
    },
  );
});
