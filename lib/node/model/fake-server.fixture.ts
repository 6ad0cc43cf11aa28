// An OpenAI-compatible server on loopback, whose replies a test dictates.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { parseEnvironment } from '#lib/node/settings/schema.ts';
import { answerIn, replyFor } from '#lib/practice/model/reply.fixture.ts';
import { languageModelOf } from './model.ts';
import { trialAnswers } from './trial.ts';

export const fakeKey = 'sk-only-the-operator-knows';

export const completion = (content: string | null, { finish = 'stop', tokens = 1500, message = {} } = {}): Response =>
  Response.json({
    choices: [{ index: 0, message: { role: 'assistant', content, ...message }, finish_reason: finish }],
    usage: { prompt_tokens: tokens, completion_tokens: 300 },
  });

/** Passes `check-model`. */
export function byLabel(prompt: string): string {
  const { point = '' } = trialAnswers().find(({ text }) => text === answerIn(prompt));
  return replyFor(prompt, { [point]: 'flawed' });
}

/** Gemini's error for a limit of a `Minute` or a `Day`. Both name a short wait. */
export function quotaError(period: string): Response {
  const violations = [{ quotaId: `GenerateRequestsPer${period}PerProjectPerModel-FreeTier` }];
  const error = {
    code: 429,
    message: 'You exceeded your current quota.',
    details: [{ violations }, { retryDelay: '25s' }],
  };
  return Response.json([{ error }], { status: 429 });
}

/** Replies with `reply` until a day's requests are used up. */
export function withDailyQuota(requests: number, reply: (prompt: string) => string) {
  let used = 0;
  return (prompt: string) => (++used > requests ? quotaError('Day') : reply(prompt));
}

export type FakeModel = Awaited<ReturnType<typeof startFakeModel>>;

export async function startFakeModel() {
  const server = createServer(async (request, response) => {
    const body = await json(request);
    fake.requests.push({ path: request.url, headers: request.headers, body });
    await held;
    const given = fake.reply(body.messages[0].content, body);
    if (given === null) return request.socket.destroy();
    const reply = typeof given === 'string' ? completion(given) : given;
    response
      .writeHead(reply.status, { 'retry-after-ms': '1', ...Object.fromEntries(reply.headers) })
      .end(await reply.text());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const env = {
    LLM_BASE_URL: `http://127.0.0.1:${server.address().port}/v1`,
    LLM_MODEL: 'fake-70b',
    LLM_API_KEY: fakeKey,
  };
  let held: Promise<void> | undefined;
  const fake = {
    env,
    model: languageModelOf(parseEnvironment(env)),
    requests: [],
    /** Null drops the connection. */
    reply: replyFor as (prompt: string, body: object) => string | Response | null,
    /** Requests hang until `release`. */
    hold() {
      held = new Promise((resolve) => {
        fake.release = resolve;
      });
    },
    release() {},
    reset() {
      fake.release();
      Object.assign(fake, { requests: [], reply: replyFor });
    },
    close() {
      server.close().closeAllConnections();
    },
  };
  return fake;
}
