// The store's part of a story: the reads and writes that matter, and the writes that had no effect.
import type { Access, NodeId } from '#lib/lock/index.ts';
import { amountOf, euros, type StoreRun } from './balance.ts';
import {
  duration,
  type Happening,
  isClient,
  moment,
  type StoryPlace,
  type StoryRun,
  showsTokens,
  storeLane,
  tokenName,
  tokenValue,
} from './run.ts';

/** `why` says why a write had no effect, and is null for one that had. */
export type WriteAttempt = Happening & { readonly step: number; readonly why: string | null };

const verbOf = ({ words }: StoryRun): string => words.writes ?? 'writes';
const isWrite = ({ what }: Access): boolean => what === 'write';

/** The accepted write of another client that this write has not seen. */
export function unseenWrite({ events: { accesses } }: StoryRun, write: Access): Access | undefined {
  const read = accesses.findLast(({ who, what, step }) => who === write.who && what === 'read' && step < write.step);
  return accesses.findLast(
    (other) =>
      isWrite(other) &&
      other.accepted &&
      other.who !== write.who &&
      other.step < write.step &&
      read !== undefined &&
      read.step < other.step &&
      (!write.accepted || other.value >= write.value),
  );
}

/** Reads are shown where a client acts on an old one, or where a read has brought the newer token. */
function showsReads(run: StoryRun): boolean {
  const writes = run.events.accesses.filter(isWrite);
  const isStale = (write: Access): boolean =>
    write.accepted || !showsTokens(run) ? unseenWrite(run, write) !== undefined : write === writes[0];
  const { withReads, balance } = run.words;
  return withReads ?? (Boolean(balance ?? run.stepping) || writes.some(isStale) || aborts(run).length > 0);
}

/** Does each client write once, and one of them over a write that it has not seen? */
export function losesUpdate(run: StoryRun): boolean {
  const writes = run.events.accesses.filter(isWrite);
  return writes.length <= run.clients.length && writes.some((write) => write.accepted && unseenWrite(run, write));
}

/** Values beside tokens would be read as tokens. */
function showsValues(run: StoryRun): boolean {
  return (run.withWrites === true || showsReads(run)) && !showsTokens(run) && run.words.writes === undefined;
}

export const storeName = (run: StoryRun): string =>
  run.words.store ?? (showsValues(run) ? 'counter: each adds 1' : 'store');

export function attemptsOf(run: StoryRun): WriteAttempt[] {
  const withReads = showsReads(run);
  const shown = run.events.accesses.filter(
    (access) => isWrite(access) || (withReads && (access.accepted || run.stepping)),
  );
  return [...shown.map((access) => attemptOf(run, access)), ...aborts(run), ...repeats(run)].sort(
    (a, b) => a.at - b.at,
  );
}

/** For a label, and for a sentence. A scene's verbs, such as “sees it free”, assume that the client saw no write. */
export function verbsOf({ words, events }: StoreRun, { who, what, step }: Access): readonly [string, string] {
  const read = events.accesses.findLast((one) => one.who === who && one.what === 'read' && one.step <= step);
  const later = read?.value ? words.afterWrite?.[what] : undefined;
  const verb = what === 'read' ? (words.reads ?? 'reads') : (words.writes ?? 'writes');
  return [later ?? verb, later ?? words.says?.[what] ?? verb];
}

function attemptOf(run: StoryRun, access: Access): WriteAttempt {
  const { who, at, step, accepted, fence, seen, value } = access;
  const { words, choices } = run;
  const hasRefusal = run.events.accesses.some((one) => !one.accepted);
  const isChecked = showsTokens(run) && (isWrite(access) || (choices.fence === 'reads-and-writes' && hasRefusal));
  const amount = words.balance ? euros(amountOf(run, access)) : showsValues(run) && accepted ? value : null;
  const [verb, longVerb] = verbsOf(run, access);
  const details = `${amount === null ? '' : ` ${amount}`}${isChecked ? `, ${tokenName(run)} ${tokenValue(run, fence)}` : ''}`;
  const label = `${who} ${verb}${details}`;
  const sent = isWrite(access) ? sentEarly(run, access) : null;
  const delay = sent && `${duration(run, at - Math.floor(sent.at))} on the way`;
  const place = { lane: storeLane, at: moment(at, step) };
  const refusal = showsTokens(run)
    ? `refused: ${tokenValue(run, fence)} < ${tokenValue(run, seen)}`
    : (words.refused ?? 'refused');
  return {
    ...place,
    kind: !accepted ? 'refused' : access.what,
    from: sent ?? { lane: who, at: place.at },
    who,
    step,
    label: delay ? `${label}, ${delay}` : label,
    says: `${who} ${longVerb}${details}${delay ? `, after ${delay}` : ''}${accepted ? '' : ', but is refused'}.`,
    why: accepted ? null : refusal,
  };
}

/** Where a write left its client, if it took more than a third of the lease. */
function sentEarly({ events, choices }: StoryRun, { who, at, step }: Access): StoryPlace | null {
  const message = events.messages.find(({ from, endedIn }) => from === who && endedIn === step);
  if (!message || at - message.sentAt <= choices.ttl / 3) return null;
  return { lane: who, at: moment(message.sentAt, message.sentIn) };
}

function withoutEffect(who: NodeId, at: number, step: number, label: string, why: string): WriteAttempt {
  const place = { lane: storeLane, at: moment(at, step) };
  return { ...place, kind: 'refused', from: { lane: who, at: place.at }, who, step, label, says: `${label}.`, why };
}

/** A transaction that the database has ended never reaches the data. */
function aborts(run: StoryRun): WriteAttempt[] {
  const { endings, accesses, leases } = run.events;
  return endings.flatMap(({ who, at, step, outcome }) => {
    const own = accesses.filter((access) => access.who === who);
    const isInLockServer = own.some(({ where }) => leases.some(({ server }) => server === where));
    if (outcome !== 'lost' || !isInLockServer || own.some(isWrite)) return [];
    return [withoutEffect(who, at, step, `${who} ${verbOf(run)}`, run.words.refused ?? 'refused')];
  });
}

/** The same request as an accepted write, which the store recognises and does not apply again. */
function repeats(run: StoryRun): WriteAttempt[] {
  const { messages, accesses } = run.events;
  const hasAccess = (step: number | null): boolean => accesses.some((access) => access.step === step);
  const applied = messages.filter(({ endedIn }) => accesses.some((one) => one.step === endedIn && isWrite(one)));
  return messages.flatMap(({ from, to, name, deliveredAt, endedIn }) => {
    const first = applied.find((one) => one.name === name && one.to === to && (one.endedIn ?? 0) < (endedIn ?? 0));
    const isKeyed = run.events.leases.length === 0 && isClient(run, from);
    if (!first || !isKeyed || deliveredAt === null || endedIn === null || hasAccess(endedIn)) return [];
    const label = `${from} ${first.from === from ? 'retries' : verbOf(run)}, same key`;
    return [withoutEffect(from, deliveredAt, endedIn, label, run.words.refused ?? 'not done again')];
  });
}
