// @module-tag slow
import { expect, test } from 'vitest';
import { nodeInterpreter, outcomeOf } from '../interpreter.fixture.ts';
import { getThenDelete, lock, release, renew, take } from '../locks.fixture.ts';

const interpreter = await nodeInterpreter();
const del = 'await redis.del(key);';
const asOwner = (value) =>
  lock({ before: take.replace('id', value), after: release.replace('key, id', `key, ${value}`) });
const renewing = (call, every = 'ttl / 3', after = `clearInterval(timer); ${release}`) =>
  lock({ before: `${take}\n  const timer = setInterval(() => ${call}, ${every});`, after });
const expire = 'await redis.pexpire(key, ttl);';
const setnx = 'if (!(await redis.setnx(key, id))) return false;';
const deadline = (takeOver) =>
  lock({
    before: `const mine = Date.now() + ttl + id;
  if (!(await redis.setnx(key, mine))) {
    const old = await redis.get(key);
    if (!(parseInt(old, 10) < Date.now())) return false;
    ${takeOver}
  }`,
    after: release.replace('key, id', 'key, mine'),
  });

test.each([
  ['blind-release', 7, 'only-owner-releases pause', lock({ after: del })],
  ['blind-release', 7, 'only-owner-releases pause', lock({ after: `if (await redis.exists(key)) ${del}` })],
  ['blind-release', 7, 'one-believer none', lock({ before: '', work: `${take} await work();`, after: del })],
  ['checked-release', 8, 'only-owner-releases delay', getThenDelete],
  ['early-release', 5, 'one-believer none', lock({ work: 'return work();' })],
  ['failed-release', 7, 'nobody-stuck none', lock({ after: release.replace('key, id', 'key, "x"') })],
  ['same-owner', 3, 'only-owner-releases pause', asOwner('process.pid')],
  ['shared-owner', 3, 'only-owner-releases pause', `const me = crypto.randomUUID(); ${asOwner('me')}`],
  ['no-expiry', 3, 'nobody-stuck crash', lock({ before: setnx })],
  ['late-expiry', 3, 'nobody-stuck crash', lock({ before: `${setnx}\n${expire}` })],
  ['late-expiry', 3, 'nobody-stuck loss', lock({ before: `${setnx}\n${expire}` })],
  [
    'refused-expiry',
    4,
    'only-owner-renews none',
    lock({ before: `const won = await redis.setnx(key, id);\n${expire} if (!won) return false;` }),
  ],
  [
    'stray-expiry',
    4,
    'only-owner-renews pause',
    lock({
      before: `if (!(await redis.setnx(key, id))) return redis.pexpire(key, ttl, 'NX').then(() => false);\n${expire}`,
    }),
  ],
  ['removed-expiry', 4, 'nobody-stuck crash', renewing("redis.set(key, id, 'XX')", 2000)],
  ['blind-renewal', 4, 'only-owner-renews pause', renewing('redis.pexpire(key, ttl)')],
  ['late-renewal', 4, 'one-believer longWork', renewing(renew, 'ttl * 1.5')],
  ['endless-renewal', 4, 'nobody-stuck loss', renewing(renew, 'ttl / 3', `${release} clearInterval(timer);`)],
  [
    'late-token',
    4,
    'rising-tokens pause',
    lock({ before: `${take}\nconst n = await redis.incr('n');`, work: 'await work(n);' }),
  ],
  ['clock-token', 5, 'rising-tokens clockJump', lock({ work: 'await work(Date.now());' })],
  ['ignored-reply', 3, 'one-believer none', lock({ before: "await redis.set(key, id, 'PX', ttl, 'NX');" })],
  ['ignored-error', 5, 'one-believer loss', lock({ before: `try {\n${take}\n} catch {}` })],
  [
    'ignored-timeout',
    3,
    'one-believer delay',
    lock({
      before: take.replace(
        /await (.+)\)\) return/,
        'await Promise.race([$1, new Promise((done) => setTimeout(done, 3000, true))]))) return',
      ),
    }),
  ],
  [
    'shared-state',
    3,
    'one-believer none',
    `let isMine = false; ${lock({ before: `if (isMine) { await work(); return true; }\n${take} isMine = true;`, after: `isMine = false; ${release}` })}`,
  ],
  ['clocks', 7, 'one-believer clockJump', deadline('await redis.set(key, mine);').replace(' + id', '')],
  ['takeover', 7, 'one-believer loss', deadline('await redis.set(key, mine);').replace(' + id', '')],
  [
    'blind-release',
    7,
    'only-owner-releases pause',
    lock({ after: release.replace('key, id', 'key, await redis.get(key)') }),
  ],
  ['not-awaited', 3, 'one-believer none', lock({ before: take.replace('await', '') })],
  ['no-lock', 5, 'one-believer none', lock({ before: '', after: '' })],
  [
    'look-then-set',
    4,
    'no-lost-update none',
    lock({ before: 'if (await redis.exists(key)) return false;\nawait redis.setex(key, 30, 1);', after: del }),
  ],
  ['look-then-set', 3, 'one-believer none', lock({ before: 'await redis.set(key, Date.now() + id);', after: del })],
  ['clocks', 7, 'one-believer clockJump', deadline('if ((await redis.getset(key, mine)) !== old) return false;')],
  ['takeover', 4, 'one-believer none', lock({ before: `if (await redis.exists(key))\n${del}\n${take}` })],
  ['wrong-unit', 3, 'nobody-stuck crash', lock({ before: take.replace('PX', 'EX') })],
])('%s is found in line %i, from a run that breaks %s', (cause, line, goal, source) => {
  const [guarantee, trouble] = goal.split(' ');
  const outcome = outcomeOf(interpreter, source, [{ guarantee, trouble }]);
  expect(outcome.findings?.[0]?.blame ?? outcome).toMatchObject({ cause, line });
});
