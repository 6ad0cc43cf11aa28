// Tries every order of the steps of a few clients on a real Redis, and judges each run by what the server holds.
import type { Redis } from 'ioredis';
import type { Guarantee } from '#lib/code/question.ts';
import { type GatedClient, loadLock, startClient } from './gated-client.ts';

export type Connections = { readonly observer: Redis; readonly clients: readonly Redis[] };
export type Run = { readonly broken: ReadonlySet<Guarantee>; readonly worked: number };

const key = 'lock';
const hasStep = ({ state }: GatedClient): boolean => state !== 'done' && state !== 'refused';

export async function* everyOrder(source: string, connections: Connections): AsyncGenerator<Run> {
  const startProcess = loadLock({ source });
  // The clients run the same code, so the first may always start.
  const orders: number[][] = [[0]];
  for (let order = orders.pop(); order; order = orders.pop()) {
    const start = order;
    const taken: number[] = [];
    yield await run(startProcess, connections, (ready) => {
      const [first, ...others] = taken.length < start.length ? [start[taken.length]!] : ready;
      orders.push(...others.map((other) => [...taken, other]));
      taken.push(first!);
      return first!;
    });
  }
}

async function run(
  startProcess: ReturnType<typeof loadLock>,
  { observer, clients: connections }: Connections,
  choose: (ready: readonly number[]) => number,
): Promise<Run> {
  await Promise.all([observer.flushdb(), ...connections.map((redis) => redis.unwatch())]);
  let time = Date.UTC(2026, 0);
  const clients = await Promise.all(
    connections.map((redis, index) =>
      startClient(startProcess(redis), { key, id: `c${index}`, ttl: 30_000, now: () => time }),
    ),
  );
  const broken = new Set<Guarantee>();
  let owner: GatedClient | null = null;
  let highestToken = 0;
  while (clients.some(hasStep)) {
    const client = clients[choose(clients.flatMap((one, index) => (hasStep(one) ? index : [])))]!;
    time += 1;
    await client.waiting[0]!.finish();
    if (client.error) throw client.error;
    const isTaken = (await observer.exists(key)) === 1;
    if (!isTaken && owner && owner !== client) broken.add('only-owner-releases');
    owner = isTaken ? (owner ?? client) : null;
    if (client.state !== 'working') continue;
    if (clients.some((other) => other !== client && other.state === 'working')) broken.add('one-believer');
    if ((client.token ?? 0) <= highestToken) broken.add('rising-tokens');
    highestToken = Math.max(highestToken, client.token ?? 0);
  }
  // Every call has returned, so a key that is still there only keeps the next client out.
  if (owner) broken.add('nobody-stuck');
  return { broken, worked: clients.filter(({ state }) => state === 'done').length };
}
