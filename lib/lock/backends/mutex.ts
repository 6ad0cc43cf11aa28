// A mutex in the memory of one process, like pthread_mutex_lock or a fair Java lock. The clients are threads, so a call
// takes no time. It needs no lease and no token, because a crash of the process ends the lock together with all
// threads. But if a single thread dies, the mutex stays locked forever, since only its owner can unlock it.
// A mutex does not protect against a second process. With `replicas: 2` there are two processes with a mutex each, and
// the clients are spread over them by name: A in the first, B in the second.
// Left out: robust mutexes, which tell the next owner that the last one died, and threads that jump the queue.
import { conversation, type Next, type Recipe } from '../client/conversation.ts';
import { FOREVER } from '../model/time.ts';
import { type ByKey, withoutRow, withRow } from '../servers/table.ts';
import type {
  Actor,
  Backend,
  BackendOptions,
  Command,
  Json,
  Ms,
  NodeId,
  Phrase,
  TimeWindow,
  Wording,
} from '../types/index.ts';

const AT_ONCE: TimeWindow = [0, 0];

// ---- the process ----------------------------------------------------------------------------------------------------

type MutexRequest = { readonly tag: string | null; readonly key: string; readonly unique: string } & (
  | { readonly call: 'lock'; readonly patience: Ms }
  | { readonly call: 'unlock' }
);
/** To 'lock': did the thread get the mutex? To 'unlock': was it the owner? */
type MutexReply = { readonly yes: boolean };

type Thread = { readonly who: NodeId; readonly unique: string; readonly tag: string | null };
/** For each key the threads in order: the first one has the lock, the others wait. There are no empty lists. */
type Lines = ByKey<readonly Thread[]>;

function memoryOf(self: NodeId): Actor<Lines, MutexRequest> {
  return {
    on(state, input) {
      const lines = state ?? {};
      switch (input.kind) {
        case 'message':
          return serve(self, lines, input.from, input.body);
        case 'timer':
          return giveUp(lines, input.key);
        case 'closed':
          return {
            state: withoutWaiting(lines, ({ who }) => who === input.from),
            commands: limitsOf(lines, input.from).map((key) => ({ do: 'cancelTimer', key })),
          };
        default:
          return { state: lines, commands: [] };
      }
    },
  };
}

function serve(self: NodeId, lines: Lines, who: NodeId, request: MutexRequest) {
  const { tag, key, unique } = request;
  const line = lines[key] ?? [];
  if (request.call === 'lock') {
    const { patience } = request;
    const thread: Thread = { who, unique, tag };
    if (line.length > 0 && patience === 0) return { state: lines, commands: [answers(who, tag, false, 'not yours')] };
    const waits: readonly Command[] =
      patience >= FOREVER ? [] : [{ do: 'setTimer', key: limitOf(thread), after: [patience, patience] }];
    return {
      state: withLine(lines, key, [...line, thread]),
      commands: line.length === 0 ? gives(self, key, thread) : waits,
    };
  }
  const [owner, ...waiting] = line;
  if (owner?.who !== who || owner.unique !== unique) {
    return { state: lines, commands: [answers(who, tag, false, 'not the owner')] };
  }
  const [next] = waiting;
  const commands: Command[] = [
    { do: 'note', event: { kind: 'freed', server: self, key, whose: who, fence: 0, by: who, rightful: true } },
    answers(who, tag, true, 'unlocked'),
    ...(next ? gives(self, key, next) : []),
  ];
  return { state: withLine(lines, key, waiting), commands };
}

function giveUp(lines: Lines, limit: string) {
  const tired = Object.values(lines)
    .flat()
    .find((thread) => limitOf(thread) === limit);
  return {
    state: withoutWaiting(lines, (thread) => thread === tired),
    commands: tired ? [answers(tired.who, tired.tag, false, 'not yours')] : [],
  };
}

const limitOf = ({ unique }: Thread) => `${unique} waits no longer`;
const limitsOf = (lines: Lines, id: NodeId) =>
  Object.values(lines).flatMap((line) => line.filter(({ who }) => who === id).map(limitOf));

function gives(server: NodeId, key: string, thread: Thread): readonly Command[] {
  const { who, tag } = thread;
  const until = { $at: FOREVER };
  return [
    { do: 'cancelTimer', key: limitOf(thread) },
    { do: 'note', event: { kind: 'granted', server, key, who, fence: 0, until } },
    answers(who, tag, true, 'locked'),
  ];
}

function answers(to: NodeId, tag: string | null, yes: boolean, name: Phrase): Command {
  return { do: 'send', to, name, body: { tag, yes }, after: AT_ONCE };
}

/** Removes waiting threads, but never the first one: a thread that dies with the lock still owns it. */
function withoutWaiting(lines: Lines, leaves: (thread: Thread) => boolean): Lines {
  return Object.entries(lines).reduce(
    (left, [key, line]) =>
      line.slice(1).some(leaves)
        ? withLine(
            left,
            key,
            line.filter((thread, place) => place === 0 || !leaves(thread)),
          )
        : left,
    lines,
  );
}

function withLine(lines: Lines, key: string, line: readonly Thread[]): Lines {
  return line.length === 0 ? withoutRow(lines, key) : withRow(lines, key, line);
}

// ---- a thread -----------------------------------------------------------------------------------------------------

/** The process of a thread: with two processes, A is in the first, B in the second, C in the first again. */
function homeOf(client: NodeId, processes: readonly NodeId[]): NodeId {
  const turn = (client.codePointAt(client.length - 1) ?? 0) - ('A'.codePointAt(0) ?? 0);
  const count = processes.length;
  return processes[((turn % count) + count) % count] as NodeId;
}

/** The client's name without the number of the try: 'A' for 'A1', 'r1' for 'r1-1'. */
function nameIn(unique: string): NodeId {
  return unique.replace(/-?\d+$/, '');
}

type Own = { readonly key: string };

function recipe(options: BackendOptions): Recipe<Own, MutexReply> {
  // A call has no timeout; it returns when there is an answer.
  const call = (own: Own, unique: string, name: Phrase, body: { readonly [field: string]: Json }): Next<Own> => {
    const to = homeOf(nameIn(unique), processes(options));
    const asks = [{ to, name, body: { key: own.key, unique, ...body }, after: AT_ONCE }];
    return { do: 'ask', own, queued: true, asks };
  };

  return {
    begin(own, { op, unique }) {
      if (op.op === 'acquire') {
        const { key, patience } = op;
        const limit = ({ time }: Wording) => (patience >= FOREVER ? '' : ` for ${time(patience)}`);
        const name: Phrase = patience === 0 ? `trylock ${key}` : (wording) => `lock ${key}${limit(wording)}`;
        return call({ key }, unique, name, { call: 'lock', patience });
      }
      if (own === null) throw new Error(`a thread cannot ${op.op} before it asked for a lock`);
      if (op.op === 'release') return call(own, unique, `unlock ${own.key}`, { call: 'unlock' });
      return { do: 'end', own, result: OWNS };
    },
    onAnswer(own, { yes }, _from, { op }) {
      const why = op.op === 'acquire' ? 'held' : 'lost';
      return { do: 'end', own, result: yes ? OWNS : { ok: false, why, definite: true } };
    },
  };
}

const OWNS = { ok: true, fence: 0, validUntil: null } as const;

function processes({ replicas }: BackendOptions): readonly NodeId[] {
  return replicas === 1 ? ['process'] : Array.from({ length: replicas }, (_, index) => `process${index + 1}`);
}

export const mutex: Backend = {
  id: 'mutex',
  title: 'A mutex in one process',
  knobs: ['replicas'],
  tokens: () => 'none',
  expires: () => false,
  home: homeOf,
  servers: (options) => Object.fromEntries(processes(options).map((id) => [id, memoryOf(id)])),
  client: (options) => conversation(recipe(options), options),
};
