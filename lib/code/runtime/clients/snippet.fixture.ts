// Runs a few lines of code in the sandbox, and answers their commands with a function of the test.
import type { Code, CodeRequest, CodeTurn, RedisReply } from '#lib/lock/index.ts';
import { nodeInterpreter } from '../../interpreter.fixture.ts';
import { assemblyOf, openSandbox, type Sandbox } from '../../sandbox/interpreter.ts';
import { preludeOf } from '../../sandbox/prelude.ts';

const interpreter = await nodeInterpreter();

/** The text of a function that turns the result of a snippet, or its error, into JSON. */
export const shown = `(promise) => promise.catch((thrown) => ({ thrown })).then((result) => JSON.stringify({ result },
  (_, one) => (one instanceof Error ? one.name + ': ' + one.message : one === undefined ? 'undefined' : one)))`;

type Answer = (request: CodeRequest) => RedisReply | Promise<RedisReply>;

/** `body` is the body of an async function, which has `ctx` and `require`. `version` is that of node-redis. */
export function openSnippet(body: string, version?: number): Sandbox {
  const text = `export async function withLock(ctx) { ctx.redis.echo(await (${shown})((async () => { ${body} })())); }`;
  return openSandbox(interpreter, { ...assemblyOf(text), prelude: preludeOf('ioredis', undefined, version) });
}

export function runSnippet(body: string, answer: Answer, version?: number): ReturnType<typeof playSnippet> {
  const sandbox = openSnippet(body, version);
  return playSnippet(sandbox.codeWith(30), answer).finally(sandbox.close);
}

export async function playSnippet(code: Code, answer: Answer) {
  const clock = { wall: 5000, monotonic: 7 };
  const turns: CodeTurn[] = [{ answer: { call: 'A' }, clock }];
  const requests: CodeRequest[] = [];
  const sent: string[] = [];
  for (;;) {
    requests.push(...code.play('A', turns).actions.filter((action) => action.do === 'redis'));
    const request = requests.shift();
    if (!request) throw new Error('The snippet waits forever.');
    const [name, text = ''] = request.calls[0] ?? [];
    if (name === 'ECHO') return { sent, result: JSON.parse(text).result };
    const calls = request.calls.map((call) => call.join(' '));
    sent.push(...(request.isTransaction ? ['MULTI', ...calls, 'EXEC'] : calls));
    turns.push({ answer: { number: request.number, value: await answer(request) }, clock });
  }
}
