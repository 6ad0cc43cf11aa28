// Runs a few lines of code in the sandbox, and answers their commands with a function of the test.
import type { CodeRequest, CodeTurn, RedisReply } from '#lib/lock/index.ts';
import { nodeInterpreter } from '../../interpreter.fixture.ts';
import { openSandbox } from '../../sandbox/interpreter.ts';

const interpreter = await nodeInterpreter();

/** The text of a function that turns the result of a snippet, or its error, into JSON. */
export const shown = `(promise) => promise.catch((thrown) => ({ thrown })).then((result) => JSON.stringify({ result },
  (_, one) => (one instanceof Error ? one.name + ': ' + one.message : one === undefined ? 'undefined' : one)))`;

/** `body` is the body of an async function, which has `ctx` and `require`. */
export async function runSnippet(body: string, answer: (request: CodeRequest) => RedisReply | Promise<RedisReply>) {
  const source = `export async function withLock(ctx) { ctx.redis.echo(await (${shown})((async () => { ${body} })())); }`;
  const sandbox = openSandbox(interpreter, source);
  const code = sandbox.codeWith(30);
  const clock = { wall: 5000, monotonic: 7 };
  const turns: CodeTurn[] = [{ answer: 'call', clock }];
  const requests: CodeRequest[] = [];
  const sent: string[] = [];
  try {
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
  } finally {
    sandbox.close();
  }
}
