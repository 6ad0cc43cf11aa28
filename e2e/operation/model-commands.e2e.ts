// `check-model` and `grade --model`, with a fake server.
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, test } from '@playwright/test';
import {
  byLabel,
  completion,
  type FakeModel,
  fakeKey,
  startFakeModel,
  withDailyQuota,
} from '#lib/node/model/fake-server.fixture.ts';
import { breakingCase, replyFor } from '#lib/practice/model/reply.fixture.ts';
import { runFencepost } from '../support/site/own-site.ts';

let fake: FakeModel;
let folder: string;
let env: Record<string, string>;
test.beforeEach(async () => {
  fake = await startFakeModel();
  folder = mkdtempSync(path.join(os.tmpdir(), 'fencepost-model-'));
  env = { ...fake.env, DATABASE_URL: `file:${folder}/site.db` };
});
test.afterEach(() => {
  fake.close();
  rmSync(folder, { recursive: true });
});

const refuseKey = () => Response.json({ error: { message: `Unknown: ${fakeKey}` } }, { status: 401 });
const grade = (...flags: string[]) =>
  runFencepost(['grade', 'booking', ...flags], env, 'One update takes the seat only if it is still free.');

// lib/node/model/trial.test.ts has the rules of the check, and browser/practice/model.e2e.ts has an early pass.
test('check-model goes on over three days of 20 requests, and keeps the flaw that was missed', async () => {
  test.slow();
  const prompts: string[] = [];
  const days = [];
  for (let day = 0; day < 3; day += 1) {
    fake.reply = withDailyQuota(20, (prompt) => (prompts.push(prompt) === 1 ? replyFor(prompt) : byLabel(prompt)));
    days.push(await runFencepost(['check-model'], env));
  }
  expect(days.map(({ status }) => status)).toEqual([1, 1, 0]);
  expect(days[0].stdout).toContain('Run this command again to go on after answer 20.');
  expect(days[0].stderr).toMatch(/daily quota.+You exceeded your current quota.+tomorrow/);
  expect(days[0].stdout).toContain(' 1/64 booking');
  expect(days[2].stdout).toMatch(/takes \d+\.\d seconds, 1500 tokens in and 300 out.+Flaws found: 28 of 29\./s);
  expect([prompts.length, new Set(prompts).size]).toEqual([58, 58]);
});

test('a model that praises everything fails after five answers, and then needs the whole check', async () => {
  test.slow();
  fake.reply = replyFor;
  expect(await runFencepost(['check-model'], env)).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('Failed.'),
  });
  expect(fake.requests).toHaveLength(5);
  fake.reset();
  fake.reply = byLabel;
  expect(await runFencepost(['check-model'], env)).toMatchObject({ status: 0 });
  expect(fake.requests).toHaveLength(57);
});

test('a model that writes prose fails after five answers', async () => {
  fake.reply = () => 'Well done.';
  expect(await runFencepost(['check-model'], env)).toMatchObject({
    status: 1,
    stderr: '',
    stdout: expect.stringContaining('Counts as: '),
  });
  expect(fake.requests).toHaveLength(5);
});

test('a reply that thinking has used up gets advice and no mark', async () => {
  fake.reply = () => completion('', { finish: 'length', message: { reasoning: 'Hmm' } });
  const { stdout, stderr } = await runFencepost(['check-model'], env);
  expect(stderr).toContain('on thinking. Give it a larger context');
  expect(stdout).not.toContain('missed');
});

test('check-model names the setting to correct', async () => {
  fake.reply = refuseKey;
  expect(await runFencepost(['check-model'], env)).toMatchObject({
    status: 1,
    stderr: 'fencepost: The model’s server refused the key. The server says: “Unknown: …” Correct LLM_API_KEY.\n',
  });
});

test('status 403 stops check-model without a mark, unless moderation has blocked the answer', async () => {
  const forbid = (message: string) => () => Response.json({ error: { message } }, { status: 403 });
  fake.reply = forbid('Region not supported');
  const stopped = await runFencepost(['check-model'], env);
  expect(stopped.stderr).toMatch(/refused the request.+Region not supported.+may use this model from here/);
  expect(stopped.stdout).not.toContain('Counts as: ');
  fake.reply = forbid('fake-70b requires moderation on OpenAI.');
  expect(await runFencepost(['check-model'], env)).toMatchObject({
    status: 1,
    stderr: '',
    stdout: expect.stringMatching(/refused to reply.+requires moderation.+Counts as: /),
  });
});

test('grade --model needs no check', async () => {
  expect(JSON.parse((await grade('--model', '--json')).stdout)).toMatchObject({
    bar: 'met',
    model: { name: 'fake-70b' },
  });
  fake.reply = (prompt) => replyFor(prompt, { 'expiring-hold': 'flawed' });
  const { stdout } = await grade('--model');
  for (const line of [breakingCase, 'Senior bar not met, as read by fake-70b.']) expect(stdout).toContain(line);
});

test('plain grade sends nothing, and a failing model gives its result with one line on stderr', async () => {
  const plain = await grade('--json');
  expect(fake.requests).toEqual([]);
  fake.reply = refuseKey;
  expect(await grade('--model', '--json')).toEqual({
    ...plain,
    stderr: 'The model’s server refused the key. The server says: “Unknown: …” This is the result without it.\n',
  });
});
