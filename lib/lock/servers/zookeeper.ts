// A small ZooKeeper: sessions, ephemeral sequential nodes, and watches that fire once. Sources: the Programmer's Guide
// (sessions, sequence nodes, watches); SessionTrackerImpl and DataTree in ZooKeeper's source. One actor stands for the
// whole ensemble. That is exact for writes, since ZAB puts them in one order. But a real follower may answer a read
// with data that is some writes old. The lock recipe tolerates that: a client sees its own writes, an old list has more
// nodes before its own and never fewer, and if the node to watch is already gone, `exists` says so. There is one
// exception. A client that has lost the answer to its `create` looks for its node. With a real ensemble it must call
// sync() first; otherwise it may miss the node and create a second one.
// After a change of leader, each session lasts its full length again.
// Left out: connections, and so the move of a session to another server; all other kinds of nodes; watches for anything
// but a deletion. The folder of a lock exists from the start.
import { deadline, later } from '../model/time.ts';
import type { Actor, BackendOptions, Command, Deadline, LocalClock, Ms, NodeId, Phrase } from '../types/index.ts';
import { type First, folderOf, queueService } from './queue.ts';
import { type ByKey, mapRows, withoutRow, withRow } from './table.ts';

export const ZOOKEEPER: NodeId = 'zookeeper';

// ---- messages: an answer has the `tag` of its request; null if the client wants no answer ---------------------------

/** A real server chooses the id of a session. Here the client does, so it can safely repeat its request. */
export type ZookeeperRequest = { readonly tag: string | null; readonly session: string } & (
  | { readonly call: 'connect'; readonly timeout: Ms }
  | { readonly call: 'ping' }
  /** Ephemeral and sequential: the server appends a number to the path. */
  | { readonly call: 'create'; readonly path: string }
  | { readonly call: 'getChildren'; readonly path: string }
  /** With `watch`, the client gets an event when the node is deleted, if it exists. */
  | { readonly call: 'exists'; readonly path: string; readonly watch: boolean; readonly owner?: true }
  | { readonly call: 'delete'; readonly path: string }
  | { readonly call: 'closeSession' }
);

export const EXPIRED = 'session expired';
export const NO_NODE = 'no node';

export type ZookeeperAnswer = {
  readonly error: typeof EXPIRED | typeof NO_NODE | null;
  /** The path of the node that was created. */
  readonly path: string | null;
  /** The zxid that created the node: for `exists`, and for `create`, as in its newer form create2. */
  readonly czxid: number;
  /** The names in the folder; clients cannot rely on their order. */
  readonly children: readonly string[];
  /** The session that created the node (`ephemeralOwner`), if `exists` asks for it. */
  readonly owner?: string;
};
/** The event of a watch, which ends the watch. */
export type ZookeeperWatchEvent = { readonly deleted: string };

// ---- data -----------------------------------------------------------------------------------------------------------

/** `client` is the node at the other end of the connection. */
type Session = { readonly timeout: Ms; readonly until: Deadline; readonly client: NodeId };
type Node = { readonly session: string; readonly czxid: number; readonly watchers: readonly string[] };
type ZookeeperData = {
  /** In reality every write gets a zxid. Only those that create a node matter here, so only they are counted. */
  readonly zxid: number;
  readonly sessions: ByKey<Session>;
  readonly nodes: ByKey<Node>;
  /** The number of nodes that were created in each folder. */
  readonly created: ByKey<number>;
};

const EMPTY: ZookeeperData = { zxid: 0, sessions: {}, nodes: {}, created: {} };

export function zookeeperServer({ durable, sweep }: BackendOptions): Actor<ZookeeperData, ZookeeperRequest> {
  const timed = (id: string, timeout: Ms): Command => {
    return { do: 'setTimer', key: endOf(id), after: [timeout, timeout + sweep] };
  };

  /** The session lasts its full length from now on. */
  const touched = (
    id: string,
    { timeout, client }: Pick<Session, 'timeout' | 'client'>,
    clock: LocalClock,
    commands: Command[],
  ): Session => {
    commands.push(timed(id, timeout));
    return { timeout, until: deadline(later(clock.monotonic, timeout)), client };
  };

  /** A new leader does not know when each client was last heard of. */
  const elect = (data: ZookeeperData, clock: LocalClock, commands: Command[]): ZookeeperData => {
    return { ...data, sessions: mapRows(data.sessions, (session, id) => touched(id, session, clock, commands)) };
  };

  const serve = (
    before: ZookeeperData,
    from: NodeId,
    request: ZookeeperRequest,
    clock: LocalClock,
    commands: Command[],
  ): ZookeeperData => {
    const { tag, session: id } = request;
    const answer = (name: Phrase, said: Partial<ZookeeperAnswer> = {}) => {
      if (tag === null) return;
      const { error = null, path = null, czxid = 0, children = [], ...more } = said;
      commands.push({ do: 'send', to: from, name, body: { tag, error, path, czxid, children, ...more } });
    };

    const known = before.sessions[id];
    const asked = request.call === 'connect' ? { timeout: request.timeout, client: from } : undefined;
    const session = known ?? asked;
    if (!session) {
      answer(EXPIRED, { error: EXPIRED });
      return before;
    }
    if (request.call === 'closeSession') {
      answer('closed');
      return close(before, id, commands);
    }
    const data = { ...before, sessions: withRow(before.sessions, id, touched(id, session, clock, commands)) };
    switch (request.call) {
      case 'connect':
        answer(`session ${id}`);
        return data;
      case 'ping':
        answer('pong');
        return data;
      case 'create': {
        const folder = folderOf(request.path) ?? '';
        const number = data.created[folder] ?? 0;
        const path = `${request.path}${String(number).padStart(10, '0')}`;
        const czxid = data.zxid + 1;
        answer((wording) => `${path} czxid ${wording.token(czxid)}`, { path, czxid });
        return {
          ...data,
          zxid: czxid,
          nodes: withRow(data.nodes, path, { session: id, czxid, watchers: [] }),
          created: withRow(data.created, folder, number + 1),
        };
      }
      case 'getChildren': {
        const inside = `${request.path}/`;
        const children = Object.keys(data.nodes)
          .filter((path) => path.startsWith(inside))
          .map((path) => path.slice(inside.length));
        answer(children.length === 1 ? '1 child' : `${children.length} children`, { children });
        return data;
      }
      case 'exists': {
        const node = data.nodes[request.path];
        if (!node) answer(NO_NODE, { error: NO_NODE });
        else if (!request.owner) answer((wording) => `czxid ${wording.token(node.czxid)}`, { czxid: node.czxid });
        else
          answer((wording) => `czxid ${wording.token(node.czxid)}, owner ${node.session}`, {
            czxid: node.czxid,
            owner: node.session,
          });
        if (!node || !request.watch || node.watchers.includes(id)) return data;
        const watched: Node = { ...node, watchers: [...node.watchers, id] };
        return { ...data, nodes: withRow(data.nodes, request.path, watched) };
      }
      case 'delete': {
        const there = request.path in data.nodes;
        answer(there ? 'deleted' : NO_NODE, there ? {} : { error: NO_NODE });
        return there ? drop(data, request.path, commands) : data;
      }
    }
  };

  return queueService({
    server: ZOOKEEPER,
    empty: EMPTY,
    durable,
    elect,
    serve,
    expire(data, timer, commands) {
      const id = Object.keys(data.sessions).find((session) => endOf(session) === timer);
      return id === undefined ? data : close(data, id, commands);
    },
    dropFirsts(data, commands) {
      const fences = Object.values(firsts(data)).map(({ fence }) => fence);
      const paths = Object.entries(data.nodes).filter(([, { czxid }]) => fences.includes(czxid));
      return paths.reduce((left, [path]) => drop(left, path, commands), data);
    },
    firsts,
  });
}

const endOf = (session: string) => `session ${session} ends`;

/** Ends a session and deletes its nodes and watches. */
function close(before: ZookeeperData, id: string, commands: Command[]): ZookeeperData {
  commands.push({ do: 'cancelTimer', key: endOf(id) });
  let data: ZookeeperData = { ...before, sessions: withoutRow(before.sessions, id) };
  for (const [path, node] of Object.entries(data.nodes)) {
    if (node.session === id) data = drop(data, path, commands);
    else if (node.watchers.includes(id)) {
      const watchers = node.watchers.filter((watcher) => watcher !== id);
      data = { ...data, nodes: withRow(data.nodes, path, { ...node, watchers }) };
    }
  }
  return data;
}

function drop(data: ZookeeperData, path: string, commands: Command[]): ZookeeperData {
  for (const watcher of data.nodes[path]?.watchers ?? []) {
    const to = data.sessions[watcher]?.client;
    if (to === undefined) continue;
    commands.push({ do: 'send', to, name: `NodeDeleted ${path}`, body: { tag: null, deleted: path } });
  }
  return { ...data, nodes: withoutRow(data.nodes, path) };
}

/** The first node of each folder. */
function firsts({ nodes, sessions }: ZookeeperData): ByKey<First> {
  const found: { [folder: string]: First } = {};
  for (const [path, { session, czxid }] of Object.entries(nodes)) {
    const folder = folderOf(path);
    const owner = sessions[session];
    if (folder === null || !owner) continue;
    const best = found[folder];
    if (!best || czxid < best.fence) found[folder] = { who: owner.client, fence: czxid, until: owner.until };
  }
  return found;
}
