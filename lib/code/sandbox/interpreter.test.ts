import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { CodeError, lineOf } from '#lib/lock/index.ts';
import { nodeInterpreter } from '../interpreter.fixture.ts';
import { openSandbox } from './interpreter.ts';

const interpreter = await nodeInterpreter();
const lock = (body) =>
  `export async function withLock(ctx, work) {\n  const { redis, key, id, ttl } = ctx;\n  ${body}\n}`;

/** What the code does after its call and these answers. */
function play(source, answers = [], who = 'A') {
  const sandbox = openSandbox(interpreter, source);
  try {
    const turns = [{ call: who }, ...answers.map((value, at) => ({ number: at + 1, value }))];
    return sandbox.codeWith(30).play(
      who,
      turns.map((answer) => ({ answer, clock: { wall: 5000, monotonic: 7 } })),
    );
  } finally {
    sandbox.close();
  }
}
const sent = (source, answers, who) =>
  play(source, answers, who).actions.flatMap(({ calls = [] }) => calls.map((call) => call.join(' ')));
function faultOf(source, answers) {
  try {
    play(source, answers);
  } catch (error) {
    if (error instanceof CodeError) return `${lineOf(error)}: ${error.message}`;
    throw error;
  }
  return null;
}

test('every way to read a clock gets the time of the turn', () => {
  const source = lock('redis.get([Date.now(), +new Date(), ctx.now(), performance.now()].join());');
  expect(sent(source)).toEqual(['GET 5000,5000,5000,7']);
});

test.each([
  [
    'TypeScript',
    'import type Redis from "ioredis";\nexport const withLock = async <T>(ctx: { redis: Redis }) => ctx.redis.get("k" as string);',
  ],
  [
    'CommonJS',
    'const { randomUUID } = require("node:crypto");\nmodule.exports = { withLock: (ctx) => ctx.redis.get("k") };',
  ],
  [
    'a default export and its own client',
    'import Redis from "ioredis"; const redis = new Redis();\nexport default () => redis.get("k");',
  ],
  [
    'a mark and the line ends of Windows',
    '\uFEFF// A lock\r\nexport function withLock(ctx) { ctx.redis.get("k"); }\r\n',
  ],
])('a file with %s runs, and keeps its lines', (_, source) => {
  expect(play(source).actions[0]).toMatchObject({ calls: [['GET', 'k']], line: 2 });
});

test('random values are the same in each run, and differ between clients', () => {
  const source = lock('redis.get(crypto.randomUUID()); redis.get(Math.random());');
  const a = sent(source, [], 'A');
  const b = sent(source, [], 'B');
  expect(sent(source, [], 'A')).toEqual(a);
  expect(a.filter((one) => b.includes(one))).toEqual([]);
});

test('only code that looks at a clock is said to', () => {
  expect([play(lock('redis.get(key);')).readsClock, play(lock('new Date();')).readsClock]).toEqual([false, true]);
});

test.each([
  ['foo(;', /^3: SyntaxError: Unexpected “;”/],
  ['redis.get(‘lock’);', /^3: SyntaxError: this line has curly quotes/],
  ['let a; let a;', /^3: SyntaxError/],
  ['while (true) {}', /^3: This loop never ends/],
  ['for (;;) try { while (true); } catch {}', /^3: This loop never ends/],
  ['while (true) await null;', /^3: This loop never ends/],
  ['const all = []; for (;;) all.push(new Array(100000).fill(1));', /^3: The code needs more than 32 MB/],
  ['const again = () => again() + 1; again();', /^3: This function calls itself/],
  ['await fetch("/");', /^3: ReferenceError: 'fetch' is not defined/],
  ['require("node:fs");', /^3: “node:fs” cannot be imported/],
  ['Object.prototype.toJSON = () => 1;', /^3: TypeError/],
  ['await redis.setNX(key, id);', /^3: The client has no “setNX”/],
  [`/* ${'x'.repeat(64_000)} */`, /^null: The code is longer than 64,000 characters/],
])('bad code gets one line with its place: %#', (body, line) => {
  expect(faultOf(lock(body))).toMatch(line);
});

test('an error of Redis names the line of its command, and an error of the code’s own ends only the call', () => {
  expect(faultOf(lock('await redis.incr(key);'), [{ error: 'ERR no' }])).toBe('3: Redis answers: ERR no');
  expect(faultOf(lock('await redis.set(key, id, { NX: true });'), [{ error: 'ERR syntax error' }])).toMatch(
    /^3: ioredis takes options as arguments/,
  );
  expect(play(lock('throw new Error("busy");')).actions).toEqual([{ do: 'return', by: 'A', value: null, line: 3 }]);
});

test('code with any piece cut out runs or gets one line', { tags: 'slow' }, async () => {
  const source = lock(
    'if (await redis.set(key, id, "PX", ttl)) { try { await work(1); } finally { redis.del(key); } }',
  );
  const cut = fc
    .tuple(fc.nat(source.length), fc.nat(12))
    .map(([at, length]) => source.slice(0, at) + source.slice(at + length));
  await fc.assert(
    fc.property(cut, (text) => void expect(faultOf(text, ['OK']) ?? 'runs').toMatch(/^.{4,240}$/)),
    { seed: 1, numRuns: 100 },
  );
});
