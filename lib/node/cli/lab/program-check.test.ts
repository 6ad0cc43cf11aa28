import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { getThenDelete, lock, take } from '#lib/code/locks.fixture.ts';
import { Mistake } from '../mistake.ts';
import { lab } from './index.ts';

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
  expect(lines.at(-1)).toMatch(/^ +\d+ ms {2}deliver A→redis: DEL lock {2}\(line 8\)$/);
});

test('flags change the search, and the bounds say so', async () => {
  const small = '--clients 2 --network 1-1 --property one-believer';
  expect((await json(lock(), `${small} --fault pause:1=7`)).basis[0]).toBe(
    'Searched 2 clients with messages of 1 ms: 1 pause of 7 ms.',
  );
  for (const flags of ['--hold 40', '--ttl 8', '--fault clockJump:1@redis']) {
    expect((await json(lock(), `${small} ${flags}`)).kind).toBe('violated');
  }
  expect(await json(lock(), `${release} --max-states 100`)).toMatchObject({ kind: 'unknown', stoppedBy: 'states' });
});

test('without a question, each guarantee gets a line, and each bug its run', async () => {
  const lines = await check(
    lock({ before: 'if (!(await redis.setnx(key, id))) return false;', after: '' }).replace(
      'return true',
      'await redis.del(key), await redis.del(key); return true',
    ),
  );
  expect(lines.slice(0, 6)).toEqual([
    'one-believer: violated with no fault',
    'no-lost-update: violated with no fault',
    'only-owner-releases: violated with no fault',
    'only-owner-renews: holds',
    'nobody-stuck: violated with a crash',
    expect.stringMatching(/lock-\d+\.js:5: If the work throws, the lock is not released/),
  ]);
  expect(lines).toContainEqual(
    expect.stringMatching(/^ {2}line 9 +\w runs DEL and gets 1\. That deletes \w’s lock\.$/),
  );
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
  [lock(), '--fault loss:1', /not with loss/],
  [lock(), '--fault crash:1@redis', /not 'redis'/],
  [lock(), '--fault crash:1=5', /has no length/],
  [lock(), '--property one-holder', /one-holder/],
  [lock(), '--property rising-tokens', /no token/],
  [lock(), '--fence writes', /--fence would change nothing/],
  [lock(), '--within 5 --property one-believer', /--within would change nothing/],
  [lock({ work: 'await work(;' }), '', /lock-\d+\.js:5: SyntaxError/],
  [lock({ before: `${take} await redis.lpush(key, id);` }), '', /lock-\d+\.js:3: .*LPUSH/],
  [' '.repeat(90_000), '', /longer than 20,000 characters/],
])('a mistake gets one line: %#', async (source, flags, words) => {
  const error = await check(source, flags).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(Mistake);
  expect(error.message).toMatch(words);
});

test('a missing file and a folder are named', async () => {
  await expect(printed(['check', '--program', 'missing.js'])).rejects.toThrow('there is no file missing.js');
  await expect(printed(['check', '--program', folder])).rejects.toThrow('is not a file');
});
