// The consumer of a queue, and the database that it writes to. As the only writer, it keeps the number in memory and
// needs no lock. After a rebalance there can be two consumers, because a paused one does not know that it has been
// replaced. With `fenced`, the database refuses a writer whose epoch is lower than the highest that it has seen. A new
// consumer shows its epoch when it first reads, which shuts the old one out. The row also has the offset, so the
// database recognises a repeated command.
// Without `fenced`, both consumers can write, and a command that was applied but not committed is applied again.
import { accessNote } from '../model/resource.ts';
import { counted } from '../model/words.ts';
import type { Actor, NodeId, Command as Order, Phrase } from '../types/index.ts';
import { BROKER, type BrokerCommand, type BrokerRequest, type CommandResult, type ToConsumer } from './broker.ts';

export const DATABASE: NodeId = 'database';

type Task = { readonly offset: number; readonly command: BrokerCommand };
type Writer = {
  readonly epoch: number;
  /** The number and the offset of the next command; null until the consumer has read them. */
  readonly known: { readonly n: number; readonly next: number } | null;
  readonly task: Task | null;
};

type DatabaseRequest =
  | { readonly run: 'select'; readonly tag: string | null; readonly epoch: number | null }
  | {
      readonly run: 'update';
      readonly epoch: number;
      readonly offset: number;
      readonly n: number;
      readonly who: NodeId;
    };
type DatabaseAnswer = {
  readonly tag: string | null;
  readonly run: 'select' | 'update';
  readonly refused: boolean;
  readonly epoch: number;
  readonly n: number;
  /** The offset of the next command, according to the database. */
  readonly next: number;
};

const IDLE: Writer = { epoch: 0, known: null, task: null };

export function consumer(fenced: boolean): Actor<Writer> {
  const work = (writer: Writer, task: Task) => {
    const { epoch, known } = writer;
    if (known === null) {
      const body: DatabaseRequest = { run: 'select', tag: null, epoch };
      return {
        state: { ...writer, task },
        commands: [send(DATABASE, (wording) => `SELECT n, next (epoch ${wording.token(epoch)})`, body)],
      };
    }
    const { offset, command } = task;
    const { who, where } = command;
    if (offset < known.next) return done(writer, task, { applied: true, value: known.n });
    if (where !== null && where !== known.n) {
      const refused = accessNote({ who, what: 'write', fence: 0, seen: 0, accepted: false, value: where + 1 });
      const { state, commands } = done({ ...writer, known: { ...known, next: offset + 1 } }, task, {
        applied: false,
        value: known.n,
      });
      return { state, commands: [refused, ...commands] };
    }
    const n = known.n + 1;
    const body: DatabaseRequest = { run: 'update', epoch, offset, n, who };
    const name: Phrase = (wording) =>
      `UPDATE n = ${counted(n, wording)}, next = ${offset + 1}${fenced ? ` WHERE epoch <= ${wording.token(epoch)}` : ''}`;
    return { state: { ...writer, task }, commands: [send(DATABASE, name, body)] };
  };

  const done = (writer: Writer, { offset }: Task, result: CommandResult) => {
    const body: BrokerRequest = { say: 'commit', epoch: writer.epoch, offset, result };
    return { state: { ...writer, task: null }, commands: [send(BROKER, `commit offset ${offset + 1}`, body)] };
  };

  const told = (writer: Writer, said: ToConsumer) => {
    if (said.epoch < writer.epoch) return { state: writer, commands: [] };
    if (said.say === 'rebalance') return rejoin(said.epoch, false);
    const { epoch, offset, command } = said;
    if (epoch === writer.epoch && writer.task?.offset === offset) return { state: writer, commands: [] };
    const current: Writer = epoch === writer.epoch ? writer : { epoch, known: null, task: null };
    return work(current, { offset, command });
  };

  const answered = (writer: Writer, { run, refused, epoch, n, next }: DatabaseAnswer) => {
    const { task } = writer;
    if (task === null || epoch !== writer.epoch) return { state: writer, commands: [] };
    // Another consumer has a later epoch, so this one has been replaced.
    if (refused) return rejoin(epoch, false);
    // Ignore a duplicated or late answer to an earlier request.
    if (run === 'select' ? writer.known !== null : next !== task.offset + 1) return { state: writer, commands: [] };
    if (run === 'select') return work({ ...writer, known: { n, next: fenced ? next : task.offset } }, task);
    return done({ ...writer, known: { n, next: task.offset + 1 } }, task, { applied: true, value: n });
  };

  return {
    on(state, input) {
      const writer = state ?? IDLE;
      switch (input.kind) {
        case 'start':
          return input.again ? rejoin(0, false) : { state: IDLE, commands: [] };
        case 'failover':
          return rejoin(writer.epoch, true);
        case 'message':
          return input.from === DATABASE
            ? answered(writer, input.body as DatabaseAnswer)
            : told(writer, input.body as ToConsumer);
        default:
          return { state: writer, commands: [] };
      }
    },
  };
}

/** The consumer forgets its state and tells the broker that it is ready. */
function rejoin(epoch: number, instead: boolean): { readonly state: Writer; readonly commands: readonly Order[] } {
  const body: BrokerRequest = { say: 'join', instead };
  return { state: { epoch, known: null, task: null }, commands: [send(BROKER, 'join', body)] };
}

function send(to: NodeId, name: Phrase, body: BrokerRequest | DatabaseRequest): Order {
  return { do: 'send', to, name, body };
}

// ---- the database -------------------------------------------------------------------------------------------------

type ConsumerRow = { readonly n: number; readonly next: number; readonly epoch: number };

export function database(fenced: boolean): Actor<ConsumerRow, DatabaseRequest> {
  return {
    on(state, input) {
      const row: ConsumerRow = (input.kind === 'start' ? (input.disk as ConsumerRow | null) : state) ?? {
        n: 0,
        next: 0,
        epoch: 0,
      };
      if (input.kind !== 'message') return { state: row, commands: [] };
      const { state: after, note, refused } = serve(fenced, row, input.from, input.body);
      const { run, epoch } = input.body;
      const tag = run === 'select' ? input.body.tag : null;
      const { n, next } = after;
      const body: DatabaseAnswer = { tag, run, refused, epoch: epoch ?? 0, n, next };
      const name: Phrase = (wording) =>
        refused
          ? `refused: epoch ${wording.token(body.epoch)} < ${wording.token(row.epoch)}`
          : `${run === 'select' ? '' : '1 row, '}n = ${counted(n, wording)}`;
      return {
        state: after,
        commands: [
          ...(after === row ? [] : [{ do: 'save', disk: after } as const]),
          ...(note ? [note] : []),
          { do: 'send', to: input.from, name, body },
        ],
      };
    },
  };
}

function serve(fenced: boolean, row: ConsumerRow, from: NodeId, request: DatabaseRequest) {
  const { n, next, epoch: seen } = row;
  const { epoch } = request;
  const refused = fenced && epoch !== null && epoch < seen;
  const sealed: ConsumerRow = fenced && epoch !== null && epoch > seen ? { n, next, epoch } : row;
  if (request.run === 'select') {
    // A client has no epoch; only consumers do.
    const read =
      epoch === null ? accessNote({ who: from, what: 'read', fence: 0, seen: 0, accepted: true, value: n }) : null;
    return { state: sealed, note: read, refused };
  }
  // The network has duplicated the request.
  if (fenced && !refused && request.offset < next) return { state: sealed, note: null, refused };
  const { who, n: value, offset } = request;
  const fence = fenced ? request.epoch : 0;
  const note = accessNote({ who, what: 'write', fence, seen: fenced ? seen : 0, accepted: !refused, value });
  return { state: refused ? row : { n: value, next: offset + 1, epoch: sealed.epoch }, note, refused };
}
