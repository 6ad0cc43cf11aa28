// Runs the body of an async function in the sandbox, with timers that take no time, or in Node itself.
import { createRequire } from 'node:module';
import type { Code, CodeTurn } from '#lib/lock/index.ts';
import { nodeInterpreter } from '../../interpreter.fixture.ts';
import { openSandbox } from '../../sandbox/interpreter.ts';

const interpreter = await nodeInterpreter();

/** Returns, as JSON, all that the body has given to `log`. `failure` returns what a function throws or rejects with. */
const logging = (body: string): string => `(async () => {
  'use strict'; const seen = []; const log = (...values) => void seen.push(...values);
  const failure = async (run) => { try { await run(); } catch (error) { return error?.name ?? error; } return 'none'; };
  ${body}
  return JSON.stringify(seen, (_, one) => (one === undefined ? 'undefined' : typeof one === 'bigint' ? one + 'n' : one));
})()`;

export async function inNode(body: string): Promise<unknown[]> {
  return JSON.parse(await new Function('require', `return ${logging(body)}`)(createRequire(import.meta.url)));
}

function finish(code: Code, who: string): unknown[] {
  const clockAt = (ms: number): CodeTurn['clock'] => ({ wall: 1e12 + ms, monotonic: ms });
  const turns: CodeTurn[] = [{ answer: { call: who }, clock: clockAt(0) }];
  const due = new Map<number, number>();
  for (let now = 0; turns.length < 100;) {
    for (const action of code.play(who, turns).actions) {
      if (action.do === 'redis') return JSON.parse(action.calls[0]?.[1] ?? '');
      if (action.do === 'timer') due.set(action.number, now + action.ms);
      if (action.do === 'cancel') due.delete(action.number);
    }
    const [next] = [...due].sort((a, b) => a[1] - b[1]);
    if (!next) break;
    due.delete(next[0]);
    now = next[1];
    turns.push({ answer: { number: next[0], value: null }, clock: clockAt(now) });
  }
  throw new Error('The code does not come to its end.');
}

/** Runs it once for each of the clients, all in one sandbox. */
export function inSandbox(body: string, clients = 'A'): unknown[][] {
  const sandbox = openSandbox(
    interpreter,
    `export const withLock = async (ctx) => ctx.redis.get(await ${logging(body)});`,
  );
  try {
    const code = sandbox.codeWith(30);
    return [...clients].map((who) => finish(code, who));
  } finally {
    sandbox.close();
  }
}
