// A Kubernetes Lease, as client-go uses it for leader election (leaderelection.go): one object that a client can change
// only if its resourceVersion is still the one that the client read.
// The server does not time the lease. A candidate notes by its own clock when it last saw the object change, and takes
// over a leaseDuration (`ttl`) later. So clocks may show different times, but they must run at the same speed. The
// leader renews, and stops when `renewDeadline` has passed since its last successful request. (Kubernetes' own
// components use 10 s of a 15 s lease. client-go counts from the first failed try, which leaves a smaller margin.) The
// token is leaseTransitions + 1, since the first holder has 0 transitions and 0 means "no token" here. It rises when
// the holder changes, stays the same when a holder takes its own lease again, and starts again at 1 after the Lease was
// deleted. Left out, because no claim depends on them: watches, renewTime and acquireTime, which no client compares,
// and etcd's quorum (servers/replicated.ts).
import { type Context, conversation, IN_DOUBT, LOST, type Next, type Recipe } from '../client/conversation.ts';
import { deadline, FOREVER, isOver, later } from '../model/time.ts';
import { replicated } from '../servers/replicated.ts';
import type {
  Backend,
  BackendOptions,
  Command,
  Deadline,
  Fence,
  Instant,
  LocalClock,
  Ms,
  NodeId,
  Reaction,
} from '../types/index.ts';

const API_SERVER: NodeId = 'apiserver';

/** The fields of `spec` that a candidate writes. The holder is empty after a release. */
type Spec = { readonly holder: string; readonly ttl: Ms; readonly transitions: number };
export type Request = { readonly tag: string | null; readonly key: string } & (
  | { readonly verb: 'get' | 'delete' }
  | ({ readonly verb: 'create' } & Spec)
  | ({ readonly verb: 'update'; readonly version: number } & Spec)
);
type Seen = Spec & { readonly version: number };
export type ApiReply =
  | { readonly outcome: 'read'; readonly lease: Seen | null }
  | { readonly outcome: 'written'; readonly version: number }
  | { readonly outcome: 'missing' | 'conflict' };

// ---- the API server -------------------------------------------------------------------------------------------------

/** `client` is only for events; a real server does not know it. */
type Lease = Spec & { readonly version: number; readonly client: NodeId };
/**
 * `revision` counts the changes of all objects, as in etcd, so a new object never gets a version that an old one had.
 */
type Store = { readonly revision: number; readonly leases: { readonly [key: string]: Lease } };

function serve(store: Store, from: NodeId, request: Request, clock: LocalClock): Reaction<Store> {
  const { tag, key } = request;
  const before = store.leases[key];
  const answer = (after: Store, name: string, body: ApiReply, commands: readonly Command[] = []) => ({
    state: after,
    commands: [...commands, { do: 'send', to: from, name, body: { tag, ...body } } as Command],
  });
  const write = (spec: Spec) => {
    const version = store.revision + 1;
    const { holder, ttl, transitions } = spec;
    const after: Lease = { holder, ttl, transitions, version, client: from };
    const state = { revision: version, leases: { ...store.leases, [key]: after } };
    return answer(state, `${before ? 200 : 201} rv ${version}`, { outcome: 'written', version }, [
      ...changeOfHolder(key, before, after, from),
      ...(holder === '' ? [] : [granted(key, after, later(clock.wall, ttl))]),
    ]);
  };

  switch (request.verb) {
    case 'get': {
      if (!before) return answer(store, '404', { outcome: 'read', lease: null });
      const { holder, ttl, transitions, version } = before;
      const name = `200 holder ${holder === '' ? '-' : holder} rv ${version}`;
      return answer(store, name, { outcome: 'read', lease: { holder, ttl, transitions, version } });
    }
    case 'create':
      return before ? answer(store, '409 already exists', { outcome: 'conflict' }) : write(request);
    case 'update':
      if (!before) return answer(store, '404', { outcome: 'missing' });
      return before.version === request.version
        ? write(request)
        : answer(store, '409 conflict', { outcome: 'conflict' });
    case 'delete': {
      if (!before) return answer(store, '404', { outcome: 'missing' });
      const { [key]: _gone, ...leases } = store.leases;
      return answer(
        { ...store, leases },
        '200 deleted',
        { outcome: 'written', version: 0 },
        changeOfHolder(key, before, null, from),
      );
    }
  }
}

/** Nothing expires at the server. An old lease ends when another client replaces it. */
function changeOfHolder(
  key: string,
  before: Lease | undefined,
  after: Lease | null,
  from: NodeId | null,
): readonly Command[] {
  if (!before || before.holder === '' || before.holder === after?.holder) return [];
  const { client: whose } = before;
  const by = after === null || after.holder === '' ? from : null;
  const rightful = by === null || by === whose;
  const fence = tokenOf(before);
  return [{ do: 'note', event: { kind: 'freed', server: API_SERVER, key, whose, fence, by, rightful } }];
}

function granted(key: string, lease: Lease, until: Instant): Command {
  const { client: who } = lease;
  return { do: 'note', event: { kind: 'granted', server: API_SERVER, key, who, fence: tokenOf(lease), until } };
}

function tokenOf({ transitions }: Pick<Spec, 'transitions'>): Fence {
  return transitions + 1;
}

// ---- the candidate --------------------------------------------------------------------------------------------------

type Own = {
  readonly key: string;
  /** In client-go hostname_uuid, new for each process; here new for each acquisition. */
  readonly identity: string;
  /** A client that renews must stop at `renewDeadline`. */
  readonly renews: boolean;
  /** The last version that the client saw, and when it may take over if that does not change. */
  readonly seen: { readonly version: number; readonly freeFrom: Deadline } | null;
  /** The version that the next write expects; null if the client must read it first. */
  readonly version: number | null;
  readonly transitions: number;
};

function recipe(options: BackendOptions): Recipe<Own, ApiReply> {
  const { renewDeadline } = options;
  const get = (own: Own): Next<Own> => ({ do: 'ask', own, step: 'get', asks: [getOf(own)] });
  const put = (own: Own, ttl: Ms): Next<Own> => ({ do: 'ask', own, step: 'update', asks: [updateOf(own, ttl)] });
  const giveBack = (own: Own): Next<Own> => ({ do: 'ask', own, step: 'release', asks: [emptyOf(own)] });

  const believesUntil = ({ renews }: Own, sentAt: Instant, ttl: Ms): Instant =>
    later(sentAt, renews ? Math.min(ttl, renewDeadline) : ttl);
  /** Goes off when the leader has not renewed in time. */
  const alarm = ({ renews }: Own, sentAt: Instant, clock: LocalClock): { readonly alarm?: Ms } => {
    if (!renews || renewDeadline >= FOREVER) return {};
    return { alarm: Math.max(0, later(sentAt, renewDeadline).$at - clock.monotonic.$at) };
  };
  const hold = (own: Own, ttl: Ms, { sentAt, clock }: Context): Next<Own> => ({
    do: 'end',
    own,
    ...alarm(own, sentAt, clock),
    result: { ok: true, fence: tokenOf(own), validUntil: believesUntil(own, sentAt, ttl) },
  });

  /** Steps 2 to 5 of client-go's tryAcquireOrRenew. */
  const consider = (own: Own, lease: Seen | null, { op, clock }: Context): Next<Own> => {
    if (op.op !== 'acquire') return { do: 'await-answers', own };
    if (lease === null) {
      const body = { verb: 'create', key: own.key, holder: own.identity, ttl: op.ttl, transitions: 0 };
      const name = `create lease/${own.key} holder ${own.identity}`;
      return { do: 'ask', own: { ...own, transitions: 0 }, step: 'create', asks: [{ to: API_SERVER, name, body }] };
    }
    const { holder, ttl, transitions, version } = lease;
    // The client is already the holder and only the answer was lost (F7). So the number of transitions stays the same.
    if (holder === own.identity) return put({ ...own, version, transitions }, op.ttl);
    const mine: Own = { ...own, version, transitions: transitions + 1 };
    if (holder === '') return put(mine, op.ttl);
    if (own.seen?.version !== version) {
      return { do: 'again', own: { ...own, seen: { version, freeFrom: deadline(later(clock.monotonic, ttl)) } } };
    }
    return isOver(own.seen.freeFrom, clock.monotonic) ? put(mine, op.ttl) : { do: 'again', own };
  };

  return {
    begin(own, { op, unique }) {
      if (op.op === 'acquire') {
        const { key, renew } = op;
        const fresh: Own = {
          key,
          identity: unique,
          renews: renew !== undefined,
          seen: null,
          version: null,
          transitions: 0,
        };
        return get(own ?? fresh);
      }
      if (own === null || (op.op !== 'extend' && op.op !== 'release'))
        throw new Error(`a candidate cannot ${op.op} before it asks for the lease`);
      if (op.op === 'extend') return own.version === null ? get(own) : put(own, op.ttl);
      if (options.release === 'delete') {
        const body = { verb: 'delete', key: own.key };
        return { do: 'ask', own, asks: [{ to: API_SERVER, name: `delete lease/${own.key}`, body }] };
      }
      return own.version === null ? get(own) : giveBack(own);
    },

    onAnswer(own, answer, _from, context) {
      const { op } = context;
      switch (answer.outcome) {
        case 'read': {
          if (op.op === 'acquire') return consider(own, answer.lease, context);
          if (answer.lease?.holder !== own.identity) return { do: 'end', own, result: LOST };
          const known: Own = { ...own, version: answer.lease.version };
          return op.op === 'extend' ? put(known, op.ttl) : giveBack(known);
        }
        case 'written': {
          const held: Own = { ...own, version: answer.version, seen: null };
          if (op.op === 'acquire' || op.op === 'extend') return hold(held, op.ttl, context);
          return { do: 'end', own, result: { ok: true, fence: tokenOf(own), validUntil: null } };
        }
        default:
          if (op.op === 'acquire') return { do: 'again', own };
          // The object has changed, perhaps by the client's own renewal.
          return answer.outcome === 'conflict' ? get(own) : { do: 'end', own, result: LOST };
      }
    },

    onNoAnswer(own, { op }) {
      if (op.op === 'acquire' && options.onTimeout !== 'give-up')
        return { do: 'again', after: 0, own, refused: IN_DOUBT };
      return { do: 'end', own, result: IN_DOUBT };
    },

    renewalRequests: (own, ttl) => [own.version === null ? getOf(own) : updateOf(own, ttl)],

    onRenewalAnswer(own, answer, _from, { sentAt, ttl, clock }) {
      if (answer.outcome === 'written') {
        const validUntil = believesUntil(own, sentAt, ttl);
        return {
          own: { ...own, version: answer.version },
          ...alarm(own, sentAt, clock),
          news: { kind: 'renewed', validUntil },
        };
      }
      // The next try reads first. As in client-go, a leader that sees another holder keeps working until its deadline.
      const mine = answer.outcome === 'read' && answer.lease?.holder === own.identity;
      return { own: { ...own, version: mine ? (answer.lease?.version ?? null) : null } };
    },

    onAlarm: (own) => ({ own, news: { kind: 'lost' } }),
  };
}

function getOf({ key }: Own) {
  return { to: API_SERVER, name: `get lease/${key}`, body: { verb: 'get', key } };
}

function updateOf({ key, identity, version, transitions }: Own, ttl: Ms) {
  const name = `update lease/${key} holder ${identity} if rv ${version}`;
  return { to: API_SERVER, name, body: { verb: 'update', key, version, holder: identity, ttl, transitions } };
}

function emptyOf({ key, version, transitions }: Own) {
  const name = `update lease/${key} holder - if rv ${version}`;
  return { to: API_SERVER, name, body: { verb: 'update', key, version, holder: '', ttl: 0, transitions } };
}

export const kubernetesLease: Backend = {
  id: 'kubernetes-lease',
  title: 'Kubernetes Lease',
  knobs: ['release', 'renewDeadline'],
  defaults: { renewDeadline: 20 },
  tokens: ({ release }) => (release === 'delete' ? 'unordered' : 'rising'),
  expires: () => true,
  removals: ['break'],
  timedByClients: true,
  failover: () => ({ [API_SERVER]: API_SERVER }),
  problems: ({ renewDeadline }) =>
    renewDeadline > 0 ? [] : ['renewDeadline must be above 0, or a leader stops before it can renew'],
  servers: () => ({
    [API_SERVER]: replicated<Store, Request>(
      {
        empty: { revision: 0, leases: {} },
        // kubectl delete lease
        remove: (store) => ({
          state: { ...store, leases: {} },
          commands: Object.entries(store.leases).flatMap(([key, lease]) => changeOfHolder(key, lease, null, null)),
        }),
        serve,
      },
      0,
    ),
  }),
  client: (options) => conversation(recipe(options), options),
};
