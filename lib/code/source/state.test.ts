import { expect, test } from 'vitest';
import { compile } from '../sandbox/compile.ts';
import { mayKeepState } from './state.ts';

const keepsState = (head, body) => mayKeepState(compile(`${head}\nexport async function take(key) { ${body} }`).file);

test.each([
  [' const seen = Object.create(null);', 'seen[key] = true;'],
  ['let count = 0;', 'count++;'],
  ['let count = 0;', '{ let count; } --count;'],
  ['let last;', '[last] = [key];'],
  ['let last;', '({ last } = { last: key });'],
  ['let last;', 'for (last of [key]);'],
  ['', 'take.isBusy ||= true;'],
  ['const seen = { a: 1 };', 'delete seen.a;'],
  ['const seen = {};', 'const own = seen; own.a = 1;'],
  ['const seen = {}; const { assign } = Object;', 'assign(seen, { key });'],
  ['const seen = Array.of();', "seen['push'](key);"],
  ['const seen = [];', 'seen[key](1);'],
  ['const seen = new Map();', 'seen.set(key, 1);'],
  ['const seen = {};', 'Reflect.set(seen, key, 1);'],
  ['const count = ((n) => () => (n += 1))(0);', 'count();'],
  ['async function make(start) { let n = start(); return () => n++; }', ''],
  ['class Tries { static #n = 0; n = Tries.#n++; }', 'new Tries();'],
  ['const turns = (function* () { yield 1; })();', 'const [turn] = turns;'],
  ['const second = /./g;', 'second.test(key);'],
  ['', 'globalThis.tries ??= 0;'],
  ['', 'process.env.BUSY = key;'],
  ["import { merge } from 'lodash'; const seen = {};", 'merge(seen, { key });'],
  ['const batch = redis.multi();', 'batch.del(key);'],
  ['', 'await redis.quit();'],
])('after “%s”, “%s” may leave state', (head, body) => {
  expect(keepsState(head, body)).toBe(true);
});

test.each([
  ["import Redis from 'ioredis'; const client = new Redis();", 'await client.set(key, 1);'],
  ['', 'let last; setInterval(() => { last = 1; }); return await key();'],
  ['const usual = { ttl: 9 };', 'let { ttl } = usual; for (let i = 0; i < 3; i++) ttl *= 2; key += ttl;'],
  ['class Busy extends Error { constructor() { super(); this.name = "Busy"; } }', 'throw new Busy();'],
])('after “%s”, “%s” leaves none', (head, body) => {
  expect(keepsState(head, body)).toBe(false);
});
