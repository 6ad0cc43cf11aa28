// @module-tag slow
import { expect, test } from 'vitest';
import { client, drop, filesOf, fresh, take } from '../entry/locks.fixture.ts';
import { firstVerdictOf } from '../verdicts.fixture.ts';

const headlineOf = (body, head = '') =>
  firstVerdictOf(`${client} ${head} const sleep = (ms) => new Promise((wake) => setTimeout(wake, ms));
export async function withLock(key, job) { ${fresh} const attempt = () => job();
  const free = async () => { ${drop}.catch(() => {}); };
  if (!(${take})) return null;
  ${body}
}`).headline;
const afterRelease = (handler, first = 'attempt()') => `return ${first}.finally(free).catch(${handler});`;
const tries = (count, handler) =>
  `try { for (let i = 1; ; i++) try { return await attempt(); } catch (error) { if (i === ${count}) throw error; ${handler} } }
  finally { await free(); }`;
const ifBusy = (again) => `(error) => { if (error.code !== 'BUSY') throw error; return ${again}; }`;
const loop = (handler) =>
  `for (;;) try { return await attempt(); } catch (error) { ${handler} } finally { await free(); }`;

test.each([
  ['after the release', afterRelease('attempt')],
  ['as a handler itself', afterRelease('job')],
  ['an hour after the call has returned', afterRelease('() => { setTimeout(attempt, 3_600_000); }')],
  ['while the release is on its way', 'return attempt().finally(() => { free(); }).catch(attempt);'],
  ['in a loop that releases each time', loop('')],
  ['only at its fifth try', tries(5, 'if (i === 4) await free();')],
  ['after a wait that outlasts the lease', tries(2, 'await sleep(10_000);')],
])('work that runs again %s is a bug', (_, body) => {
  expect(headlineOf(body)).toMatch(/^1 bug(, line \d)?: work that throws runs again without the lock$/);
});

test.each([
  ['under a new lock', afterRelease('() => withLock(key, job)')],
  ['whatever a new acquire answers', afterRelease(`async () => { ${take}; return attempt().finally(free); }`)],
  ['more often than a run follows', tries(1000, '')],
  ['after a certain error', afterRelease(ifBusy('attempt()'))],
  ['under another name', `const again = job; ${afterRelease(ifBusy('again()'))}`],
  ['without a call of its own', afterRelease(ifBusy('sleep(1).then(job)'), 'Promise.resolve().then(job)')],
  ['if a handler ends', loop("if (error.code !== 'BUSY') throw error;")],
  ['if a handler continues', loop("if (error.code === 'BUSY') continue; else throw error;")],
])('work that runs again %s is partly checked', (_, body) => {
  expect(headlineOf(body)).toMatch(/^Partly checked: .*(never ran|runs the work again)/);
});

test('work that is handed to a package after its error does not pass', () => {
  expect(headlineOf(afterRelease('() => retry(job)'), "import retry from 'p-retry';")).not.toMatch(/^No bug/);
});

test.each([
  ['at once', tries(3, '')],
  ['after short waits', tries(3, 'await sleep(100);')],
])('work that runs again %s under the same lock passes', (_, body) => {
  expect(headlineOf(body)).toBe('No bug found');
});

test('a lock that stays after the last try is a bug', () => {
  expect(headlineOf('await attempt().catch(attempt); await free();')).toMatch(/^1 bug.*(stays|release)/);
});

const recover = (parameters) =>
  `function recover(${parameters}) { if (error.code === 'BUSY') return fn(); throw error; }`;
const retry = (isLast) => `async function retry(fn) {
  for (let i = 0; ; i++) try { return await fn(); } catch (error) { if (${isLast}) throw error; } }`;

test.each([
  ['around the release', 'return retry(() => attempt().finally(free));', retry("error.code !== 'BUSY'")],
  ['in a handler', afterRelease('(error) => recover(error, job)'), recover('error, fn')],
  ['with options', afterRelease('(error) => recover({ error, fn: job })'), recover('{ error, fn }')],
  [
    'behind another',
    afterRelease('(e) => pass(job, e)'),
    `${recover('error, fn')} const pass = (f, e) => recover(e, f);`,
  ],
])('work that a helper %s may run again is partly checked', (_, body, head) => {
  expect(headlineOf(body, head)).toMatch(/^Partly checked: .*never ran/);
});

test.each([
  ['{ recover as again }', 'export'],
  ['again', 'export default'],
])('the work is followed into a helper that is imported as %s', (names, exported) => {
  const source = `${client} import ${names} from './helper.js';
export async function withLock(key, job) { ${fresh} if (!(${take})) return null;
  return job().finally(async () => { ${drop}; }).catch((error) => again(error, job)); }`;
  const imported = { 'helper.js': `${exported} ${recover('error, fn')}` };
  expect(firstVerdictOf(filesOf({ source, imported })).headline).toMatch(/^Partly checked: .*never ran/);
});

test.each([
  ['tests the result', 'let r; do { r = await attempt().finally(free); } while (r?.retry);'],
  ['returns early', 'for (;;) { const r = await attempt().finally(free); if (!r?.retry) return r; }'],
  ['continues', 'for (;;) { const r = await attempt().finally(free); if (r?.retry) continue; return r; }'],
  [
    'tests the error',
    'let e; do { try { return await attempt().finally(free); } catch (x) { e = x; } } while (e.code);',
  ],
])('work in a loop that %s is partly checked', (_, body) => {
  expect(headlineOf(body)).toBe('Partly checked: the repeat of the work at line 5 never ran');
});

test('a helper that tries the work again under the same lock passes', () => {
  expect(headlineOf('try { return await retry(attempt); } finally { await free(); }', retry('i > 1'))).toBe(
    'No bug found',
  );
});

test.each([
  ['in each round passes', `held = ${take};`, /^No bug found$/],
  ['only once is partly checked', `if (!held) held = ${take};`, /^Partly checked: the repeat/],
])('a loop that takes the lock %s', (_, taking, headline) => {
  const source = `${client} export async function withLock(key, job) { ${fresh} let held, r;
  do { ${taking} if (!held) return null; try { r = await job(); } finally { ${drop}; } } while (r?.retry); }`;
  expect(firstVerdictOf(source).headline).toMatch(headline);
});
