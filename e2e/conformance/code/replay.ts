// Plays a run of the checker on a real Redis: the same calls, commands, replies and work, in the same order.
import type { Redis } from 'ioredis';
import type { Guarantee } from '#lib/code/question.ts';
import { commandName, requestAt } from '#lib/code/report/places.ts';
import type { CodeProgram } from '#lib/code/search/program.ts';
import type { Searched } from '#lib/code/search/search.ts';
import type { LockEvent, Pending, Trace } from '#lib/lock/index.ts';
import { type GatedClient, type GatedStep, type LockCode, loadLock, startClient } from './gated-client.ts';

export type ReplayedLock = LockCode & { readonly program: CodeProgram; readonly searched: Searched };
/** Each command with its sender and its reply, in the run and on the server, and what the server shows at the end. */
export type Replayed = { readonly expected: string[]; readonly seen: string[]; readonly broken: Set<Guarantee> };

type Stage = Replayed & {
  readonly observer: Redis;
  readonly lockKey: string;
  /** The latest call of each client. */
  readonly clients: Map<string, GatedClient>;
  /** The value of the counter that each has read. */
  readonly counts: Map<string, number>;
  owner: string | null;
};

const counter = 'the counter of the work';

export async function replayed(lock: ReplayedLock, observer: Redis, connections: readonly object[]): Promise<Replayed> {
  const { program, searched } = lock;
  const { starts, isOneProcess } = searched.setup;
  const trace = searched.trace!;
  await observer.flushall();
  const processes = connections.map(loadLock(lock));
  const stage: Stage = {
    ...{ expected: [], seen: [], broken: new Set(), clients: new Map(), counts: new Map(), owner: null },
    observer,
    lockKey: program.lockKey!,
  };
  for (const [index, { events }] of trace.steps.entries()) {
    const { to, input } = takenAt(trace, index);
    if (input.kind === 'timer' && input.key.startsWith('call withLock')) {
      const id = /for (\w+)$/.exec(input.key)?.[1] ?? to;
      const withLock = processes[isOneProcess ? 0 : Object.keys(starts).indexOf(id)]!;
      stage.clients.set(id, await startClient(withLock, { key: 'lock', id, ttl: program.runner.ttl, now: Date.now }));
    } else if (input.kind === 'timer' && !input.key.startsWith('work')) throw new Error('The run needs time to pass.');
    else if (input.kind === 'message' && to === 'redis') await send(stage, trace, index);
    else if (input.kind === 'message' && input.from === 'redis') await stepOf(stage, to, 'command').finish();
    for (const event of events) await follow(stage, event);
  }
  const states = [...stage.clients.values()].map(({ state }) => state);
  if (states.filter((state) => state === 'working').length > 1) stage.broken.add('one-believer');
  if (await isLeftBehind(stage)) stage.broken.add('nobody-stuck');
  return stage;
}

function takenAt({ start, steps }: Trace, index: number): Pending {
  const { move } = steps[index]!;
  if (move.kind !== 'take') throw new Error('The run needs a fault.');
  return (steps[index - 1]?.world ?? start).pending.find(({ id }) => id === move.id)!;
}

function stepOf({ clients }: Stage, who: string, kind: 'command' | 'work'): GatedStep {
  const client = clients.get(who);
  const step = client?.waiting.find(({ name }) => (name === 'work') === (kind === 'work'));
  if (!step) throw new Error(`The run has a ${kind} of ${who}, but the code has none.`, { cause: client?.error });
  return step;
}

async function send(stage: Stage, trace: Trace, index: number): Promise<void> {
  const request = requestAt(trace, index)!;
  const { who } = request;
  const { input } = trace.steps[index]!.world.pending.findLast(
    ({ to, input }) => to === who && input.kind === 'message' && input.from === 'redis',
  )!;
  const { reply } = (input as { readonly body: unknown }).body as { readonly reply: unknown };
  const step = stepOf(stage, who, 'command');
  const real = await step.send().catch((error: Error) => ({ error: error.message }));
  stage.expected.push(`${who}: ${commandName(request)} gets ${JSON.stringify(reply)}`);
  stage.seen.push(`${who}: ${step.name.toUpperCase()} gets ${JSON.stringify(real)}`);
  const isTaken = (await stage.observer.exists(stage.lockKey)) === 1;
  if (!isTaken && stage.owner && stage.owner !== who) stage.broken.add('only-owner-releases');
  stage.owner = isTaken ? (stage.owner ?? who) : null;
}

/** The work reads a counter and writes it, here on the same server. */
async function follow(stage: Stage, event: LockEvent): Promise<void> {
  if (event.kind !== 'left' && event.kind !== 'accessed') return;
  const work = stepOf(stage, event.who, 'work');
  if (event.kind === 'left') return work.finish();
  const { observer, counts, broken } = stage;
  if (event.what === 'read') counts.set(event.who, Number(await observer.get(counter)));
  else {
    const read = counts.get(event.who)!;
    if (Number(await observer.getset(counter, read + 1)) !== read) broken.add('no-lost-update');
  }
}

/** The holder's call has ended and has nothing left to send, but its key is still there. */
async function isLeftBehind({ clients, owner, observer, lockKey }: Stage): Promise<boolean> {
  const { state, waiting } = clients.get(owner ?? '') ?? {};
  return (state === 'done' || state === 'refused') && waiting?.length === 0 && (await observer.exists(lockKey)) === 1;
}
