// What all clients share inside QuickJS: sending commands, and what a connection remembers. The engine has one Redis,
// one connection for each client and no cache of scripts, so the rest is kept here.
import type { RedisReply } from '#lib/lock/index.ts';
import type { Host, SandboxNode } from '../host.ts';

export type CommandWords = readonly string[];

export type ClientLink = {
  /** The server and its database. Null for a client that the application has made elsewhere. */
  address: string | null;
  readonly errorOf: (message: string) => Error;
  /** The commands since a MULTI that was sent by itself. */
  queued?: CommandWords[];
};

/** A reply that is an error, or has one inside, holds an `Error` in its place. */
export type ClientWire = {
  send(link: ClientLink, call: CommandWords): Promise<unknown>;
  transact(link: ClientLink, calls: readonly CommandWords[]): Promise<unknown>;
  /** The result is an error of Redis, and no timeout. */
  isRefusal(result: unknown): boolean;
  sha1(text: string): string;
};

export function sandboxWire(host: Host, node: SandboxNode): ClientWire {
  type Known = { readonly scripts: Set<string>; address: string | null; readonly watchers: Map<string, ClientLink> };
  const known = host.perProcess((): Known => ({ scripts: new Set(), address: null, watchers: new Map() }));

  const sha1 = (text: string): string => node.createHash('sha1').update(text).digest('hex');
  const scriptOf = (hash: string): string | undefined =>
    [...known().scripts].find((text) => sha1(text) === hash.toLowerCase());
  const isScript = ([name, what]: CommandWords, wanted: string): boolean =>
    name === 'SCRIPT' && what?.toUpperCase() === wanted;

  /** A script that this process has sent goes as its text. For any other hash, the engine answers NOSCRIPT. */
  function withScriptText(call: CommandWords): CommandWords {
    const [name, first = '', second = ''] = call;
    if (name === 'EVAL') known().scripts.add(first);
    else if (isScript(call, 'LOAD')) known().scripts.add(second);
    else if (isScript(call, 'FLUSH')) known().scripts.clear();
    const text = name === 'EVALSHA' ? scriptOf(first) : undefined;
    return text === undefined ? call : ['EVAL', text, ...call.slice(2)];
  }

  function checkSharing(link: ClientLink, name: string): void {
    const now = known();
    now.address ??= link.address;
    if (link.address !== null && link.address !== now.address) {
      host.fail('The code uses several Redis servers or databases. The check has only one.');
    }
    if (name !== 'WATCH' && name !== 'UNWATCH' && name !== 'EXEC') return;
    // The engine keeps the watched keys of each client apart.
    if ((now.watchers.get(host.who()) ?? link) !== link) {
      host.fail(`The code sends ${name} while another of its connections watches a key. The check has only one.`);
    }
    if (name === 'WATCH') now.watchers.set(host.who(), link);
    else now.watchers.delete(host.who());
  }

  function request(link: ClientLink, given: readonly CommandWords[], isTransaction: boolean): Promise<unknown> {
    const calls = given.map(withScriptText);
    const line = host.lineOf(new Error());
    const marked = (error: Error, isReply: boolean): Error =>
      Object.defineProperties(error, { line: { value: line }, isReply: { value: isReply } });
    function read(reply: RedisReply, call: CommandWords = []): unknown {
      if (isScript(call, 'EXISTS') && Array.isArray(reply)) return call.slice(2).map((one) => +!!scriptOf(one));
      if (Array.isArray(reply)) return reply.map((part) => read(part));
      if (reply === null || typeof reply !== 'object') return reply;
      const { error } = reply as { readonly error: string };
      return host.isLost(reply) ? marked(new Error(error), false) : marked(link.errorOf(error), true);
    }
    checkSharing(link, isTransaction ? 'EXEC' : (calls[0]?.[0] ?? ''));
    return new Promise((resolve) => {
      host.ask({ do: 'redis', calls, isTransaction, line }, (reply) =>
        resolve(read(reply, isTransaction ? [] : calls[0])),
      );
    });
  }

  function send(link: ClientLink, call: CommandWords): Promise<unknown> {
    const [name = '', first = ''] = call;
    const { queued } = link;
    if (queued && (name === 'EXEC' || name === 'DISCARD')) {
      link.queued = undefined;
      return name === 'EXEC' ? request(link, queued, true) : request(link, [['UNWATCH']], false);
    }
    if (queued) queued.push(call);
    else if (name === 'MULTI') link.queued = [];
    else if (name === 'SELECT') link.address &&= link.address.replace(/\d*$/, first);
    // These change nothing that the engine knows of, so they take no step of the search.
    else if (name !== 'AUTH' && !(name === 'CLIENT' && /^SET/i.test(first))) return request(link, [call], false);
    return Promise.resolve(queued ? 'QUEUED' : 'OK');
  }

  return {
    send,
    transact: (link, calls) => request(link, calls, true),
    isRefusal: (result) => result instanceof Error && 'isReply' in result && result.isReply === true,
    sha1,
  };
}
