// The simulated and the real ZooKeeper behind the same calls, for a few numbered sessions and the nodes of one folder.
import type { zookeeper } from '#lib/lock/index.ts';
import { until } from '../servers/until.ts';
import { CreateMode, connectZookeeper, type Zookeeper, zxid } from '../servers/zookeeper.ts';
import { type DistributedOmit, simulatedServer } from '../simulated.ts';
import { startProxy, type TcpProxy } from '../tcp-proxy.ts';
import { SESSIONS } from './zookeeper-script.ts';

/** So long that a session does not expire on a busy machine: the client pings at a third of it. */
const SESSION_MS = 2000;

/** Nodes are named without the folder of the script. */
export type Player = {
  open(session: number): Promise<void>;
  close(session: number): Promise<void>;
  create(session: number, name: string): Promise<{ readonly path: string; readonly czxid: number }>;
  children(session: number): Promise<readonly string[]>;
  /** The zxid that created the node, or null. */
  exists(session: number, path: string, watch: boolean): Promise<number | null>;
  remove(session: number, path: string): Promise<string>;
  /** The connection breaks before the delete arrives. The client connects again and keeps its session. */
  removeInVain(session: number, path: string): Promise<void>;
  /** An operator deletes the first node. */
  breakLock(): Promise<void>;
  /** The session that the node's `ephemeralOwner` names, or -1. */
  owner(session: number, path: string): Promise<number>;
  /** What the server answers to the session's next request. */
  lapse(session: number): Promise<string>;
  /** The deleted nodes that the session has been told about. */
  told(session: number): readonly string[];
};

export const GONE = 'session expired';
export const NO_NODE = 'no node';

export function simulatedPlayer(): Player {
  const server = simulatedServer<DistributedOmit<zookeeper.ZookeeperRequest, 'tag'>, zookeeper.ZookeeperAnswer>(
    'zookeeper',
  );
  const lives = Array.from({ length: SESSIONS }, () => 0);
  const open = new Set<number>();
  const nameOf = (session: number) => `${session} ${lives[session]}`;
  const ask = (session: number, call: DistributedOmit<zookeeper.ZookeeperRequest, 'tag' | 'session'>) =>
    server.ask(nameOf(session), { session: nameOf(session), ...call });
  const outwards = (path: string) => path.slice('/lock/'.length);
  return {
    async open(session) {
      lives[session]! += 1;
      open.add(session);
      ask(session, { call: 'connect', timeout: SESSION_MS });
    },
    async close(session) {
      ask(session, { call: 'closeSession' });
      open.delete(session);
    },
    async create(session, name) {
      const { path, czxid } = ask(session, { call: 'create', path: `/lock/${name}` });
      return { path: outwards(path!), czxid };
    },
    children: async (session) => ask(session, { call: 'getChildren', path: '/lock' }).children,
    async exists(session, path, watch) {
      const { error, czxid } = ask(session, { call: 'exists', path: `/lock/${path}`, watch });
      return error === null ? czxid : null;
    },
    remove: async (session, path) => ask(session, { call: 'delete', path: `/lock/${path}` }).error ?? 'deleted',
    removeInVain: async () => {},
    breakLock: async () => server.remove('break'),
    async owner(session, path) {
      const { owner } = ask(session, { call: 'exists', path: `/lock/${path}`, watch: false, owner: true });
      return lives.findIndex((_, one) => nameOf(one) === owner);
    },
    async lapse(session) {
      open.delete(session);
      // The other sessions send pings, as a client library does.
      for (let passed = 0; passed < SESSION_MS; passed += SESSION_MS / 4) {
        for (const other of open) ask(other, { call: 'ping' });
        server.pass(SESSION_MS / 4);
      }
      return ask(session, { call: 'ping' }).error ?? 'alive';
    },
    told: (session) =>
      server.toldTo(nameOf(session)).map((message) => outwards((message as zookeeper.ZookeeperWatchEvent).deleted)),
  };
}

type Session = {
  readonly client: Zookeeper;
  readonly proxy: TcpProxy;
  readonly told: string[];
};

/** Only makes the library ask for a watch. `onEveryEvent` gets the event. */
const ignore = () => {};

/** The library drops an event for which it has no watcher. A test that a client is told nothing must see those too. */
function onEveryEvent({ client }: Zookeeper, listener: (path: string) => void): void {
  type Internals = { connectionManager: { watcherManager: { emit(event: { readonly path: string }): void } } };
  (client as unknown as Internals).connectionManager.watcherManager.emit = ({ path }) => listener(path);
}

export async function realPlayer(
  port: number,
  observer: Zookeeper,
  script: number,
): Promise<Player & { end(): Promise<void> }> {
  const folder = `/script-${script}`;
  await observer.createAll(folder);
  await observer.createAll(`${folder}-alive`);
  const sessions: (Session | undefined)[] = Array.from({ length: SESSIONS });
  const proxies: TcpProxy[] = [];
  const at = (session: number) => sessions[session]!;
  const czxidOf = async (session: number, path: string, watcher?: () => void) => {
    const stat = await at(session).client.exists(`${folder}/${path}`, watcher);
    return stat ? zxid(stat.czxid) : null;
  };
  return {
    async open(session) {
      const proxy = await startProxy(port);
      proxies.push(proxy);
      const client = await connectZookeeper(proxy.port, SESSION_MS);
      const told: string[] = [];
      onEveryEvent(client, (path) => told.push(path.slice(folder.length + 1)));
      sessions[session] = { client, proxy, told };
    },
    close: (session) => at(session).client.close(),
    async create(session, name) {
      const path = await at(session).client.create(`${folder}/${name}`, CreateMode.EPHEMERAL_SEQUENTIAL);
      const short = path.slice(folder.length + 1);
      return { path: short, czxid: (await czxidOf(session, short))! };
    },
    children: (session) => at(session).client.children(folder),
    exists: (session, path, watch) => czxidOf(session, path, watch ? ignore : undefined),
    remove: (session, path) =>
      at(session)
        .client.remove(`${folder}/${path}`)
        .then(
          () => 'deleted',
          (error) => (error.name === 'NO_NODE' ? NO_NODE : String(error)),
        ),
    async removeInVain(session, path) {
      const { client, proxy } = at(session);
      proxy.cut();
      const outcome = client.remove(`${folder}/${path}`).catch((error: Error) => error.name);
      await proxy.swallowed(path);
      const back = new Promise<void>((resolve) => client.client.once('connected', resolve));
      proxy.mend();
      if ((await outcome) !== 'CONNECTION_LOSS') throw new Error(`the delete ended with ${await outcome}`);
      await back;
    },
    async breakLock() {
      const [first] = (await observer.children(folder)).sort(byNumber);
      await observer.remove(`${folder}/${first}`);
    },
    async owner(session, path) {
      const stat = await at(session).client.exists(`${folder}/${path}`);
      return sessions.findIndex((one) => stat && one?.client.client.getSessionId().equals(stat.ephemeralOwner));
    },
    async lapse(session) {
      const { client, proxy } = at(session);
      const alive = await client.create(`${folder}-alive/session-`, CreateMode.EPHEMERAL_SEQUENTIAL);
      proxy.cut();
      await until('the session ends', async () => (await observer.exists(alive)) === null);
      const expired = new Promise<string>((resolve) => client.client.once('expired', () => resolve(GONE)));
      proxy.mend();
      return expired;
    },
    told: (session) => at(session).told,
    async end() {
      await Promise.all(sessions.map((session) => session?.client.close()));
      await Promise.all(proxies.map((proxy) => proxy.close()));
    },
  };
}

export const byNumber = (a: string, b: string) => Number(a.slice(-10)) - Number(b.slice(-10));
