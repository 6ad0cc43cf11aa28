// @module-tag slow
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { attack } from '../attack/attack.ts';
import { filesOf } from '../entry/locks.fixture.ts';
import { nodeInterpreter, outcomeOf } from '../interpreter.fixture.ts';
import { getThenDelete } from '../locks.fixture.ts';
import { inSandbox } from '../runtime/node/run.fixture.ts';

const interpreter = await nodeInterpreter();
const goals = [{ guarantee: 'one-believer', trouble: 'none' }];
const ENDLESS = /^This loop never ends/;
const TOO_LARGE = /^The code needs more than 32 MB/;

/** The body is on line 3, after the lock has been taken. */
const lock = (body) => `export async function withLock({ redis, key, id, ttl }, work) {
  if (!(await redis.set(key, id, 'PX', ttl, 'NX'))) return false;
  ${body}
  try { await work(); } finally { await redis.del(key); }
}`;
function rejection(body) {
  const { kind, line, words } = outcomeOf(interpreter, lock(body), goals);
  return kind === 'rejected' ? { line, words } : kind;
}

describe('time', () => {
  test.each([
    ['a constructor', 'new (class { constructor() { for (;;); } })();'],
    ['a listener', 'new (require("events"))().on("a", () => { while (true); }).emit("a");'],
    [
      'a listener of a signal',
      'const stop = new AbortController(); stop.signal.onabort = () => { for (;;); }; stop.abort();',
    ],
    ['a client’s callback', 'redis.get(key, () => { while (true); });'],
    ['a timer', 'setTimeout(() => { while (true); }, 1);'],
    ['ticks', 'while (true) await new Promise((next) => process.nextTick(next));'],
  ])('an endless loop in %s is stopped at its line', (_, body) => {
    expect(rejection(body)).toEqual({ line: 3, words: expect.stringMatching(ENDLESS) });
  });

  test.each([
    ['const again = () => process.nextTick(again); again();', ENDLESS],
    ['/(a+)+b/.test("a".repeat(99));', ENDLESS],
    ['const one = new (require("events"))(); one.on("a", () => one.emit("a")).emit("a");', /calls itself/],
    ['require("crypto").createHash("sha1").update("x".repeat(1e7)).digest("hex");', /more than 16 kB/],
    ['let deep = []; for (let i = 0; i < 1e5; i += 1) deep = [deep]; JSON.stringify(deep);', /too deeply|calls itself/],
    ['Buffer.alloc(1e7).toString("hex");', /more than 32 kB/],
    ['require("crypto").randomBytes(1e7);', /more than 16 kB/],
  ])('%s is stopped', (body, words) => {
    expect(rejection(body).words).toMatch(words);
  });

  test('the longest value that may be hashed is within the limit', () => {
    const body = 'log(require("crypto").createHash("sha256").update("x".repeat(16_000)).digest("hex").length);';
    expect(inSandbox(body)).toEqual([[64]]);
  });

  test('the clock stops no turn', () => {
    let now = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 6000));
    onTestFinished(() => clock.mockRestore());
    expect(rejection('for (let i = 0; i < 50_000; i += 1); await redis.lpush(key, id);').words).toMatch(/LPUSH/);
  });
});

test.each([
  ['for (;;);', ENDLESS],
  ['const all = []; await null; for (;;) all.push(new Uint8Array(1e6));', TOO_LARGE],
])('an imported file has the same limits: %s', (body, words) => {
  const source = `import { prepare } from './prepare.js';\n${lock('await prepare();')}`;
  const imported = { 'prepare.js': `export async function prepare() { ${body} }` };
  const steps = attack(interpreter, filesOf({ source, imported }));
  let step = steps.next();
  while (!step.done) step = steps.next();
  expect(step.value).toMatchObject({ kind: 'rejected', words: expect.stringMatching(words) });
});

describe('memory', () => {
  test.each([
    'const all = []; for (;;) all.push(new Array(100_000).fill(1));',
    'globalThis.all = []; for (;;) { all.push(Buffer.alloc(1e6)); await null; }',
    'const all = []; for (;;) all.push({ text: "x".repeat(999) + all.length });',
    'const all = []; redis.get(key, () => { for (;;) all.push(new Uint8Array(1e6)); });',
  ])('that grows after an await gets its message, and the next check works: %s', (body) => {
    expect(rejection(body).words).toMatch(TOO_LARGE);
    expect(outcomeOf(interpreter, getThenDelete, goals).kind).toBe('checked');
  });

  test('a large value within the limit is allowed', () => {
    expect(inSandbox('await ctx.sleep(1); log(new Uint8Array(14e6).length);')).toEqual([[14e6]]);
  });
});
