// @module-tag slow
import { expect, test } from 'vitest';
import { firstVerdictOf } from '../verdicts.fixture.ts';
import { client, drop, fresh, take } from './locks.fixture.ts';

const connection = `${client} export { redis };
export const isUp = () => redis.status === 'ready';
export async function getRedis() { await null; if (redis.status !== 'ready') return null; return redis; }
export async function put(key, token) { return ${take}; }
export async function tryPut(key, token) { try { return Boolean(${take}); } catch { return null; } }
export async function putOrPass(key, token) { if (redis.status !== 'ready') return 'OK'; return ${take}; }`;
const refusal = `if (!(${take})) return null;`;

test.each([
  ['a test of the connection', 'line 3', `if (!db.isUp()) return fn();\n${refusal}`],
  ['a missing client', 'line 4', `const link = await db.getRedis();\nif (!link) return fn();\n${refusal}`],
  ['a skipped acquire', 'line 3', `if (db.isUp()) {\n${refusal} }`],
  ['a caught error', 'line 4', 'try { if (!(await db.put(key, token))) return null; }\ncatch { return fn(); }'],
  ['a reported error', 'line 3', 'if ((await db.tryPut(key, token)) === false) return null;'],
  ['a grant by the connection’s file', 'db.js:6', 'if (!(await db.putOrPass(key, token))) return null;'],
])('a fallback after %s is at %s', (_, place, start) => {
  const source = `import * as db from './db.js'; const { redis } = db;
    export async function withLock(key, fn) { ${fresh}
    ${start}
    try { return await fn(); } finally { ${drop}; } }`;
  expect(firstVerdictOf({ source, imported: { 'db.js': connection } }).headline).toMatch(`1 bug, ${place}:`);
});
