// Compares the simulated Redis with a real one: random scripts of two or three clients, answer by answer. The test does
// not sleep. It reads the real server's clock before and after each command, and gives the simulated server that time.
// So a slow machine only makes a script take longer.
// If the real answer is uncertain, the script ends there, and the test counts how often that happens. A command within
// `MARGIN_MS` of the end of a lease can go either way, and so can one that takes longer than a millisecond. A script
// also ends if the answer is certain but the remaining keys are not, because the simulated server deletes an expired
// key only when it looks at it.

import * as fc from 'fast-check';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { type Actor, type BackendOptions, backends, type Json, type redis } from '#lib/lock/index.ts';
import { needs } from '../../support/programs.ts';
import { connectRedis, type RedisServer, startRedis } from '../servers/redis.ts';
import { askReal, millisecondsOf } from './redis-real.ts';
import { type Client, clients, LONG_MS, type Sayable, type Step, scripts } from './redis-script.ts';

type Connection = Awaited<ReturnType<typeof connectRedis>>;
type Server = (client: Client, request: Sayable, wall: number) => Said;
type Said = { readonly reply: redis.Reply; readonly keysLeft: string; keep(): void };

/**
 * One ms for each of the two readings of the real clock, and one because a real key still exists in the ms in which it
 * expires.
 */
const MARGIN_MS = 3;
/** The start of a lease and PTTL each read the clock, and each reading may be one ms later than the simulated one. */
const PTTL_TOLERANCE_MS = 2;

function simulatedRedis(): Server {
  const actor = backends.redis!.servers({ durable: false, delayedRestart: 0 } as BackendOptions).redis as Actor;
  const at = (wall: number) => ({ monotonic: { $at: wall }, wall: { $at: wall } });
  let memory: Json = actor.on(null, { kind: 'start', disk: null }, at(0)).state;
  return (client, request, wall) => {
    const body = { ...request, tag: 'now' } as Json;
    const { state, commands } = actor.on(memory, { kind: 'message', from: client, body }, at(wall));
    const [said] = commands.filter((command) => command.do === 'send');
    return {
      reply: (said!.body as unknown as redis.RedisAnswer).reply,
      keysLeft: Object.keys((state as { keys: object }).keys).join(),
      keep() {
        memory = state;
      },
    };
  };
}

describe('the simulated Redis and the real one', needs('redis'), () => {
  let server: RedisServer;
  let connections: { readonly [client in Client]: Connection };
  beforeAll(async () => {
    server = await startRedis();
    const [a, b, c] = await Promise.all(clients.map(() => connectRedis(server.port)));
    connections = { A: a!, B: b!, C: c! };
  });
  afterAll(async () => {
    for (const connection of Object.values(connections ?? {})) connection.disconnect();
    await server?.stop();
  });

  /** Counts what has happened. If no lease ever ended, the comparison would prove nothing. */
  const seen = new Map<string, number>();
  const count = (what: string): void => {
    seen.set(what, (seen.get(what) ?? 0) + 1);
  };
  beforeEach(() => seen.clear());

  const now = async () => millisecondsOf([null, await connections.A.time()]);
  const passed = async (ms: number) => {
    const end = (await now()) + ms;
    while ((await now()) < end);
  };

  /** Ends early if the real answer is uncertain. */
  async function play(steps: readonly Step[], simulated: Server): Promise<void> {
    await connections.A.flushall();
    for (const step of steps) {
      if (step.act === 'pass') await passed(step.ms);
      else if (step.act === 'outlast') await outlast(step.key);
      else if (!(await compare(step.client, step.request, simulated))) return count(ENDED_EARLY);
    }
    count(PLAYED);
  }

  async function outlast(key: string): Promise<void> {
    const left = await connections.A.pttl(key);
    if (left < 0 || left > LONG_MS / 2) return;
    await passed(left + MARGIN_MS + 1);
    count(OUTLASTED);
  }

  async function compare(client: Client, request: Sayable, simulated: Server): Promise<boolean> {
    const real = await askReal(connections[client], request);
    const [sooner, same, later] = [-MARGIN_MS, 0, MARGIN_MS].map((by) => simulated(client, request, real.from + by));
    const inWords = ({ reply }: { readonly reply: redis.Reply }) => wordsOf(request, reply);
    const words = inWords(same!);
    const alike = ({ reply, keysLeft }: Said) => wordsOf(request, reply) === words && keysLeft === same!.keysLeft;
    if (real.to - real.from > 1 || !alike(sooner!) || !alike(later!)) return false;
    expect(inWords(real), `${client}: ${JSON.stringify(request)}`).toBe(words);
    if (words === LEFT) {
      const difference = Math.abs((real.reply as number) - (same!.reply as number));
      expect(difference, `${client}: ${JSON.stringify(request)}`).toBeLessThanOrEqual(PTTL_TOLERANCE_MS);
    }
    same!.keep();
    count(`${request.command}: ${/^\d+$/.test(words) && words > '1' ? 'n' : words}`);
    return true;
  }

  test('give the same answers to random scripts of three clients', async () => {
    const alike = fc.property(scripts, (steps) => play(steps, simulatedRedis()));
    // A slow machine runs fewer scripts.
    await fc.assert(alike, { numRuns: 400, plugins: [fc.interruptAfterTimeLimit(15_000)] });
    expect(WANTED.filter((what) => !seen.has(what))).toEqual([]);
    expect(seen.get(ENDED_EARLY) ?? 0, ENDED_EARLY).toBeLessThan((seen.get(PLAYED) ?? 0) / 2);
  });

  test('would differ within a few commands if the simulated one deleted without comparing', async () => {
    const careless = (): Server => {
      const simulated = simulatedRedis();
      return (client, request, wall) =>
        simulated(client, request.command === 'delex' ? { command: 'del', key: request.key } : request, wall);
    };
    const alike = fc.property(scripts, (steps) => play(steps, careless()));
    const onAllRunsComplete = vi.fn();
    await expect(fc.assert(alike, { numRuns: 100, plugins: [() => ({ onAllRunsComplete })] })).rejects.toThrow();
    const [steps] = onAllRunsComplete.mock.lastCall[0].counterexample;
    // Two commands would be enough. But a shorter script that ended early counts as equal, so shrinking may stop at a
    // longer one.
    const commands = steps.map((step) => (step.act === 'say' ? step.request.command : step.act));
    expect(commands).toContain('set');
    expect(commands).toContain('delex');
    expect(commands.length).toBeLessThanOrEqual(6);
  });
});

/** The text that is compared. For PTTL it only says whether time is left, not how much. */
const LEFT = 'so many ms left';
function wordsOf({ command }: Sayable, reply: redis.Reply): string {
  return command === 'pttl' && (reply as number) >= 0 ? LEFT : JSON.stringify(reply);
}

const PLAYED = 'a script that was played to its end';
const ENDED_EARLY = 'a script that ended early';
const OUTLASTED = 'a lease that ended';
const WANTED = [
  OUTLASTED,
  'set: 1',
  'set: n',
  'set: 0',
  'set: "OK"',
  'set: null',
  'extend: "OK"',
  'extend: null',
  'delex: 1',
  'delex: 0',
  'pttl: -1',
  'pttl: -2',
  `pttl: ${LEFT}`,
  'incr: 1',
  'incr: n',
  'del: 1',
  'del: 0',
  'get: null',
  'get: "A1"',
  'incr: {"error":"ERR value is not an integer or out of range"}',
];
