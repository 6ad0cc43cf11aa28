// A broker with one partition, like Kafka's: a log of commands, which one consumer gets one by one. Sources: Kafka's
// design documentation and KIP-1251.
// The consumer applies a command and then commits its offset. If it stops in between, the next consumer gets the
// command again: delivery is at least once.
// A consumer that has not committed for `idleTimeout` counts as dead (max.poll.interval.ms, 5 minutes in Kafka, where
// missing heartbeats tell it after 45 s). The group then gets a new epoch and another consumer, and the broker tells
// the old one. Unlike in Kafka, the answer to a command comes when it has been applied, and the client's number is an
// idempotency key. Kafka's broker only confirms that it has stored the command. It recognises a repeated one only
// within one session of an idempotent producer, and a restarted producer gets a new id.
// Left out: more partitions, replicas of the log, and offsets that are committed before the command is applied.

import { counted } from '../model/words.ts';
import type { Actor, Json, Ms, NodeId, Command as Order, Phrase } from '../types/index.ts';
import { type ByKey, withRow } from './table.ts';

export const BROKER: NodeId = 'broker';
export const CONSUMERS = ['consumer1', 'consumer2'] as const;
type Consumer = (typeof CONSUMERS)[number];

/** "Add one", or "add one if the number is still `where`". */
export type BrokerCommand = {
  readonly who: NodeId;
  /** The number of this command; each producer counts its own. */
  readonly count: number;
  readonly where: number | null;
};
export type CommandResult = { readonly applied: boolean; readonly value: number };

export type BrokerRequest =
  | ({ readonly say: 'produce'; readonly tag: string | null } & Pick<BrokerCommand, 'count' | 'where'>)
  | { readonly say: 'commit'; readonly epoch: number; readonly offset: number; readonly result: CommandResult }
  /** A consumer is ready for work. `instead`: it takes over because the other one is dead. */
  | { readonly say: 'join'; readonly instead: boolean };
export type ToConsumer =
  | { readonly say: 'record'; readonly epoch: number; readonly offset: number; readonly command: BrokerCommand }
  | { readonly say: 'rebalance'; readonly epoch: number };

type Log = {
  /** The commands that are not done. The consumer has the first one. */
  readonly commands: readonly (BrokerCommand & { readonly tag: string | null })[];
  /** The offset of the first command. */
  readonly offset: number;
  readonly epoch: number;
  readonly consumer: Consumer;
  /** Is the other consumer there to take over? */
  readonly spare: boolean;
  /** The consumer counts as dead and there is no other. */
  readonly nobody: boolean;
  /** The last result of each producer, in case it repeats its command. */
  readonly results: ByKey<CommandResult & { readonly count: number }>;
};

const EMPTY: Log = {
  commands: [],
  offset: 0,
  epoch: 1,
  consumer: 'consumer1',
  spare: true,
  nobody: false,
  results: {},
};
const SESSION = 'consumer is silent';

export function broker(idleTimeout: Ms): Actor<Log, BrokerRequest> {
  /** Sends the first command to the consumer, if there is one. */
  const deliver = (log: Log): readonly Order[] => {
    const [first] = log.commands;
    if (!first) return [];
    const { who, count, where } = first;
    const { epoch, offset } = log;
    const body: ToConsumer = { say: 'record', epoch, offset, command: { who, count, where } };
    const name: Phrase = (wording) =>
      `record ${offset}: ${wording.name(who)} n + ${counted(1, wording)}, epoch ${wording.token(epoch)}`;
    return [
      { do: 'send', to: log.consumer, name, body },
      { do: 'setTimer', key: SESSION, after: [idleTimeout, idleTimeout] },
    ];
  };

  const assign = (log: Log, consumer: Consumer, spare: boolean) => {
    const after: Log = { ...log, epoch: log.epoch + 1, consumer, spare, nobody: false };
    return { state: after, orders: deliver(after) };
  };

  const produce = (log: Log, tag: string | null, command: BrokerCommand) => {
    const known = log.results[command.who];
    if (known && command.count <= known.count) {
      const { applied, value } = known;
      return { state: log, orders: [reply(command.who, tag, { applied, value })] };
    }
    const waits = log.commands.some(({ who, count }) => who === command.who && count === command.count);
    const commands = waits
      ? log.commands.map((one) => (one.who === command.who && one.count === command.count ? { ...one, tag } : one))
      : [...log.commands, { ...command, tag }];
    const after: Log = { ...log, commands };
    return { state: after, orders: log.commands.length === 0 && !log.nobody ? deliver(after) : [] };
  };

  const commit = (log: Log, epoch: number, offset: number, result: CommandResult) => {
    const [first, ...commands] = log.commands;
    // Ignore a consumer of an older epoch, even if it has changed the data.
    if (!first || epoch !== log.epoch || offset !== log.offset) return { state: log, orders: [] };
    const results = withRow(log.results, first.who, { ...result, count: first.count });
    const after: Log = { ...log, commands, offset: offset + 1, results };
    const quiet: readonly Order[] = [{ do: 'cancelTimer', key: SESSION }];
    return { state: after, orders: [...quiet, reply(first.who, first.tag, result), ...deliver(after)] };
  };

  const join = (log: Log, from: Consumer, instead: boolean) => {
    if (from === log.consumer || instead || log.nobody) return assign(log, from, from === log.consumer && log.spare);
    return { state: { ...log, spare: true }, orders: [] };
  };

  const giveUp = (log: Log) => {
    const body: ToConsumer = { say: 'rebalance', epoch: log.epoch + 1 };
    const notice: Order = {
      do: 'send',
      to: log.consumer,
      name: (wording) => `rebalance, epoch ${wording.token(log.epoch + 1)}`,
      body,
    };
    if (!log.spare) return { state: { ...log, epoch: log.epoch + 1, nobody: true }, orders: [notice] };
    const { state, orders } = assign(log, otherThan(log.consumer), false);
    return { state, orders: [notice, ...orders] };
  };

  return {
    on(state, input) {
      if (input.kind === 'start') {
        const log = (input.disk as Log | null) ?? EMPTY;
        return { state: log, commands: deliver(log) };
      }
      const log = state ?? EMPTY;
      const done =
        input.kind === 'timer'
          ? giveUp(log)
          : input.kind === 'message'
            ? receive(log, input.from, input.body)
            : { state: log, orders: [] };
      const saved: readonly Order[] = done.state === log ? [] : [{ do: 'save', disk: done.state as Json }];
      return { state: done.state, commands: [...saved, ...done.orders] };
    },
  };

  function receive(log: Log, from: NodeId, request: BrokerRequest): { state: Log; orders: readonly Order[] } {
    switch (request.say) {
      case 'produce':
        return produce(log, request.tag, { who: from, count: request.count, where: request.where });
      case 'commit':
        return commit(log, request.epoch, request.offset, request.result);
      case 'join':
        return join(log, from as Consumer, request.instead);
    }
  }
}

function otherThan(consumer: Consumer): Consumer {
  return consumer === 'consumer1' ? 'consumer2' : 'consumer1';
}

function reply(to: NodeId, tag: string | null, { applied, value }: CommandResult): Order {
  return {
    do: 'send',
    to,
    name: (wording) => `${applied ? 'applied' : 'not applied'}: n = ${counted(value, wording)}`,
    body: { tag, applied, value },
  };
}
