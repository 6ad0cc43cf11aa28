// What a verdict says about state, renewals, logs and code that never ran.
// @module-tag slow
import { describe, expect, test } from 'vitest';
import { client, drop, fresh, take } from '../entry/locks.fixture.ts';
import { firstVerdictOf } from '../verdicts.fixture.ts';

const lock = ({ head = '', start = '', busy = '', during = '', end = drop }) => `${client} ${head}
export async function withLock(key, fn) { ${fresh}
  ${start}
  if (!(${take})) { ${busy}; throw new Error('busy'); }
  ${during}
  try { return await fn(); } finally { ${end}; }
}`;
const pair = (start, rest) => `${client}
export async function acquire(key) { ${fresh} ${start} return (${take}) ? token : null; }
export async function release(key, token) { ${drop}; }
${rest}`;
const renew = `redis.eval("if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('pexpire', KEYS[1], 9000) end", 1, key, token)`;
const watchdog = (call, ms) =>
  lock({
    during: `let timer = setInterval(async () => { try { await ${call}; } catch {} }, ${ms});`,
    end: `clearInterval(timer); ${drop}`,
  });
const check = (_, files, headline) => expect(firstVerdictOf(files).headline).toMatch(headline);

describe('state between calls', () => {
  const clearing = (test) => lock({ head: 'let seen = 0;', busy: `if (${test}) await redis.del(key)` });
  test.each([
    ['a count of 3', clearing('++seen >= 3'), '1 bug, line 4'],
    ['a count of 50', clearing('++seen >= 50'), '1 bug, line 4'],
    ['the time since the first refusal', clearing('Date.now() - (seen ||= Date.now()) > 4000'), '1 bug, line 4'],
    ['a count that no run reaches', clearing('++seen >= 5000'), 'Partly checked: line 4 never ran'],
  ])('%s', check);
});

test.each([
  [30, 1000],
  [1500, 1],
])('a waiter that works after %i tries, %i ms apart, has a bug', (tries, ms) => {
  const loop = `for (let i = 0; i < ${tries} && !(${take}); i++) await new Promise((wake) => setTimeout(wake, ${ms}));`;
  check('', lock({}).replace(/if \(!.*/, loop), /^1 bug, line 4: . stops waiting and works without the lock$/);
});

describe('a watchdog', () => {
  const late = '1 bug, line 5: A’s lease ends before it is renewed';
  const stopped = '1 bug, line 5: A’s lease ends after one failed renewal';
  test.each([
    ['is days late', watchdog(renew, 1e9), late],
    ['looks first, and is late', watchdog(`redis.get(key) === token && await ${renew}`, 3e6), late],
    ['hides its TypeError', watchdog('redis.pExpire(key, 9000)', 3000), late],
    ['has one try in a lease', watchdog(renew, 6000), stopped],
    [
      'ticks often, but has one try in a lease',
      watchdog(`(++ticks % 20 || ${renew})`, 300).replace('let timer', 'let ticks = 0, timer'),
      stopped,
    ],
    ['stops after an error', watchdog(`${renew}.catch(() => clearInterval(timer))`, 3000), stopped],
    ['has just two tries in a lease', watchdog(renew, 4400), /^No bug found$/],
    ['is empty', watchdog('null', 3000), 'Partly checked: line 5 sets a timer that renews nothing'],
    ['only reports progress', watchdog("redis.set('progress', 1)", 3000), /^No bug found$/],
    [
      'beats only once',
      lock({ during: `const beat = () => ${renew}; await beat(); if (!key) setTimeout(beat, 3000);` }),
      'line 5 sets a timer',
    ],
    ['is too fine for its first lease', watchdog(renew, 3000).replace("'PX', 9000", "'PX', 9e5"), 'The first lease is'],
    ['is fast', watchdog(renew, 100), /^No bug found$/],
    ['is cleared at once', lock({ during: `clearInterval(setInterval(() => ${renew}, 3000));` }), 'line 5 never ran'],
  ])('that %s', check);
});

describe('a lock is partly checked', () => {
  const partly = (_, files, gap) => check(_, files, `Partly checked: ${gap}`);
  test.each([
    [
      'with other functions that lead to a write, but for a cache’s',
      lock({
        head: `const { promisify } = require('util'); const wipe = promisify(redis.del); const seen = new Map();
        export const a = (key) => wipe(key); export const b = (key, fn) => withLock(key, fn).catch(fn);
        export const c = (key) => redis.own(key);
        export const flush = (page) => redis.set('page:' + page, '');
        export const note = (key) => seen.set(key, redis.pttl(key));`,
      }),
      'a, b and c never ran',
    ],
    [
      'with another release after an error',
      lock({}).replace('} finally {', '} catch { return redis.del(key); } {').replace('return await', 'await'),
      'line 6 runs only if',
    ],
    [
      'with a handler for other errors',
      lock({}).replace(/if \(!.*/, "try { $& } catch (error) { if (error.code !== 'ECONNREFUSED') throw error; }"),
      'line 4 never ran',
    ],
    [
      'with a renewal in another file',
      {
        source: lock({ head: "export * from './more.js';" }),
        imported: { 'more.js': 'export const stay = (redis, key) => redis.pexpire(key, 9);' },
      },
      'stay in more.js never ran',
    ],
    [
      'with a key that its caller may give',
      lock({ head: "export const reset = () => redis.del('job:1');" }),
      'reset never ran',
    ],
    ['with a way around it', lock({ start: 'if (process.env.QUICK) return fn();' }), 'line 3 never ran'],
    ['with a grant that no run reaches', pair('if (!up) return token;', 'let up = true;'), 'line 2 never ran'],
    ['with a timer that was left out', `${lock({})}\nsetInterval(() => redis.del('lock'), 500);`, 'line 8 never ran'],
    [
      'with a renewal for its caller',
      pair('', `export const stay = (key, token) => ${renew};`),
      'stay was tried only once',
    ],
    [
      'with an owner from a missing file',
      lock({ head: "import { makeToken } from './ids';" }).replace('crypto.randomUUID', 'makeToken'),
      'makeToken is not in the file',
    ],
    ['with a counter for the work', lock({}).replace('fn()', "fn(await redis.incr('n'))"), 'the number'],
  ])('%s', partly);
});

test('the headline names a client that was guessed from the calls', () => {
  check('', lock({}).replace(client, ''), 'No bug found (if the client is ioredis)');
});

describe('a log decides nothing', () => {
  const logger = `import { AsyncLocalStorage } from 'node:async_hooks'; import settings from 'settings';
    const request = new AsyncLocalStorage(); const shows = (level) => level >= settings.level;
    function warn(text) {
      if (!shows(2)) return;
      const line = { text };
      if (request.getStore()?.id) line.id = request.getStore().id;
      console.warn(line);
    }`;
  const using = (head) => lock({ head, end: `${drop}.catch(() => warn('not released'))` });
  const from = (name) => ({
    source: using(`import { warn } from './${name}';`),
    imported: { [name]: `${logger} export { warn };` },
  });
  test.each([
    ['in a logger’s file', from('log.js'), /^No bug found$/],
    ['in any other file', from('report.js'), /^No bug found$/],
    [
      'beside the lock and a demo',
      `${using(logger)} function main() { withLock('a', warn); } main();`,
      /^No bug found$/,
    ],
    [
      'unless its branch does more',
      using(
        "import settings from 'settings'; function warn(text) { if (settings.strict) throw text; console.warn(text); }",
      ),
      'depends on “settings.strict”',
    ],
  ])('%s', check);
});
