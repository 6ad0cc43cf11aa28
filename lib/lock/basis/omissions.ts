// What a model assumes or leaves out, where that matters for a question. The header of each backend lists all that it
// leaves out; a line here says when it could change the verdict.
import { USUAL } from '../experiment/choices.ts';
import { timeoutForOutages } from '../faults/tcp.ts';
import { keepsSession } from '../model/options.ts';
import { FOREVER } from '../model/time.ts';
import { PLAIN } from '../model/words.ts';
import type { BackendId, Program, PropertyId, Scenario, Verdict, Wording } from '../types/index.ts';
import { clockNotes } from './clocks.ts';
import { type BasisNote, type BasisQuestion, questionOf } from './question.ts';

type Omission = {
  /** Left out: every lock. */
  readonly locks?: readonly BackendId[];
  /** Left out: 'holds'. */
  readonly beside?: 'violated';
  note(question: BasisQuestion, wording: Wording): BasisNote | false;
};

const SESSIONS: readonly BackendId[] = ['zookeeper', 'etcd', 'consul', 'hazelcast', 'chubby'];
const CLUSTERS: readonly BackendId[] = [...SESSIONS, 'kubernetes-lease', 'spanner'];

const OMISSIONS: readonly Omission[] = [
  // ---- who takes part
  {
    note: ({ clients, options: { holders }, property, backend }) =>
      clients <= holders &&
      backend.locks !== false &&
      (property === 'one-believer' || property === 'one-holder' || property === 'no-lost-update') && {
        text: holders === 1 ? 'One client has no rival.' : `${clients} clients cannot exceed ${holders} permits.`,
        change: { clients: holders + 1 },
      },
  },
  {
    note: ({ property, patience, scenario: { within = 0, latecomer } }, { time }) =>
      property === 'nobody-stuck' &&
      patience <= within &&
      !latecomer && {
        text: `Each client gives up after ${time(patience)}, before it would count as stuck.`,
        change: { patience: FOREVER },
      },
  },
  {
    beside: 'violated',
    note: ({ property, has }) =>
      property === 'nobody-stuck' &&
      has('break') && {
        text: 'Breaking the lock is allowed but not forced, so the search also tries an operator who never comes.',
      },
  },

  // ---- heartbeats
  {
    beside: 'violated',
    note: ({ backend, lease, renews, excludes, work, has }) =>
      backend.heartbeatsPerTtl !== undefined &&
      lease !== null &&
      !renews &&
      excludes &&
      (work >= lease || has('delay')) && {
        text: 'This client sends no heartbeats. The real library sends them by itself.',
        change: { renew: 'auto' },
      },
  },
  {
    note: ({ backend, renews, excludes, has }) =>
      backend.heartbeatsPerTtl !== undefined &&
      renews &&
      excludes &&
      has('delay') && {
        text: 'The holder waits for a late write and keeps its lock meanwhile. One that stops waiting and releases can be overtaken by its own write.',
        change: { renew: 'none' },
      },
  },
  {
    beside: 'violated',
    note: ({ property, options, renews }) =>
      property === 'nobody-stuck' &&
      renews &&
      options.lateGrant === 'renew' && {
        text: 'A caller stops waiting for a late answer, and the grant still starts the watchdog, as reported for Redisson. The fix is to release that grant.',
        change: { options: { lateGrant: 'release' } },
      },
  },
  {
    locks: ['dynamodb'],
    beside: 'violated',
    note: ({ property, renews, has }) =>
      property === 'one-believer' &&
      renews &&
      has('loss', 'partition') && {
        text: 'After a failed heartbeat, the library stops renewing and does not tell the holder.',
        change: { margin: 2 },
      },
  },
  {
    beside: 'violated',
    note: ({ property, scenario }) =>
      property === 'nobody-stuck' &&
      scenario.latecomer === 'impatient' && {
        text: 'Each new client times the lease itself, so one that gives up within a lease never takes over.',
        change: { patience: FOREVER },
      },
  },

  // ---- sessions and connections
  {
    locks: SESSIONS,
    note: ({ property, has, options, renews }) =>
      property === 'nobody-stuck' &&
      has('loss', 'partition', 'delay') &&
      !(keepsSession(options) && renews) && {
        text: 'Here a session ends with its lock. A real client keeps it alive, so one that gives up can leave its lock behind.',
        change: { renew: 'third', patience: 5, options: { session: 'per-client' } },
      },
  },
  {
    locks: SESSIONS,
    note: ({ property, scenario, lease, options, renews }) =>
      property === 'nobody-stuck' &&
      keepsSession(options) &&
      renews &&
      !options.guaranteedDelete &&
      scenario.faults.some(
        ({ kind, lasts = [FOREVER] }) => kind === 'partition' && Math.min(...lasts) >= (lease ?? 0),
      ) && {
        text: 'This partition outlasts the session, which takes its locks along. A shorter one can leave a lock behind.',
      },
  },
  {
    note: (question) => {
      const { property, has, lease, options, renews, backend } = question;
      if (endsWithConnection(question)) return false;
      const outlasts = lease === null || (keepsSession(options) && renews && !options.guaranteedDelete);
      const matters =
        property === 'nobody-stuck' ? outlasts : property === 'no-double-effect' && backend.singleUse === true;
      return (
        matters &&
        has('loss', 'partition') &&
        options.onTimeout !== 'give-up' && {
          text: 'Clients keep trying after a timeout. Many real ones give up.',
          change: { options: { onTimeout: 'give-up' } },
        }
      );
    },
  },
  {
    locks: ['redis', 'redis-replica', 'sql', 'zookeeper'],
    note: (question) => {
      const { property, has, lease, options, renews, backend } = question;
      const outlasts = backend.id === 'zookeeper' ? renews : lease === null && !endsWithConnection(question);
      return (
        property === 'nobody-stuck' &&
        outlasts &&
        has('loss', 'partition', 'delay', 'disconnect') &&
        options.timeout < FOREVER &&
        options.onTimeout === 'ask-whose' && {
          text: 'After a timeout, clients check whether they already hold the lock (ask-whose), as they should. One that only asks again can wait for its own lock.',
          change: { options: { onTimeout: 'ask-again' } },
        }
      );
    },
  },
  {
    note: ({ property, scenario }) =>
      property !== 'nobody-stuck' &&
      new Set(Object.values(scenario.clients).map(firstLockOf)).size > 1 && {
        text: 'Clients take their locks in opposite order. To look for a deadlock, check that no client is stuck.',
      },
  },
  {
    locks: ['etcd'],
    beside: 'violated',
    note: ({ options, has }) =>
      has('delay') &&
      keepsSession(options) &&
      options.release === 'compare-and-delete' &&
      options.onTimeout === 'give-up' && {
        text: 'A client that gives up on its unlock finds its old key again, so a late delete still matches the revision.',
        change: { options: { onTimeout: 'ask-again' } },
      },
  },
  {
    locks: ['etcd', 'consul', 'sql'],
    note: ({ property, options, backend, clients }) =>
      property === 'one-believer' &&
      clients > 1 &&
      options.rowLock !== 'lease-row' &&
      options.session !== 'shared' && {
        text: `Each client has its own ${backend.connections ? 'connection' : 'session'}. Threads that share one all get the lock.`,
        change: { options: { session: 'shared' } },
      },
  },
  {
    locks: ['sql'],
    note: ({ options }) =>
      options.session === 'shared' && {
        text: 'The pool has one connection. With more, an unlock can go to the wrong one and leave the lock held.',
      },
  },
  {
    locks: ['zookeeper'],
    note: ({ excludes, has, options }) =>
      excludes &&
      has('loss', 'partition') &&
      options.reconnect === 'same-session' && {
        text: 'Clients reconnect to their old session. One that opens a new session may take its old node for its own.',
        change: { options: { reconnect: 'adopt-node' } },
      },
  },
  {
    locks: ['zookeeper'],
    beside: 'violated',
    note: ({ property, has }) =>
      property === 'nobody-stuck' &&
      has('delay', 'duplicate') && {
        text: 'A real session runs its requests once and in order. If this run has a late or double create, ZooKeeper would refuse it.',
      },
  },
  {
    note: ({ backend, has, scenario }) =>
      backend.connections === true &&
      !scenario.noResending &&
      backend.locks !== false &&
      has('loss', 'partition') && {
        text: 'TCP sends a lost packet again, so messages arrive late here. A connection that breaks is the fault disconnect.',
      },
  },
  {
    beside: 'violated',
    note: ({ backend, scenario, options, lease }) => {
      const enough = timeoutForOutages(scenario) ?? FOREVER;
      // The answer needs time too.
      const timeout = enough + scenario.network[1] + 1;
      return (
        !backend.connections &&
        !scenario.noResending &&
        options.timeout < enough &&
        timeout < (lease ?? USUAL.ttl) && {
          text: 'This outage is too long for the client’s timeout, so its messages are lost. If the client waits longer, TCP sends them again.',
          change: { options: { timeout } },
        }
      );
    },
  },
  {
    note: (question) =>
      isStuckOnConnection(question) &&
      question.has('crash') &&
      question.options.crashOf === 'process' && {
        text: 'A crash closes the connection, which frees this lock. A host that loses power closes nothing and keeps the lock.',
        change: { options: { crashOf: 'host' } },
      },
  },
  {
    beside: 'violated',
    note: (question) =>
      isStuckOnConnection(question) &&
      question.options.crashOf === 'host' &&
      question.has('crash') && { text: 'TCP keepalive would end a dead connection after hours. Here it never does.' },
  },
  {
    note: (question) => {
      const { rowLock, whenLocked, pool, onTimeout, timeout } = question.options;
      const patience = Math.min(question.patience, Math.max(1, question.work));
      const hasty = onTimeout === 'give-up' && timeout < FOREVER ? {} : { patience };
      return (
        isStuckOnConnection(question) &&
        rowLock === 'advisory-session' &&
        whenLocked === 'wait' &&
        !pool && {
          text: 'A client that stops waiting closes its connection here. If it returns it to a pool, the late grant stays there.',
          change: { ...hasty, options: { pool: true } },
        }
      );
    },
  },
  {
    beside: 'violated',
    note: (question) =>
      isStuckOnConnection(question) &&
      question.options.pool && {
        text: 'A client that stops waiting returns its connection to a pool, where the late grant stays. The fix is to close the connection.',
        change: { options: { pool: false } },
      },
  },
  {
    note: (question) =>
      endsWithConnection(question) &&
      question.has('pause', 'crash') && {
        text: 'This lock ends with its connection. A lock table stores a lease in a row, which outlives a crash and expires in a pause.',
        change: { options: { rowLock: 'lease-row' } },
      },
  },
  {
    note: ({ has, options, backend }) =>
      has('delay') &&
      options.timeout >= FOREVER &&
      options.lateGrant === 'wait' &&
      backend.home === undefined && {
        text: 'Clients wait for a late answer. Real ones time out and ask again, and the late request still arrives.',
        change: { options: { timeout: 6, onTimeout: 'ask-again' } },
      },
  },

  // ---- servers
  {
    locks: CLUSTERS,
    note: ({ has }) =>
      has('failover') && {
        text: 'One node stands for the whole cluster and forgets nothing. An old leader that keeps running is left out.',
      },
  },
  {
    locks: ['hazelcast'],
    note: ({ has, excludes }) =>
      excludes &&
      has('failover', 'partition') && {
        text: 'This assumes CP members. Without them, a FencedLock runs in unsafe mode.',
      },
  },
  {
    locks: ['redis-replica'],
    note: ({ has, options: { replicas, waitFor } }) =>
      has('failover') &&
      waitFor === replicas && {
        text: 'Every replica must confirm a lock here. With one more replica, the promoted one may lack it.',
        change: { options: { replicas: replicas + 1 } },
      },
  },
  {
    locks: ['redis-replica'],
    note: ({ has }) =>
      has('failover') && { text: 'A failover stops the old primary. One that keeps running is left out.' },
  },
  {
    locks: ['redis-replica'],
    beside: 'violated',
    note: ({ has, options }) =>
      has('failover') &&
      options.replicas > 1 && {
        text: 'Any replica may be promoted here. Sentinel prefers the one with the most data, if it can reach it.',
      },
  },
  {
    locks: ['redis', 'redis-replica'],
    note: ({ has, scenario: { resource }, property }) =>
      has('evict') &&
      (resource === 'writes' || resource === 'reads-and-writes' || property === 'rising-tokens') && {
        text: 'Only the lock is evicted. An allkeys policy can evict the token counter too.',
      },
  },
  {
    locks: ['semaphore'],
    note: ({ property, options: { holders } }) =>
      holders > 1 &&
      (property === 'one-believer' || property === 'one-holder') && {
        text: `For this semaphore it means: at most ${holders}.`,
      },
  },
  {
    locks: ['semaphore'],
    beside: 'violated',
    note: ({ property, options: { holders } }) =>
      holders > 1 &&
      (property === 'no-lost-update' || property === 'no-double-effect') && {
        text: `A semaphore lets ${holders} clients in on purpose. It limits load and protects no data.`,
      },
  },

  // ---- one purchase
  {
    locks: ['visibility-timeout'],
    note: ({ excludes, scenario }) =>
      excludes &&
      scenario.resource !== 'compare' && {
        text: 'A standard queue may also deliver a copy within the timeout. That is left out.',
      },
  },
  {
    locks: ['idempotency-key'],
    note: ({ property }) =>
      property === 'no-double-effect' && {
        text: 'All requests are one purchase. Key and effect are in one transaction, and keys never expire.',
      },
  },
  {
    locks: ['idempotency-key'],
    beside: 'violated',
    note: ({ property, options, clients }) =>
      property === 'no-double-effect' &&
      clients > 1 &&
      options.key === 'per-client' && {
        text: 'Each client has a key of its own, so the server sees different purchases.',
        change: { options: { key: 'shared' } },
      },
  },
  {
    locks: ['idempotency-key'],
    note: ({ property, has }) =>
      property === 'no-lost-update'
        ? {
            text: 'Each client sends a request of its own here. For one purchase that is sent twice, check that at most one request succeeds.',
          }
        : property === 'no-double-effect' &&
          !has('loss', 'partition', 'crash', 'disconnect') && {
            text: 'No reply gets lost, so no client retries.',
            change: { faults: [{ kind: 'loss', atMost: 1 }] },
          },
  },
  {
    locks: ['queue'],
    beside: 'violated',
    note: ({ property, clients }) =>
      property === 'no-double-effect' &&
      clients > 1 && {
        text: 'The queue recognises a repeat only from the same client. Two clients would need one idempotency key.',
      },
  },
  {
    note: ({ property, has, backend, options }) =>
      property === 'no-double-effect' &&
      has('loss') &&
      !backend.holdsData?.(options) && {
        text: 'Only messages of the lock service get lost. A write that is sent again is left out.',
      },
  },
  {
    note: ({ property, scenario }, { time }) => {
      const minHold = Object.values(scenario.clients)[0]?.minHold;
      const text = `The minimum holding time keeps out only clients that start less than ${time(minHold ?? 0)} later and do not wait.`;
      return property === 'no-double-effect' && minHold !== undefined && { text };
    },
  },
];

function endsWithConnection({ backend, options }: BasisQuestion): boolean {
  return backend.id === 'sql' && options.rowLock !== 'lease-row';
}

function isStuckOnConnection(question: BasisQuestion): boolean {
  return question.property === 'nobody-stuck' && endsWithConnection(question);
}

function firstLockOf({ lines }: Program): string {
  const acquire = lines.map(({ run }) => run).find((line) => line.op === 'acquire');
  return acquire?.other?.first ? 'other' : 'main';
}

export function omissions(
  scenario: Scenario,
  property: PropertyId,
  verdict: Verdict['kind'],
  wording = PLAIN,
): readonly BasisNote[] {
  const question = questionOf(scenario, property);
  // A 'sometimes' property only shows that something can happen.
  const all = property === 'somebody-finishes' ? [] : OMISSIONS;
  const leftOut = all.flatMap(({ locks, beside = 'holds', note }) =>
    beside === verdict && (locks?.includes(scenario.backend) ?? true) ? note(question, wording) || [] : [],
  );
  return [...clockNotes(question, wording), ...leftOut];
}
