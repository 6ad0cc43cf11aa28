// The leader of one Spanner group: read-write transactions with exclusive locks in memory, wound-wait, a timeout for
// idle transactions, and commits with a TrueTime timestamp. Sources: Corbett et al., "Spanner" (2012), sections 3 and
// 4; cloud.google.com, "TrueTime and external consistency".
// TrueTime is the wall clock with a bound: true time is at most `clockUncertainty` away. A commit gets a timestamp that
// is certainly in the future. With `commitWait`, no client sees the commit before that time has certainly passed. After
// a change of leader, commits are kept, even those that still wait; locks and uncommitted writes are lost. Left out:
// the leader's own lease, which needs TrueTime too. So a wrong clock shows only between two groups (`replicas`); in the
// paper it could also affect the locks of one group. Also left out: shared locks (reads in a transaction use FOR
// UPDATE), two-phase commit (each transaction uses one group), keeping the age of an aborted transaction, followers and
// snapshot reads.
import { accessNote } from '../model/resource.ts';
import { deadline, FOREVER, instantOf, isOver, later } from '../model/time.ts';
import { counted } from '../model/words.ts';
import type {
  Actor,
  BackendOptions,
  Command,
  Deadline,
  Instant,
  LocalClock,
  LockEvent,
  NodeId,
  Phrase,
} from '../types/index.ts';
import { replicated } from './replicated.ts';
import type { SpannerRequest, SpannerStatement } from './spanner-requests.ts';
import { change, endOf, find, NO_ROWS, rowOf, type SpannerResult, type SpannerRows } from './spanner-rows.ts';

type Transaction = {
  readonly id: string;
  readonly who: NodeId;
  readonly key: string;
  /** The locked row; null until the transaction asks for one. */
  readonly row: string | null;
  readonly phase: 'begun' | 'waits' | 'holds' | 'commits';
  /** The tag of the request that waits for an answer. */
  readonly tag: string | null;
  readonly statement: SpannerStatement | null;
  /** Did a client ask for the lock, or does only a statement need it? */
  readonly named: boolean;
  readonly commit: { readonly at: Instant; readonly until: Deadline | null } | null;
};
type Group = {
  readonly rows: SpannerRows;
  /** The oldest comes first. */
  readonly transactions: readonly Transaction[];
  /** The lowest possible timestamp for the next commit, since the timestamps of a group only rise. */
  readonly next: Deadline | null;
  /** The ids of committed transactions, to answer a repeated commit. */
  readonly committed: readonly string[];
};

const EMPTY: Group = { rows: NO_ROWS, transactions: [], next: null, committed: [] };

const NOTHING: SpannerResult = { rows: 0, value: 0, owner: null };

type Settings = Pick<BackendOptions, 'clockUncertainty' | 'commitWait' | 'idleTimeout'>;
type Draft = {
  group: Group;
  readonly self: NodeId;
  readonly clock: LocalClock;
  readonly settings: Settings;
  readonly commands: Command[];
};

export function spannerGroup(self: NodeId, options: BackendOptions): Actor {
  const { clockUncertainty, commitWait, idleTimeout } = options;
  const settings: Settings = { clockUncertainty, commitWait, idleTimeout };
  const react = (group: Group, clock: LocalClock, how: (draft: Draft) => void) => {
    const draft: Draft = { group, self, clock, settings, commands: [] };
    how(draft);
    return { state: draft.group, commands: draft.commands };
  };
  return replicated<Group, SpannerRequest>(
    {
      empty: EMPTY,
      serve: (group, from, request, clock) => react(group, clock, (draft) => receive(draft, from, request)),
      timer: (group, key, clock) => react(group, clock, (draft) => ring(draft, key)),
      lead: (group, _why, clock) => react(group, clock, lead),
      timers: ({ transactions }) => transactions.flatMap(({ id }) => [idleKey(id), commitKey(id)]),
    },
    options.election,
  );
}

const idleKey = (id: string) => `idle ${id}`;
const commitKey = (id: string) => `commit wait ${id}`;

// ---- requests -----------------------------------------------------------------------------------------------------

function receive(draft: Draft, who: NodeId, request: SpannerRequest): void {
  const { tag, id, key, rpc } = request;
  const known = draft.group.transactions.find((one) => one.id === id);
  const row = rpc === 'run' ? rowOf(request.statement, key) : 'n';
  const fresh: Transaction = {
    id,
    who,
    key,
    row: null,
    phase: 'begun',
    tag,
    statement: null,
    named: false,
    commit: null,
  };
  switch (rpc) {
    case 'begin':
      if (!known) put(draft, fresh);
      restartIdling(draft, id);
      answer(draft, who, tag, 'begun');
      break;
    case 'lock': {
      const asking: Transaction = { ...(known ?? fresh), tag, row, named: true };
      if (!known && !request.begins) answerAborted(draft, who, tag);
      else if (asking.phase === 'holds') answerLocked(draft, asking);
      else if (asking.phase !== 'commits') lockRow(draft, asking);
      break;
    }
    case 'read':
      if (known ? known.phase !== 'holds' : id !== '') answerAborted(draft, who, tag);
      else {
        if (known) extend(draft, known);
        const { n } = draft.group.rows;
        draft.commands.push(accessNote({ who, what: 'read', fence: 0, seen: 0, accepted: true, value: n }));
        answer(draft, who, tag, (wording) => `n = ${counted(n, wording)}`, { ...NOTHING, value: n });
      }
      break;
    case 'ping':
      if (known?.phase !== 'holds') answerAborted(draft, who, tag);
      else {
        extend(draft, known);
        answer(draft, who, tag, '1');
      }
      break;
    case 'commit':
      if (draft.group.committed.includes(id)) answer(draft, who, tag, 'committed', { ...NOTHING, rows: 1 });
      else if (known?.phase === 'holds') execute(draft, { ...known, tag, statement: request.statement });
      // The commit is still waiting. Answer the latest request.
      else if (known?.phase === 'commits') put(draft, { ...known, tag });
      else {
        noteRefused(draft, who, request.statement);
        answerAborted(draft, who, tag);
      }
      break;
    case 'run':
      if (known) put(draft, { ...known, tag });
      else lockRow(draft, { ...fresh, row, statement: request.statement });
      break;
    case 'rollback':
      if (known && known.phase !== 'commits') leave(draft, known, who);
      break;
  }
}

function ring(draft: Draft, key: string): void {
  const { transactions } = draft.group;
  const idle = transactions.find(({ id }) => idleKey(id) === key);
  if (idle) leave(draft, idle, null);
  const waiting = transactions.find(({ id }) => commitKey(id) === key);
  if (waiting) waitUntilPast(draft, waiting);
}

/** A new leader has the commits from the log, but no locks. */
function lead(draft: Draft): void {
  const before = draft.group.transactions;
  draft.group = { ...draft.group, transactions: before.filter(({ phase }) => phase === 'commits') };
  for (const one of before) {
    if (one.phase === 'commits') waitUntilPast(draft, one);
    else {
      noteFreed(draft, one, null);
      if (one.phase === 'waits') answerAborted(draft, one.who, one.tag);
    }
  }
}

// ---- locks --------------------------------------------------------------------------------------------------------

/**
 * Wound-wait: an older transaction takes the lock from a younger holder; a younger one waits. So there can be no
 * deadlock. The client that lost its lock learns that at its next request. A transaction that is committing keeps its
 * lock.
 */
function lockRow(draft: Draft, one: Transaction): void {
  put(draft, { ...one, phase: 'waits' });
  stopIdling(draft, one.id);
  const { transactions } = draft.group;
  const holder = transactions.find((other) => other.row === one.row && other.id !== one.id && hasLock(other));
  const age = (id: string) => transactions.findIndex((other) => other.id === id);
  if (holder && holder.phase === 'holds' && age(one.id) < age(holder.id)) leave(draft, holder, null);
  else serveWaiting(draft, one.row);
}

function hasLock({ phase }: Transaction): boolean {
  return phase === 'holds' || phase === 'commits';
}

/** Gives a free lock to the oldest waiting transaction. */
function serveWaiting(draft: Draft, row: string | null): void {
  const same = draft.group.transactions.filter((one) => one.row === row);
  const next = same.find(({ phase }) => phase === 'waits');
  if (!next || same.some(hasLock)) return;
  if (next.statement) execute(draft, next);
  else {
    const holding: Transaction = { ...next, phase: 'holds' };
    put(draft, holding);
    answerLocked(draft, holding);
  }
}

function answerLocked(draft: Draft, holding: Transaction): void {
  extend(draft, holding);
  const { n } = draft.group.rows;
  answer(draft, holding.who, holding.tag, (wording) => `n = ${counted(n, wording)}`, { ...NOTHING, value: n });
}

/** Starts the idle timeout again after a request. The lock lasts at least that long. */
function extend(draft: Draft, { id, key, who, named }: Transaction): void {
  restartIdling(draft, id);
  const until = later(draft.clock.wall, draft.settings.idleTimeout);
  const event = { kind: 'granted', server: draft.self, key, who, fence: 0, until } as const;
  if (named) note(draft, event);
}

/** Ends a transaction and frees its lock. `by` is its client, or null if the group ends it. */
function leave(draft: Draft, one: Transaction, by: NodeId | null): void {
  drop(draft, one);
  noteFreed(draft, one, by);
  serveWaiting(draft, one.row);
}

// ---- commits ------------------------------------------------------------------------------------------------------

/** Runs the statement. If it changes something, the commit gets a timestamp that is certainly in the future. */
function execute(draft: Draft, one: Transaction): void {
  const { clock, settings } = draft;
  const { statement, tag, who } = one;
  stopIdling(draft, one.id);
  const found = statement === null ? NOTHING : find(draft.group.rows, one.key, statement, clock.wall);
  if (statement === null || found.rows === 0) {
    noteRefused(draft, who, statement);
    answer(draft, who, tag, statement === null ? 'committed' : '0 rows', found);
    leave(draft, one, who);
    return;
  }
  const latest = later(clock.wall, settings.clockUncertainty);
  const { next } = draft.group;
  const at = next === null || isOver(next, latest) ? latest : instantOf(next);
  const committing: Transaction = { ...one, phase: 'commits', commit: { at, until: endOf(statement, clock.wall) } };
  put(draft, committing);
  draft.group = { ...draft.group, next: deadline(later(at, 1)) };
  if (settings.commitWait) waitUntilPast(draft, committing);
  else finish(draft, committing);
}

/** Commit wait: ends only when the timestamp has certainly passed. If the clock was changed, it waits again. */
function waitUntilPast(draft: Draft, one: Transaction): void {
  const { clock, settings, commands } = draft;
  const past = later((one.commit as { readonly at: Instant }).at, settings.clockUncertainty + 1);
  const left = past.$at - clock.wall.$at;
  if (left <= 0) finish(draft, one);
  else commands.push({ do: 'setTimer', key: commitKey(one.id), after: [left, left] });
}

function finish(draft: Draft, one: Transaction): void {
  const { id, who, key, tag, statement, commit } = one;
  const { group, self: server } = draft;
  if (statement === null || commit === null) return;
  const { after, found, notes } = change(group.rows, { server, key, who, statement, until: commit.until });
  // Only a transaction of several messages can get a repeated commit.
  const committed = one.named ? [...group.committed, id].sort() : group.committed;
  draft.group = { ...group, rows: after, committed };
  note(draft, { kind: 'committed', server, who, timestamp: commit.at });
  draft.commands.push(...notes);
  answer(
    draft,
    who,
    tag,
    statement.run === 'update n' ? 'committed' : (wording) => `1 row, fence ${wording.token(found.value)}`,
    found,
  );
  leave(draft, one, who);
}

// ---- bookkeeping --------------------------------------------------------------------------------------------------

/** Adds a transaction as the youngest, or replaces it and keeps its age. */
function put(draft: Draft, one: Transaction): void {
  const { transactions } = draft.group;
  const known = transactions.some(({ id }) => id === one.id);
  const after = known ? transactions.map((other) => (other.id === one.id ? one : other)) : [...transactions, one];
  draft.group = { ...draft.group, transactions: after };
}

function drop(draft: Draft, { id }: Transaction): void {
  stopIdling(draft, id);
  draft.group = { ...draft.group, transactions: draft.group.transactions.filter((other) => other.id !== id) };
}

function restartIdling({ settings: { idleTimeout }, commands }: Draft, id: string): void {
  if (idleTimeout < FOREVER) commands.push({ do: 'setTimer', key: idleKey(id), after: [idleTimeout, idleTimeout] });
}

function stopIdling({ settings: { idleTimeout }, commands }: Draft, id: string): void {
  if (idleTimeout < FOREVER) commands.push({ do: 'cancelTimer', key: idleKey(id) });
}

function answer(draft: Draft, to: NodeId, tag: string | null, name: Phrase, found: SpannerResult = NOTHING): void {
  const { rows, value, owner } = found;
  draft.commands.push({ do: 'send', to, name, body: { tag, aborted: false, rows, value, owner } });
}

function answerAborted({ commands }: Draft, to: NodeId, tag: string | null): void {
  commands.push({ do: 'send', to, name: 'ABORTED', body: { tag, aborted: true, rows: 0, value: 0, owner: null } });
}

function note({ commands }: Draft, event: LockEvent): void {
  commands.push({ do: 'note', event });
}

function noteFreed(draft: Draft, { key, who, named, phase }: Transaction, by: NodeId | null): void {
  if (!named || (phase !== 'holds' && phase !== 'commits')) return;
  const event = { kind: 'freed', server: draft.self, key, whose: who, fence: 0, by, rightful: true } as const;
  note(draft, event);
}

function noteRefused(draft: Draft, who: NodeId, statement: SpannerStatement | null): void {
  if (statement?.run !== 'update n') return;
  draft.commands.push(accessNote({ who, what: 'write', fence: 0, seen: 0, accepted: false, value: statement.to }));
}
