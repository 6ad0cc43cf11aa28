// @module-tag slow
import { expect, test } from 'vitest';
import { around, client } from '../../entry/locks.fixture.ts';
import { firstVerdictOf } from '../../verdicts.fixture.ts';

const headlineWith = (body, start = '') =>
  firstVerdictOf({
    source: `import { redis } from './db.js'; import { seen, record } from './metrics.js';
      export async function withLock(key, fn) { seen(); ${start} ${around} }`,
    imported: {
      'db.js': `${client} export { redis };`,
      'metrics.js': `import { redis } from './db.js'; import { Gauge } from 'prom-client'; import stats from 'lynx';
        const depth = new Gauge({}); const prefix = 'stats:'; export function seen() {}
        export function record(name, value) { ${body} }`,
    },
  }).headline;
const rarely = 'if (!key) record(key, redis);';

test.each([
  ['a gauge with labels', 'depth.set({ name }, value);', rarely],
  ['a gauge that the lock never sets', 'depth.set(name, value);', ''],
  ['a counter of a package', 'stats.incr(name); stats.timing(name, value);', rarely],
  ['a counter in Redis', "const key = prefix + name; redis.hincrby(key, 'locks', 1); redis.expire(key, 60);", rarely],
])('%s is no lock code', (_, body, start) => {
  expect(headlineWith(body, start)).toBe('No bug found');
});

test.each([
  ['redis.del(name);', ''],
  ['redis.expire(name, 1);', ''],
  ['redis.set(name, value);', ''],
  ['name.map(({ prefix }) => redis.expire(prefix, 1));', ''],
  ["value.set(name, '');", rarely],
])('%s is lock code, also in a file of metrics', (body, start) => {
  expect(headlineWith(body, start)).toMatch(/^Partly checked: .*record in metrics.js never ran/);
});
