// The site's use of a language model, with a real database and a fake server.
// @module-tag slow
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { fakeKey, startFakeModel } from '#lib/node/model/fake-server.fixture.ts';
import { mergeGuest } from '#lib/node/server/account/merge-guest.ts';
import { openSite } from '#lib/node/server/fresh-site.fixture.ts';
import { offeredModel, saveConsent } from '#lib/node/server/model/consent.ts';
import { openableCases } from '#lib/node/server/practice/mocks.ts';
import { withRequest } from '#lib/node/server/request/this-request.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { setModelSources } from '#lib/node/settings/model-settings.ts';
import { transact } from '#lib/node/store/database.ts';
import { saveModelCheck } from '#lib/node/store/site/passed-models.ts';
import { topics } from '#lib/practice/interview/mock.ts';
import { answerIdOf } from '#lib/practice/interview/own-words.ts';
import { replyFor } from '#lib/practice/model/reply.fixture.ts';
import { saveAnswer } from '../../practice/interview-actions.ts';
import { askInterviewer } from '../../practice/mock-actions.ts';
import { POST } from './route.ts';

vi.mock('next/headers', () => import('#lib/node/server/request/next-headers.fixture.ts'));

const fake = await startFakeModel();
Object.assign(process.env, fake.env, { LLM_LEARNER_PER_DAY: '2', LLM_SITE_PER_DAY: '3', LLM_AT_ONCE: '1' });
const site = await openSite();
beforeEach(async () => {
  await transact('limits', ({ prisma }) => prisma.throttle.deleteMany());
  await saveModelCheck(fake.model.id, true, Date.now());
  await newGuest();
});
afterEach(async () => {
  fake.reset();
  // A reading releases its leases after it is stored. The daily counts last much longer than they do.
  const until = { gt: new Date(), lt: new Date(Date.now() + 60_000) };
  await expect.poll(() => site.db.throttle.count({ where: { until } }), { timeout: 20_000 }).toBe(0);
});
afterAll(() => site.close().then(fake.close));

async function newGuest(): Promise<void> {
  site.cookies.clear();
  await saveConsent({ modelId: fake.model.id, isAllowed: true });
}

async function post(body: object, address = '192.0.2.1') {
  const request = new Request('http://localhost:3000/api/model', { method: 'POST', body: JSON.stringify(body) });
  return (await withRequest({ address }, () => POST(request))).json();
}

/** The same words twice in a row would be one attempt. */
let answers = 0;

async function answer() {
  answers += 1;
  const id = randomUUID();
  await saveAnswer({
    id,
    questionId: 'booking',
    text: `One update takes the seat only if it is still free. This is try ${answers}.`,
    seconds: 9,
  });
  const { interview } = await site.db.attempt.findUniqueOrThrow({ where: { id } });
  return { questionId: 'booking', attemptId: id, answerId: answerIdOf(JSON.parse(interview)) };
}

async function outcomeOf(wanted: object, address?: string): Promise<string> {
  await expect.poll(async () => (await post(wanted, address)).kind, { timeout: 20_000 }).toMatch(/read|failed/);
  const { kind, failure } = await post(wanted, address);
  return failure ?? kind;
}

test('the model picks a fact of ours for a clarifying question', async () => {
  const [{ key: caseKey, facts }] = openableCases;
  const text = 'And how is it with the other thing?';
  fake.reply = () => JSON.stringify({ topics: [topics[2]], fact: 'We run on the moon.' });
  const picked = await post({ caseKey, text });
  expect(picked).toEqual({ kind: 'picked', topics: [topics[2]] });
  expect(await askInterviewer({ caseKey, inquiry: { text, topics: picked.topics } })).toMatchObject({
    facts: [{ text: facts[topics[2]] }],
  });
});

test.each([
  ['the model has failed its check', () => saveModelCheck(fake.model.id, false, Date.now())],
  ['the learner has declined', () => saveConsent({ modelId: fake.model.id, isAllowed: false })],
  ['the learner has allowed another model', () => saveConsent({ modelId: '0'.repeat(32), isAllowed: true })],
  ['the learner was not asked', () => site.cookies.clear()],
])('nothing is sent if %s', async (_, arrange) => {
  await arrange();
  expect(await outcomeOf(await answer())).toBe('off');
  expect(await outcomeOf({ caseKey: openableCases[0].key, text: 'How many?' })).toBe('off');
  expect(fake.requests).toEqual([]);
});

test('many requests pay once, and neither the learner’s ids nor the key go astray', async () => {
  const wanted = await answer();
  expect(await Promise.all([1, 2, 3].map(() => outcomeOf(wanted)))).toEqual(['read', 'read', 'read']);
  expect(fake.requests).toHaveLength(1);
  const { id } = await viewer();
  for (const own of [id, wanted.attemptId, '192.0.2.1']) expect(JSON.stringify(fake.requests)).not.toContain(own);
  const seen = [await post(wanted), await offeredModel(id), await site.everything()];
  expect(JSON.stringify(seen, (_, value) => (typeof value === 'bigint' ? 0 : value))).not.toContain(fakeKey);
  await newGuest();
  expect(await post(wanted)).toEqual({ kind: 'failed', failure: 'stale' });
});

test('a failure is stored in our own words, logged without the key, and is not paid for again', async () => {
  fake.reply = () => Response.json({ error: { message: `Unknown: ${fakeKey}` } }, { status: 401 });
  const wanted = await answer();
  await outcomeOf(wanted);
  expect((await post(wanted)).interview.readings).toMatchObject([{ failure: 'The model’s server refused the key.' }]);
  expect(vi.mocked(console.error).mock.calls.splice(0)).toEqual([
    ['fake-70b: The model’s server refused the key. The server says: “Unknown: …”'],
  ]);
  expect(fake.requests).toHaveLength(1);
});

test('after “busy” the same words are read again, at the cost of a request, but a reading is never replaced', async () => {
  fake.reply = () => new Response('', { status: 503 });
  const wanted = await answer();
  await outcomeOf(wanted);
  expect(vi.mocked(console.error).mock.calls.splice(0)).toEqual([['fake-70b: The model is busy.']]);
  fake.reset();
  await post({ ...wanted, isRetry: true });
  await outcomeOf(wanted);
  const { interview } = await post({ ...wanted, isRetry: true });
  expect(interview.readings).toMatchObject([{ points: { 'conditional-update': { result: 'right' } } }]);
  expect(fake.requests).toHaveLength(1);
  expect(await outcomeOf(await answer())).toBe('learner-limit');
});

test('a running site uses a model that is written into .env later, once it has passed', async () => {
  const file = path.join(mkdtempSync(path.join(os.tmpdir(), 'fencepost-model-')), '.env');
  onTestFinished(() => {
    setModelSources({ given: fake.env, files: [] });
    rmSync(path.dirname(file), { recursive: true });
  });
  setModelSources({ given: { LLM_API_KEY: fakeKey }, files: [file] });
  const wanted = await answer();
  expect(await outcomeOf(wanted)).toBe('off');
  for (const [address, name, outcome] of [
    ['no address', 'fake-70b', 'off'],
    [fake.model.baseUrl, 'unchecked', 'off'],
    [fake.model.baseUrl, 'fake-70b', 'read'],
  ]) {
    writeFileSync(file, `LLM_BASE_URL=${address}\nLLM_MODEL=${name}\nLLM_API_KEY=overruled`);
    expect(await outcomeOf(wanted)).toBe(outcome);
  }
  expect(fake.requests).toMatchObject([{ headers: { authorization: `Bearer ${fakeKey}` } }]);
});

test('the daily limits hold for a learner, for new guests and for the site', async () => {
  const next = async (address?: string) => outcomeOf(await answer(), address);
  expect([await next(), await next(), await next('192.0.2.9')]).toEqual(['read', 'read', 'learner-limit']);
  await newGuest();
  expect([await next(), await next('192.0.2.2'), await next('192.0.2.3')]).toEqual([
    'address-limit',
    'read',
    'site-limit',
  ]);
  expect(fake.requests).toHaveLength(3);
});

test('while the model hangs, answers are saved and further requests wait for its slot', async () => {
  fake.hold();
  expect(await post(await answer())).toEqual({ kind: 'waiting' });
  expect(await post(await answer())).toEqual({ kind: 'waiting' });
  await newGuest();
  const other = await answer();
  expect(await post(other)).toEqual({ kind: 'busy' });
  fake.release();
  expect(await outcomeOf(other)).toBe('read');
  expect(fake.requests).toHaveLength(2);
});

test('a flaw that arrives after the cards were made becomes a card too', async () => {
  fake.reply = (prompt) => replyFor(prompt, { 'conditional-update': 'flawed' });
  const wanted = await answer();
  // The next answer makes the cards of the unfinished one.
  await answer();
  await outcomeOf(wanted);
  expect((await post(wanted)).interview.cards).toContain('conditional-update');
  const cards = await site.db.cardState.findMany({ where: { userId: (await viewer()).id } });
  expect(cards.map(({ cardId }) => cardId).join()).toContain('conditional-update');
});

test.each([true, false])('signing in keeps a refusal, when the guest’s choice is %s', async (isAllowed) => {
  await saveConsent({ modelId: fake.model.id, isAllowed: !isAllowed });
  const account = await viewer();
  site.cookies.clear();
  await saveConsent({ modelId: fake.model.id, isAllowed });
  await mergeGuest((await viewer()).id, account.id);
  expect(await offeredModel(account.id)).toMatchObject({ isAllowed: false });
});

test('a request cannot name an address', async () => {
  expect(await post({ ...(await answer()), baseUrl: fake.model.baseUrl })).toMatchObject({ kind: 'bad-input' });
});
