// A replicated service (Raft, Paxos, Zab) as one actor: before it answers, a change is on the disks of a majority. If
// the leader is lost, a new one takes over after `election`, and requests wait until then. No answered change is lost,
// but everything that was only in the old leader's memory is, above all its timers.
// Left out: how the majority agrees. No claim of the course depends on it, because the locks break although the service
// keeps all its promises. An actor that is down or cut off stands for a service that has lost its majority.
import type { Actor, Command, Json, LocalClock, Ms, NodeId, Reaction } from '../types/index.ts';

/** What the leader does. A new state is on disk before the commands of the reaction are carried out. */
export type Service<S extends Json, M extends Json> = {
  readonly empty: S;
  serve(state: S, from: NodeId, request: M, clock: LocalClock): Reaction<S>;
  /** A timer of the leader goes off. */
  timer?(state: S, key: string, clock: LocalClock): Reaction<S>;
  /** A new leader starts and must set its timers. 'restarted': all servers were down, and only the logs are left. */
  lead?(state: S, why: 'elected' | 'restarted', clock: LocalClock): Reaction<S>;
  /** An operator breaks the locks. */
  remove?(state: S, clock: LocalClock): Reaction<S>;
  /** The timers that the leader may have set. */
  timers?(state: S): readonly string[];
};

type Waiting<M> = { readonly from: NodeId; readonly body: M };
/** `waiting` has the requests since the leader was lost; null while there is a leader. */
type Memory<S, M> = { readonly state: S; readonly waiting: readonly Waiting<M>[] | null };

const ELECTION = 'a leader is elected';

export function replicated<S extends Json, M extends Json = Json>(
  service: Service<S, M>,
  election: Ms,
): Actor<Memory<S, M>, M> {
  const agreed = (before: S | null, { state, commands }: Reaction<S>): Reaction<Memory<S, M>> => ({
    state: { state, waiting: null },
    commands: state === before ? commands : [{ do: 'save', disk: state }, ...commands],
  });

  const lead = (memory: Memory<S, M>, why: 'elected' | 'restarted', clock: LocalClock): Reaction<Memory<S, M>> => {
    let done: Reaction<S> = service.lead?.(memory.state, why, clock) ?? { state: memory.state, commands: [] };
    for (const { from, body } of memory.waiting ?? []) {
      const next = service.serve(done.state, from, body, clock);
      done = { state: next.state, commands: [...done.commands, ...next.commands] };
    }
    return agreed(memory.state, done);
  };

  return {
    on(memory, input, clock) {
      if (input.kind === 'start') {
        const kept = (input.disk as S | null) ?? service.empty;
        return lead({ state: kept, waiting: null }, 'restarted', clock);
      }
      if (memory === null) throw new Error('a service was asked before it was started');
      const { state, waiting } = memory;
      switch (input.kind) {
        case 'failover': {
          const quiet = (service.timers?.(state) ?? []).map((key): Command => ({ do: 'cancelTimer', key }));
          const leaderless: Memory<S, M> = { state, waiting: waiting ?? [] };
          if (election > 0) {
            return {
              state: leaderless,
              commands: [...quiet, { do: 'setTimer', key: ELECTION, after: [election, election] }],
            };
          }
          const next = lead(leaderless, 'elected', clock);
          return { ...next, commands: [...quiet, ...next.commands] };
        }
        case 'timer':
          if (input.key === ELECTION) return lead(memory, 'elected', clock);
          return waiting === null && service.timer
            ? agreed(state, service.timer(state, input.key, clock))
            : { state: memory, commands: [] };
        case 'message': {
          const { from, body } = input;
          if (waiting) return { state: { state, waiting: [...waiting, { from, body }] }, commands: [] };
          return agreed(state, service.serve(state, from, body, clock));
        }
        case 'remove':
          return waiting === null && service.remove
            ? agreed(state, service.remove(state, clock))
            : { state: memory, commands: [] };
        default:
          return { state: memory, commands: [] };
      }
    },
  };
}
