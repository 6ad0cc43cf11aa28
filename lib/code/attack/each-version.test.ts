// @module-tag slow
import { expect, test } from 'vitest';
import { around, behaviourOf, refusalOf } from '../entry/locks.fixture.ts';
import { openLock } from '../entry/open-lock.ts';
import { nodeInterpreter } from '../interpreter.fixture.ts';
import { answersTo } from '../search/goals.ts';
import { programOf, realTtl } from '../search/program.ts';
import { usualStages } from '../search/stages.ts';
import { verdictOf } from '../verdict/verdict.ts';
import { checkEachVersion } from './each-version.ts';
import { outcomeOf } from './outcome.ts';

const interpreter = await nodeInterpreter();

function checked(source, versions) {
  const files = { source, nodeRedis: versions && { versions, reason: 'the test says so' } };
  const locks = [];
  const steps = checkEachVersion(openLock(interpreter, files), files, function* ({ lock }) {
    locks.push(lock);
    const program = programOf(lock.sandbox, realTtl);
    const stages = usualStages(15_000, 0).slice(0, 1);
    const answers = yield* answersTo(program, [{ guarantee: 'one-believer', trouble: 'none' }], { stages }, () => true);
    return { ...outcomeOf(program, answers), reading: lock.reading };
  });
  let step = steps.next();
  while (!step.done) step = steps.next();
  for (const { sandbox } of locks) sandbox.close();
  const { outcome } = step.value;
  return {
    headline: outcome.kind === 'rejected' ? 'No verdict' : verdictOf(outcome).headline,
    client: outcome.reading.client,
    notes: outcome.reading.notes.join('\n'),
    searched: locks.map(({ version }) => version),
  };
}

const lock = (hasWon, release = 'client.del(key)') => `const client = require('redis').createClient();
  exports.acquire = async (key) => ${hasWon};
  exports.release = (key) => ${release};`;
const usual = "client.set(key, 'a', { NX: true, PX: 9000 })";
const notFalse = lock("(await client.multi().setNX(key, 'a').expire(key, 9, 'NX').exec())[0] !== false");

test('the project’s version decides, and the answer says why', () => {
  expect(checked(notFalse, [5]).headline).toMatch(/^1 bug[^(]*$/);
  expect(checked(notFalse, [4])).toMatchObject({
    headline: 'No bug found',
    client: 'node-redis',
    notes: 'Used node-redis 4, since the test says so.',
  });
});

test.each([
  ['5 or 6', '4', notFalse],
  ['4', '5 or 6', lock("client.set(key, 'a', { condition: 'NX', PX: 9000 })")],
])('a bug with %s counts, although there is none with %s', (wrong, right, source) => {
  const { headline, notes } = checked(source);
  expect(headline).toMatch(new RegExp(`^1 bug.*\\(found with node-redis ${wrong}\\)$`));
  expect(notes).toContain(`With node-redis ${right}, the search found no bug.`);
});

test('an acquire that never throws with the project’s version has a bug', () => {
  const source = lock("{ if ((await client.setNX(key, 'a')) === false) throw new Error('busy'); }");
  expect(checked(source, [5])).toMatchObject({ headline: expect.stringMatching(/^1 bug/), searched: [5] });
});

test('versions whose differences the code never meets share one search', () => {
  expect(checked(lock(usual))).toMatchObject({ headline: 'No bug found', searched: [6] });
});

test.each([
  ['a boolean', '5 or 6', 'node-redis', lock("(await client.setNX(key, 'a')) === true")],
  ['a method', '5 or 6', 'node-redis', lock(usual, 'client.executeIsolated((own) => own.del(key))')],
  [
    'a callback',
    '4, 5 or 6',
    'node-redis 3',
    lock("require('util').promisify(client.set).call(client, key, 'a', 'PX', 9000, 'NX')"),
  ],
])('a version that lacks %s which the code needs is named, and not counted', (_, versions, client, source) => {
  const notes = expect.stringContaining(`With node-redis ${versions}, the code cannot run`);
  expect(checked(source)).toMatchObject({ headline: 'No bug found', client, notes });
});

test('a wrapper in the file is tried with each version too', () => {
  const source = `${lock("(await client.setNX(key, 'a')) === true")}
    async function fencepost({ key }, work) { if (await exports.acquire(key)) await work().then(() => client.del(key)); }`;
  expect(checked(source)).toMatchObject({ headline: 'No bug found', searched: [6, 4] });
});

test('there is no verdict if one version leads to code that cannot be checked', () => {
  const source = lock(
    "{ const won = await client.setNX(key, 'a'); if (won === false) await client.blPop(key, 1); return won; }",
  );
  expect(checked(source).headline).toBe('No verdict');
});

test('a client that is not imported comes from the dependencies, or else from the calls, and is called assumed', () => {
  const source = `import { redis } from '@/redis'; const hint = "{ NX: true }";
    export async function withLock(key, fn) { ${around.replace(/eval\(.*token\)/, 'del(key)')} }`;
  expect(behaviourOf(source)).toMatchObject({
    isRight: true,
    notes: [expect.stringMatching(/^Assumed.*ioredis, since the calls/)],
  });
  expect(behaviourOf({ source, dependencies: ['redis'] })).toMatchObject({
    isRight: false,
    notes: [expect.stringMatching(/^Assumed.*node-redis, since package.json/)],
  });
});

test.each([
  ['bytes that are not text', lock(usual.replace("'a'", 'Buffer.from([255])'))],
  [
    'option typeMapping',
    lock(usual).replace('createClient()', 'createClient({ commandOptions: { typeMapping: {} } })'),
  ],
])('there is no verdict with %s', (words, source) => {
  expect(refusalOf({ source, nodeRedis: { versions: [6], reason: '' } }).message).toContain(words);
});
