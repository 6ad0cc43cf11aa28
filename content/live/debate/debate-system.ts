// Kleppmann's example against Redlock: A reaches only three of five servers, so one lost key costs it the majority.
import { type CodeLine, programOf } from '#lib/demo/live/workers/workers-scene.ts';
import type { Actor, Command, Ms, NodeId, System } from '#lib/lock/index.ts';
import { acquire, twoWorkers } from '../parts.ts';

export const ttl: Ms = 30_000;
/** The server that the reader disturbs, and those that A cannot reach. */
export const faultyServer: NodeId = 'redis3';
export const unreachable: readonly NodeId[] = ['redis4', 'redis5'];

/** The replies to A's request take seconds, so that a thumb can freeze A meanwhile. So A sets no timeout. */
const cutOff = (client: Actor): Actor => ({
  on(before, input, clock) {
    const { state, commands } = client.on(before, input, clock);
    const asks = commands.some((one) => one.do === 'note' && one.event.kind === 'asked' && one.event.op === 'acquire');
    const isDropped = (one: Command): boolean =>
      one.do === 'send' ? unreachable.includes(one.to) : asks && one.do === 'setTimer';
    return { state, commands: commands.filter((one) => !isDropped(one)) };
  },
});

/** A Redis that times its keys as antirez agreed that it should. The engine still expects a grant's end as a date. */
const onMonotonicClock = (server: Actor): Actor => ({
  on(before, input, clock) {
    const { state, commands } = server.on(before, input, { ...clock, wall: clock.monotonic });
    const ahead = clock.wall.$at - clock.monotonic.$at;
    const dated = (one: Command): Command =>
      one.do === 'note' && one.event.kind === 'granted'
        ? { ...one, event: { ...one.event, until: { $at: one.event.until.$at + ahead } } }
        : one;
    return { state, commands: commands.map(dated) };
  },
});

export function debateSystem(
  code: readonly CodeLine[],
  { monotonic, delay, check = false }: Readonly<Record<string, boolean>>,
): System {
  // Only B asks for the lock again.
  const once = code.with(1, ['', { ...acquire(ttl), patience: 0 }]);
  const { actors, backend, ...system } = twoWorkers(code, {
    backend: 'redlock',
    options: { replicas: 5, timeout: 12, retry: [4989, 4989], elapsedCheck: check, delayedRestart: delay ? ttl : 0 },
    harms: ['no-double-effect'],
    clients: { A: programOf(once, [0, 0]), B: programOf(code, [20, 20]) },
  });
  const server = actors[faultyServer]!;
  return {
    ...system,
    backend: { ...backend, expiresByWallClock: () => !monotonic },
    actors: { ...actors, A: cutOff(actors.A!), [faultyServer]: monotonic ? onMonotonicClock(server) : server },
  };
}
