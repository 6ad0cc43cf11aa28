// Separates a lock library from its caller, which stops waiting when its patience is over and an answer is overdue, as
// after an interrupt or a request's deadline. The library's acquisition goes on without it and may still get the lock.
// With `lateGrant: 'renew'` that starts the watchdog as usual, and no caller is left to release the lock. With
// 'release' the library gives the lock back. Source: Redisson's issues 2714 and 7272.
// Left out: the caller's next acquisition replaces the abandoned one, and of two locks only the first goes on.
import { deadline, FOREVER, instantOf, later } from '../model/time.ts';
import type { BackendOptions, Command, Deadline, Json, LocalClock, LockClient, LockReaction } from '../types/index.ts';
import { AGAIN, IN_DOUBT } from './conversation.ts';

type Caller = {
  /** The state of the library. */
  readonly talk: Json;
  readonly unique: string;
  /** The end of the caller's patience while it waits for the lock; otherwise null. */
  readonly waitsUntil: Deadline | null;
  /** Set once the caller has left: what the library does without it. */
  readonly abandoned: 'acquire' | 'release' | null;
};
type Reply = LockReaction<Caller | null>;

const LEAVE = 'the caller stops waiting';
const STAY: Command = { do: 'cancelTimer', key: LEAVE };

/** `serverTime`: how long a healthy server may take to answer. */
export function withLateGrants(lock: LockClient, { lateGrant, network }: BackendOptions, serverTime = 0): LockClient {
  if (lateGrant === 'wait') return lock;
  // Even a caller without patience waits for an answer that is on time. Otherwise it could never get the lock.
  const overdue = 2 * network[1] + 1 + serverTime;

  const withCaller = (caller: Caller, reaction: LockReaction, clock: LocalClock): Reply => {
    const state: Caller = { ...caller, talk: reaction.state };
    const commands = [...reaction.commands];
    if (caller.waitsUntil === null) return { ...reaction, state };
    if (reaction.result) return { ...reaction, state: { ...state, waitsUntil: null }, commands: [...commands, STAY] };
    if (commands.some((command) => command.do === 'setTimer' && command.key === AGAIN)) commands.push(STAY);
    else if (commands.some((command) => command.do === 'send') && overdue < FOREVER) {
      const wait = Math.max(overdue, instantOf(caller.waitsUntil).$at - clock.monotonic.$at);
      commands.push({ do: 'setTimer', key: LEAVE, after: [wait, wait] });
    }
    return { ...reaction, state, commands };
  };

  /** The program gets no result and no news. */
  const withoutCaller = (caller: Caller, reaction: LockReaction, clock: LocalClock): Reply => {
    const { state: talk, commands, result, news } = reaction;
    const isGranted = caller.abandoned === 'acquire' && result?.ok === true;
    if (isGranted && lateGrant === 'release') {
      const release = lock.call(talk, { op: 'release' }, clock, caller.unique);
      const state: Caller = { ...caller, talk: release.state, abandoned: 'release' };
      return { state, commands: [...commands, ...release.commands] };
    }
    const hasEnded = (result !== undefined && !isGranted) || news?.kind === 'lost';
    return { state: hasEnded ? null : { ...caller, talk }, commands };
  };

  return {
    ...lock,
    call(state, op, clock, unique) {
      const isPatient = op.op !== 'acquire' || op.patience >= FOREVER;
      const waitsUntil = isPatient ? null : deadline(later(clock.monotonic, op.patience));
      const reaction = lock.call((state as Caller | null)?.talk ?? null, op, clock, unique);
      return withCaller({ talk: null, unique, waitsUntil, abandoned: null }, reaction, clock);
    },
    on(state, input, clock) {
      const caller = state as Caller | null;
      if (caller === null) return { state, commands: [] };
      if (input.kind === 'timer' && input.key === LEAVE) {
        return { state: { ...caller, waitsUntil: null, abandoned: 'acquire' }, commands: [], result: IN_DOUBT };
      }
      return (caller.abandoned ? withoutCaller : withCaller)(caller, lock.on(caller.talk, input, clock), clock);
    },
    finish: (state) => ({ state: (state as Caller | null)?.abandoned ? state : null, commands: [] }),
  };
}
