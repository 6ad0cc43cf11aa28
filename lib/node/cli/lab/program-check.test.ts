// @module-tag slow
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { drop } from '#lib/code/entry/locks.fixture.ts';
import { getThenDelete, lock, take } from '#lib/code/locks.fixture.ts';
import { UsageError } from '../usage-error.ts';
import { lab } from './index.ts';
import { progressReporter } from './progress.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'fencepost-program-'));
afterAll(() => rmSync(folder, { recursive: true }));

let files = 0;
function saved(content) {
  files += 1;
  const file = path.join(folder, `lock-${files}.js`);
  writeFileSync(file, content);
  return file;
}
async function printed(words) {
  const lines = [];
  await lab(words, (line) => lines.push(line));
  return lines;
}
const check = (content, flags = '') =>
  printed(['check', '--program', saved(content), ...flags.split(' ').filter(Boolean)]);
const json = async (content, flags) => JSON.parse((await check(content, `${flags} --json`)).join(''));
const release = '--property only-owner-releases --fault pause:1';

test('the answer has every field of a built-in lock’s, the lines, and a command that asks again', async () => {
  const usual = JSON.parse((await printed('check --lock none --json'.split(' '))).join(''));
  const report = await json(getThenDelete, `${release} --clients 2`);
  expect(Object.keys(report)).toEqual(expect.arrayContaining(Object.keys(usual)));
  expect(report).toMatchObject({ kind: 'violated', faults: { pause: 1 }, faultsUsed: 1 });
  expect([report.script.at(-1), report.lines.at(-1)]).toEqual(['deliver A→redis: DEL lock', 8]);
  const again = JSON.parse((await printed([...report.command.split(' ').slice(4), '--json'])).join(''));
  expect(again).toEqual({ ...report, ms: again.ms });
});

test('the text has the verdict first, and a time and a line for each command', async () => {
  const lines = await check(getThenDelete, release);
  expect(lines[0]).toBe('only-owner-releases: violated');
  expect(lines).toContainEqual(expect.stringMatching(/^ +\d+ ms {2}deliver A→redis: DEL lock {2}\(line 8\)$/));
  expect(lines.slice(3, 5)).toEqual(['', '1 bug, line 8: A deletes B’s lock']);
});

test('“No bug found” says what was asked, if that is less than usual', async () => {
  expect((await check(getThenDelete, '--clients 1'))[0]).toBe(
    'No bug found without a fault. Add --fault, or leave out --clients.',
  );
  expect(await json(getThenDelete, '--clients 1 --property one-believer')).toMatchObject({
    headline: 'No bug found for one-believer without a fault. Add --fault, or leave out --property and --clients.',
    bugs: 0,
  });
});

test('code that cannot run is told in JSON too, and is still a mistake', async () => {
  const lines = [];
  const words = ['check', '--program', saved(lock({ work: 'await work(;' })), '--json'];
  await expect(lab(words, (line) => lines.push(line))).rejects.toBeInstanceOf(UsageError);
  expect(JSON.parse(lines.join(''))).toMatchObject({
    kind: 'rejected',
    headline: expect.stringMatching(/^No verdict/),
    obstacles: [{ file: null, line: 5, words: expect.stringContaining('SyntaxError') }],
    wrapper: null,
  });
});

test('flags change the search, and the bounds say so', async () => {
  const small = '--clients 2 --network 1-1 --property one-believer';
  expect((await json(lock(), `${small} --fault pause:1=7`)).basis[0]).toBe(
    'Searched 2 clients with messages of 1 ms, and 2 requests in one process: 1 pause of 7 ms.',
  );
  for (const flags of ['--hold 40', '--ttl 8', '--fault clockJump:1@redis']) {
    expect((await json(lock(), `${small} ${flags}`)).kind).toBe('violated');
  }
  expect(await json(lock(), `${release} --max-states 100`)).toMatchObject({ kind: 'unknown', stoppedBy: 'states' });
});

async function told(content, flags = '', isTTY = false) {
  const all = [];
  const words = ['check', '--program', saved(content), ...flags.split(' ').filter(Boolean)];
  const news = progressReporter({ isTTY, write: (text) => all.push(`stderr: ${text}`) }, () => 0);
  const code = await lab(words, (line) => all.push(line), news);
  return { code, all, lines: all.filter((line) => !line.startsWith('stderr: ')) };
}

const small = '--clients 2 --network 1-1';

test('without --property, the answer comes first: the bug, its run and its repair, and then what is no bug', async () => {
  const { code, all, lines } = await told(getThenDelete, `${small} --fault pause:1`);
  expect(all).toEqual(lines);
  expect([code, lines[0]]).toEqual([0, '1 bug, line 8: A deletes B’s lock']);
  expect(lines.join('\n')).toMatch(
    /line 8 +A runs DEL.+Repair: .+Lua.+\/lessons\/redis#release-and-extend.+What no lease can prevent.+Called withLock.+Not searched/s,
  );
});

test('a terminal shows what holds so far, and erases it before it prints more', async () => {
  const { all } = await told(getThenDelete, `${small} --fault pause:1`, true);
  const erase = 'stderr: \r\u001b[K';
  expect(all).toContain(`${erase}Holds so far, with a pause: a waiting client gets the lock`);
  expect(all[all.findLastIndex((line) => line.includes('Holds so far')) + 1]).toBe(erase);
});

test('a bug that is found later is “1 more bug”', async () => {
  const source = lock({ before: 'if (await redis.get(key)) return false;\nawait redis.set(key, id);' });
  const { lines } = await told(source, `${small} --fault crash:1`);
  expect(lines.filter((line) => /^\d/.test(line))).toEqual([
    expect.stringMatching(/^1 bug, line 4: \w overwrites \w’s lock$/),
    '1 more bug, line 4: the lock never expires',
  ]);
});

test.each([
  [1, getThenDelete, release, 'only-owner-releases: violated'],
  [1, getThenDelete, `${release} --json`, /^{/],
  [0, lock(), '--fault pause:1', /^No bug found with a pause\. Leave out --fault, --clients and --network to/],
  [0, lock(), '--fault pause:1 --property one-believer', 'one-believer: violated'],
  [3, lock(), '--fault pause:1 --max-states 10', 'No verdict: the search reached its limit'],
])('--strict exits with %i: %#', async (expected, source, flags, opening) => {
  const { code, lines } = await told(source, `${small} ${flags} --strict`);
  expect(lines[0]).toMatch(opening);
  expect(code).toBe(expected);
});

test('a flaw is a bug also under --property and in JSON', async () => {
  const source = lock({ before: take.replace('PX', 'EX') });
  const flags = `${small} --ttl 30000 --property one-believer --strict`;
  const { code, lines } = await told(source, flags);
  expect([code, lines[0]]).toEqual([1, 'one-believer: holds']);
  expect(lines).toContain('1 bug, line 3: the lease is in the wrong unit');
  expect(await json(source, flags)).toMatchObject({
    isBug: false,
    bugs: 1,
    flaws: [{ isBug: true, line: 3, lesson: 'redis#acquire' }],
  });
});

test('a command from a survey asks the same question again', async () => {
  const reports = await json(lock({ before: 'if (!(await redis.setnx(key, id))) return false;' }), '');
  const report = reports.find(({ isBug }) => isBug);
  const again = JSON.parse((await printed([...report.command.split(' ').slice(4), '--json'])).join(''));
  expect(again).toMatchObject({
    kind: 'violated',
    words: report.words,
    times: report.times,
    line: 3,
    cause: 'no-expiry',
  });
});

test('a program has its own help, and its own flags need a program', async () => {
  const [help] = await printed(['check', '--program', 'lock.ts', '--help']);
  expect(help).toMatch(/^ {2}--strict .+^ {2}--entry /ms);
  expect(help).not.toContain('--renew');
  await expect(printed(['check', '--lock', 'redis', '--strict'])).rejects.toThrow('--strict needs --program');
});

test.each([
  ['UTF-16', Buffer.from(`\uFEFF${getThenDelete}`, 'utf16le')],
  ['Windows-1252 and CRLF', Buffer.from(`/* für alle */ ${getThenDelete.replaceAll('\n', '\r\n')}`, 'latin1')],
])('a file in %s gives the same run', async (_, bytes) => {
  expect((await json(bytes, release)).lines).toEqual((await json(getThenDelete, release)).lines);
});

test.each([
  [lock(), '--renew third', /--renew would change nothing/],
  [lock(), '--lock etcd', /--lock would change nothing/],
  [lock(), '--fault duplicate:1', /not with duplicate/],
  [lock(), '--fault loss:1@redis', /not 'redis'/],
  [lock(), '--fault crash:1@redis', /not 'redis'/],
  [lock(), '--fault crash:1=5', /has no length/],
  [lock(), '--property one-holder', /one-holder/],
  [lock(), '--property rising-tokens', /no token/],
  [lock(), '--fence writes', /--fence would change nothing/],
  [lock(), '--within 5 --property one-believer', /--within would change nothing/],
  [lock({ work: 'await work(;' }), '', /lock-\d+\.js:5: SyntaxError/],
  [lock({ before: `${take} await redis.lpush(key, id);` }), '', /lock-\d+\.js:3: .*LPUSH/],
  [' '.repeat(90_000), '', /longer than 64,000 characters/],
])('a mistake is explained: %#', async (source, flags, words) => {
  const error = await check(source, flags).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(UsageError);
  expect(error.message).toMatch(words);
});

test('a missing file and a folder are named', async () => {
  await expect(printed(['check', '--program', 'missing.js'])).rejects.toThrow('there is no file missing.js');
  await expect(printed(['check', '--program', folder])).rejects.toThrow('is not a file');
});

test('memory that grows after an await gets its message, and the next check works', async () => {
  const growing = `export async function withLock({ redis, key }) {
    await redis.get(key);
    const all = []; for (;;) all.push(new Uint8Array(1e6));
  }`;
  await expect(check(growing, release)).rejects.toThrow(/The code needs more than 32 MB/);
  expect(await json(getThenDelete, `${release} --clients 2`)).toMatchObject({ kind: 'violated' });
});

test('lock code that never ran exits with 3, unless --entry has left it out', async () => {
  const source = `${lock()}\nexport const steal = (redis, key) => redis.del(key);`;
  const codeWith = (...flags) => lab(['check', '--program', saved(source), '--clients', '1', ...flags], () => {});
  expect([await codeWith(), await codeWith('--strict'), await codeWith('--strict', '--entry', 'withLock')]).toEqual([
    0, 3, 0,
  ]);
  expect(await json(source, '--clients 1 --property one-believer')).toMatchObject({
    headline: 'Partly checked: steal never ran',
    uncalled: ['steal'],
    unrun: [{ name: 'steal', file: null, line: 11 }],
  });
});

test('a key’s prefix from a setting passes --strict on a stated condition, and the host’s name does not', async () => {
  const keyedBy = (name) => `import Redis from 'ioredis';
    const redis = new Redis(process.env.REDIS_URL);
    const prefix = process.env.${name} ?? 'lock';
    export async function withLock(name, work) {
      const key = prefix + ':' + name;
      const token = crypto.randomUUID();
      if (!(await redis.set(key, token, 'PX', 30000, 'NX'))) throw new Error('busy');
      try { return await work(); } finally { ${drop}; }
    }`;
  const headline = 'No bug found (if LOCK_PREFIX is the same in all processes)';
  const { code, lines } = await told(keyedBy('LOCK_PREFIX'), '--strict');
  expect([code, lines[0]]).toEqual([0, headline]);
  expect(await json(keyedBy('LOCK_PREFIX'), '--clients 1 --property one-believer')).toMatchObject({
    sharedSettings: ['LOCK_PREFIX'],
    headline: expect.stringContaining('(if LOCK_PREFIX is the same in all processes)'),
    gaps: [],
  });
  expect((await told(keyedBy('HOSTNAME'), '--clients 1 --strict')).code).toBe(3);
});
