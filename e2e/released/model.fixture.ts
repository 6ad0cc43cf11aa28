// A fake language model in the place of the one that a release had.
import { createHash } from 'node:crypto';
import { type APIRequestContext, expect } from '@playwright/test';
import { type FakeModel, startFakeModel } from '#lib/node/model/fake-server.fixture.ts';
import type { Environment } from '../support/site/own-site.ts';
import { type Line, settingOf } from './table.ts';

export type ReleasedModel = {
  readonly fake: FakeModel;
  /** Empty if the release had no model. */
  readonly env: Environment;
  /** A pass and a consent hold for one address. Gives what the release would have stored for the fake's address. */
  withId(sample: string): string;
  /** Says whether a request has arrived since the last call. */
  takeUse(): string;
};

export async function startReleasedModel(table: readonly Line[]): Promise<ReleasedModel> {
  const [name, storedId] = settingOf(table, 'model');
  const fake = await startFakeModel();
  // The released formula is repeated here, so that the test fails if the site changes its own.
  const id = createHash('sha256').update(`${fake.env.LLM_BASE_URL} ${name}`).digest('hex').slice(0, 32);
  return {
    fake,
    env: name ? { ...fake.env, LLM_MODEL: name } : {},
    withId: (sample) => (storedId ? sample.replaceAll(storedId, id) : sample),
    takeUse: () => (fake.requests.splice(0).length > 0 ? 'model asked' : 'model not asked'),
  };
}

/** Asks as a page does, and returns the last answer. Of an interview, that has only the reading that was asked for. */
export async function requestReading(
  request: APIRequestContext,
  questionId: string,
  answerId: string,
): Promise<string> {
  const { tables } = await (await request.get('/api/export/data.json')).json();
  const attemptId = tables.Attempt.find((row: { questionId: string }) => row.questionId === questionId).id;
  const ask = async () => (await request.post('/api/model', { data: { questionId, attemptId, answerId } })).json();
  await expect.poll(async () => (await ask()).kind, { timeout: 60_000 }).toMatch(/^(read|failed)$/);
  const { interview, ...progress } = await ask();
  const reading = interview?.readings.find((one: { answerId: string }) => one.answerId === answerId);
  return JSON.stringify({ ...progress, reading });
}
