// Keeps this browser's drafts and the server's the same. A change is stored at once, and goes through the outbox when
// typing pauses. A visitor has no other device, so their drafts stay here until they are a user.
import { listen, stopAll } from '#lib/listen.ts';
import {
  type DraftRow,
  type DraftsReply,
  draftIdOf,
  draftPauseMs,
  type NamedDraft,
  placePrefix,
  supersedes,
  valueIn,
} from '#lib/sync/draft.ts';
import { visitorId } from '#lib/sync/operation.ts';
import { dayMs } from '#lib/time.ts';
import { fetchJson } from '../offline/fetch-json.ts';
import { onChange } from '../offline/on-change.ts';
import { outbox, shortPauseMs } from '../outbox/outbox.ts';
import { browserUser, userChanged, userKey } from '../storage/browser-user.ts';
import { newId } from '../storage/id.ts';
import { serverTime } from '../storage/server-time.ts';
import { makeSignal } from '../storage/signal.ts';
import { isTabOutdated } from '../storage/tab-reset.ts';
import { draftsKey, type LocalDraft, localRows, mergeLocal, removeLocal, takeOldDrafts } from './local.ts';

const timeoutMs = 10_000;
/** The server keeps tombstones for longer. Here they only have to outlast a slow reply. */
const tombstoneMs = dayMs;

const changed = makeSignal();

function send(name: string, drafts: readonly DraftRow[]): void {
  const owner = browserUser().id;
  const rows = drafts.map(({ writer, at, value }) => ({ writer, at, value }));
  const isCovered = (old: DraftRow): boolean => rows.some((one) => one.writer === old.writer && !supersedes(old, one));
  for (const one of outbox.waiting()) {
    const isSame = one.kind === 'draft' && one.owner === owner && one.input.name === name;
    if (isSame && one.input.rows?.every(isCovered)) outbox.withdraw(one.id);
  }
  const isTyping = !name.startsWith(placePrefix) && rows.some(({ value }) => value);
  outbox.push(
    { kind: 'draft', input: { name, rows }, id: newId() },
    { delayMs: isTyping ? draftPauseMs : shortPauseMs },
  );
}

function keep(name: string, rows: readonly DraftRow[], makesGuest = false): void {
  const owner = browserUser().id;
  mergeLocal(
    owner,
    rows.map((row) => ({ ...row, name })),
  );
  if (rows.length > 0 && (owner !== visitorId || makesGuest)) send(name, rows);
}

export function saveDraftRows(name: string, rows: readonly DraftRow[], makesGuest = false): void {
  if (isTabOutdated()) return;
  keep(name, rows, makesGuest);
  changed.emit();
}

export function moveOldDrafts(): void {
  for (const row of takeOldDrafts(browserUser().id, Math.round(serverTime()))) keep(row.name, [row]);
}

/** Those whose names start with `prefix`, tombstones included. Newest first. */
function draftRows(prefix: string): readonly LocalDraft[] {
  moveOldDrafts();
  return localRows(browserUser().id, prefix).toSorted((one, two) => two.at - one.at);
}

export const liveDrafts = (prefix: string): readonly LocalDraft[] => draftRows(prefix).filter(({ value }) => value);

export const rowsNamed = (name: string): readonly LocalDraft[] => draftRows(name).filter((row) => row.name === name);

/** The newest value with this name, or null. */
export const readDraft = (name: string): unknown => valueIn(rowsNamed(name).find(({ value }) => value));

/** Later than every row with this name, whatever the clocks say. */
export const nextTime = (name: string): number => Math.max(Math.round(serverTime()), (rowsNamed(name)[0]?.at ?? 0) + 1);

export const discardDraft = (row: NamedDraft): void => saveDraftRows(row.name, [{ ...row, value: null }]);

/** Resolves to false if the server did not answer, or still lacks some. */
export async function fetchDrafts(prefix: string): Promise<boolean> {
  const owner = browserUser().id;
  if (owner === visitorId) return true;
  const before = draftRows(prefix);
  const reply = await fetchJson<DraftsReply>(`/api/drafts?from=${encodeURIComponent(prefix)}`, {
    signal: AbortSignal.timeout(timeoutMs),
  });
  if (reply?.viewerId !== owner || browserUser().id !== owner) return false;
  mergeLocal(owner, reply.drafts);
  changed.emit();
  const waiting = outbox.waiting().flatMap((one) => (one.kind === 'draft' ? one.input.name : []));
  // The server can lack a row that has left the outbox: after a restore, or if it had no room.
  const saved = new Map(reply.drafts.map((one) => [draftIdOf(one), one]));
  const lacking = before.filter((row) => !waiting.includes(row.name) && supersedes(row, saved.get(draftIdOf(row))));
  // Together, so that a text which is refused again does not delete the one before it.
  for (const name of new Set(lacking.map((row) => row.name)))
    send(
      name,
      lacking.filter((row) => row.name === name),
    );
  if (waiting.length + lacking.length > 0) return lacking.length === 0;
  const expired = localRows(owner).filter(({ value, at }) => value === null && at < serverTime() - tombstoneMs);
  removeLocal(owner, expired);
  return true;
}

/** In the order of their start. */
const watched = new Set<{ readonly prefix: string }>();

/** Calls the listener whenever drafts may have changed: here, in another tab or on another device. */
export function watchDrafts(prefix: string, listener: () => void): () => void {
  const own = { prefix };
  watched.add(own);
  async function catchUp(): Promise<boolean> {
    // The parts of a page start together, and one may fetch the drafts of the others too.
    await null;
    const covering = [...watched].filter((one) => prefix.startsWith(one.prefix));
    const [widest] = covering.toSorted((one, two) => one.prefix.length - two.prefix.length);
    return widest !== own || fetchDrafts(prefix);
  }
  const onStorage = ({ key }: StorageEvent): unknown => (key === userKey || key?.startsWith(draftsKey)) && listener();
  return stopAll(
    changed.subscribe(listener),
    userChanged.subscribe(catchUp),
    onChange(catchUp, { topic: 'drafts', isImmediate: true }),
    listen(window, 'storage', onStorage),
    () => watched.delete(own),
  );
}

/** To call when a visitor or a guest has become another user. */
export function takeOverDrafts(formerOwner: string): void {
  const rows = localRows(formerOwner);
  for (const row of rows) keep(row.name, [row]);
  removeLocal(formerOwner, rows);
  changed.emit();
}
