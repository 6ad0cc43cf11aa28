// A single server of the engine, without a network or client programs: only its actor, its timers, and a clock that the
// test moves. Answers to requests are kept apart from messages that the server sends on its own.
import { type Actor, type BackendOptions, backends, type Input, type Json, type Removal } from '#lib/lock/index.ts';

/** The engine's actors use `tag` to match answers to requests. */
type Message = { readonly tag: string | null } & { readonly [key: string]: Json };
const NOW = 'now';

/** A request as a test writes it. The helpers add the tag. */
export type Untagged<Request> = DistributedOmit<Request, 'tag'>;
export type DistributedOmit<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never;

/** For `test.each`: the same steps and the same expectations, once for each server. */
export const SIDES = ['simulated', 'real'] as const;
export type Side = (typeof SIDES)[number];

export function simulatedServer<Request, Answer>(backend: string, options: Partial<BackendOptions> = {}) {
  const servers = backends[backend]!.servers({ durable: true, sweep: 0, ...options } as BackendOptions);
  const actor = Object.values(servers)[0] as Actor;
  let now = 0;
  let memory: Json = null;
  const due = new Map<string, number>();
  const told: { readonly to: string; readonly body: Json }[] = [];

  const deliver = (input: Input): Json => {
    const clock = { monotonic: { $at: now }, wall: { $at: now } };
    const { state, commands } = actor.on(memory, input, clock);
    memory = state;
    let answer: Json = null;
    for (const command of commands) {
      if (command.do === 'setTimer') due.set(command.key, now + command.after[0]);
      if (command.do === 'cancelTimer') due.delete(command.key);
      if (command.do !== 'send') continue;
      const { tag, ...body } = command.body as Message;
      if (tag === NOW) answer = body;
      else told.push({ to: command.to, body });
    }
    return answer;
  };
  deliver({ kind: 'start', disk: null });

  return {
    ask(from: string, request: Request): Answer {
      return deliver({ kind: 'message', from, body: { ...request, tag: NOW } as Json }) as Answer;
    },
    /** Lets this many milliseconds pass. Timers that are due run in their order. */
    pass(ms: number): void {
      const end = now + ms;
      for (;;) {
        const next = [...due].filter(([, at]) => at <= end).sort(([, a], [, b]) => a - b)[0];
        if (!next) break;
        now = next[1];
        due.delete(next[0]);
        deliver({ kind: 'timer', key: next[0] });
      }
      now = end;
    },
    /** The faults `evict` and `break`. */
    remove(how: Removal): void {
      deliver({ kind: 'remove', how });
    },
    toldTo: (to: string): readonly Json[] => told.filter((message) => message.to === to).map(({ body }) => body),
  };
}

/** Replaces each number by its rank, if only the order of the numbers matters. */
export function placesOf(numbers: readonly number[]): (number: number) => number {
  const sorted = [...new Set(numbers)].sort((a, b) => a - b);
  return (number) => sorted.indexOf(number);
}
