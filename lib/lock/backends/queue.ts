// No lock: clients send commands to a queue, and one consumer applies them in order. A command says "add one", not "set
// it to the value that I read plus one", so no client works with a stale value. The answer comes only after the
// consumer has applied it. Reads go straight to the database. The servers are servers/broker.ts and
// servers/consumer.ts. There can be two consumers for a while, because a timeout decides when to replace one. So, by
// default (`token: 'counter'`), the database uses the epoch of the consumer group as a fencing token. With 'none', one
// paused consumer is enough to lose an update. Each command has an idempotency key: its client and a number. A
// restarted client repeats its first command and gets the old result. Kafka alone would append the command again.
// The consumer timeout (max.poll.interval.ms) is 5 minutes in Kafka and 30 ms here.
import { conversation, type Next, type Recipe, type RecipeContext } from '../client/conversation.ts';
import { FOREVER } from '../model/time.ts';
import { counted } from '../model/words.ts';
import { BROKER, broker, CONSUMERS } from '../servers/broker.ts';
import { consumer, DATABASE, database } from '../servers/consumer.ts';
import type { Backend, BackendOptions, Phrase } from '../types/index.ts';

/** The number of commands that the client has sent. */
type Own = { readonly sent: number };
/** The broker answers with `applied` and `value`, the database with `n`. */
type QueueReply = { readonly applied?: boolean; readonly value?: number; readonly n?: number };

function recipe({ onTimeout }: BackendOptions): Recipe<Own, QueueReply> {
  const ask = (own: Own, { op }: RecipeContext): Next<Own> => {
    switch (op.op) {
      case 'read':
        return { do: 'ask', own, asks: [{ to: DATABASE, name: 'SELECT n', body: { run: 'select', epoch: null } }] };
      case 'write':
      case 'compareAndWrite': {
        const where = op.op === 'write' ? null : op.known;
        const name: Phrase = (wording) =>
          `produce n + ${counted(1, wording)}${where === null ? '' : ` if n = ${counted(where, wording)}`}`;
        const step = `command ${own.sent}`;
        const body = { say: 'produce', count: own.sent, where };
        return { do: 'ask', own, step, asks: [{ to: BROKER, name, body }] };
      }
      default:
        throw new Error(`a queue needs no lock, so there is none to ${op.op}`);
    }
  };

  return {
    begin(before, context) {
      const own = before ?? { sent: 0 };
      return ask(context.op.op === 'read' ? own : { sent: own.sent + 1 }, context);
    },
    onAnswer(own, { applied, value, n }, _from, { op }) {
      if (op.op === 'read') return { do: 'answer', own, data: { ok: true, value: n ?? 0 } };
      const data = applied ? ({ ok: true, value: value ?? 0 } as const) : ({ ok: false, why: 'conflict' } as const);
      return { do: 'answer', own, data };
    },
    // Repeat the command with the same number, so that the broker recognises it.
    onNoAnswer(own, context) {
      if (onTimeout === 'give-up') return { do: 'answer', own, data: { ok: false, why: 'timeout' } };
      return ask(own, context);
    },
  };
}

export const queue: Backend = {
  id: 'queue',
  title: 'Queue with one consumer, no lock',
  knobs: ['idleTimeout', 'token'],
  locks: false,
  defaults: { idleTimeout: 30, token: 'counter' },
  tokens: () => 'none',
  expires: () => false,
  holdsData: () => true,
  workers: CONSUMERS,
  failover: () => ({ [CONSUMERS[0]]: CONSUMERS[1] }),
  problems({ token, idleTimeout }) {
    const found: string[] = [];
    if (token === 'record-version') found.push('a queue can only fence with its consumer epoch, which is a counter');
    if (idleTimeout === 0 || idleTimeout >= FOREVER) {
      found.push('idleTimeout must be above 0 and finite: it is how long a consumer may stay silent');
    }
    return found;
  },
  servers({ token, idleTimeout }) {
    const fenced = token === 'counter';
    const [first, second] = CONSUMERS;
    return {
      [BROKER]: broker(idleTimeout),
      [first]: consumer(fenced),
      [second]: consumer(fenced),
      [DATABASE]: database(fenced),
    };
  },
  client: (options) => conversation(recipe(options), options),
};
