// The simulated PostgreSQL with the same few calls as the real one. It also reports two things about a step that a test
// must know: whether it ends in a deadlock, and whether PostgreSQL does not define which client is next.
import {
  type Actor,
  type BackendOptions,
  backends,
  FOREVER,
  type Input,
  type Json,
  postgres,
} from '#lib/lock/index.ts';

export type Answered = Pick<postgres.PostgresReply, 'code' | 'results'>;

/** The part of the server's state that this file reads. */
type Memory = {
  readonly data: { readonly keys: { readonly [key: string]: Json } };
  readonly sessions: {
    readonly [connection: string]: {
      readonly locks: readonly { readonly item: string }[];
      readonly transaction: { readonly rows: object; readonly keys: object } | null;
      readonly running: { readonly waitsFor: string | null; readonly statements: readonly unknown[] } | null;
    };
  };
};

const clock = { monotonic: { $at: 0 }, wall: { $at: 0 } };

export function simulatedPostgres(deadlockTimeout: number = FOREVER) {
  const options = { durable: true, idleTimeout: FOREVER, deadlockTimeout } as BackendOptions;
  const actor = backends.sql!.servers(options)[postgres.POSTGRES] as Actor;
  let memory = actor.on(null, { kind: 'start', disk: null }, clock).state;
  const answers = new Map<string, Answered>();
  const due = new Map<string, number>();
  let now = 0;

  const deliver = (input: Input) => {
    const reaction = actor.on(memory, input, clock);
    memory = reaction.state;
    for (const command of reaction.commands) {
      if (command.do === 'setTimer') due.set(command.key, now + command.after[0]);
      if (command.do === 'cancelTimer') due.delete(command.key);
      if (command.do !== 'send') continue;
      const { connection, code, results } = command.body as unknown as postgres.PostgresReply;
      answers.set(connection, { code, results });
    }
  };
  const look = () => memory as unknown as Memory;
  const waitsFor = (connection: string) => look().sessions[connection]?.running?.waitsFor ?? null;
  const holderOf = (item: string) =>
    Object.entries(look().sessions).find(([, { locks }]) => locks.some((lock) => lock.item === item))?.[0];

  return {
    say(connection: string, statements: readonly postgres.PostgresStatement[], thread: string = connection) {
      const { body } = postgres.query(connection, statements, true);
      deliver({ kind: 'message', from: thread, body: { ...body, tag: 'now' } });
    },
    /** Lets this many milliseconds pass. Timers that are due run in their order. */
    pass(ms: number) {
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
    breakLocks: () => deliver({ kind: 'remove', how: 'break' }),
    idle: (connection: string) => deliver({ kind: 'timer', key: `idle ${connection}` }),
    vanish: (connection: string) => deliver({ kind: 'closed', from: connection }),
    terminate(connection: string) {
      const { body } = postgres.close(connection, false);
      deliver({ kind: 'message', from: connection, body: { ...body, tag: null } });
    },
    waits: (connection: string) => waitsFor(connection) !== null,
    /** The answer to the last message on this connection. Returns it only once. */
    answerOf(connection: string): Answered | null {
      const answer = answers.get(connection) ?? null;
      answers.delete(connection);
      return answer;
    },
    /** Does a session wait for itself, directly or through others? */
    isDeadlocked() {
      return Object.keys(look().sessions).some((first) => {
        const seen = new Set<string>();
        for (let name: string | undefined = first; name !== undefined && !seen.has(name);) {
          seen.add(name);
          const item = waitsFor(name);
          name = item === null ? undefined : holderOf(item);
          if (name === first) return true;
        }
        return false;
      });
    },
    /**
     * Locks with several waiting clients that would race for them if the holder let go. The waiters of a row queue for
     * one version of it; if the holder has changed the row, they race for the new version. The waiters of a key all
     * wait for the end of one transaction. And if the message of a waiter has more statements, it may next want what
     * another one was waiting for.
     */
    races(): readonly string[] {
      const { sessions } = look();
      const waiting = Object.values(sessions).flatMap(({ running }) => {
        const item = running?.waitsFor ?? null;
        return item === null
          ? []
          : [{ item, holder: holderOf(item) ?? '', more: (running?.statements.length ?? 0) > 1 }];
      });
      const races = waiting.filter(({ item, holder }) => {
        const [kind, id = ''] = item.split(' ');
        const changed = kind === 'row' && id in (sessions[holder]?.transaction?.rows ?? {});
        const same = waiting.filter((one) => one.item === item).length;
        const together = waiting.filter((one) => one.holder === holder);
        if (together.length > 1 && together.some(({ more }) => more)) return true;
        return kind !== 'advisory' && (same > 2 || (same > 1 && (changed || kind === 'key')));
      });
      return [...new Set(races.map(({ item }) => item))];
    },
    holderOf,
  };
}
