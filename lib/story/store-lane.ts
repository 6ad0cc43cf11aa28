// What a still story shows of its store, and the scene's verbs for it.
import type { Access, Chronicle } from '#lib/lock/index.ts';
import type { StoreRun } from './balance.ts';
import { type StoryRun, showsTokens } from './run.ts';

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
export function showsReads(run: StoryRun): boolean {
  const writes = run.events.accesses.filter(isWrite);
  const isStale = (write: Access): boolean =>
    write.accepted || !showsTokens(run) ? unseenWrite(run, write) !== undefined : write === writes[0];
  const { withReads, balance } = run.words;
  return withReads ?? (Boolean(balance ?? run.stepping) || writes.some(isStale) || abortsOf(run.events).length > 0);
}

/** Does each client write once, and one of them over a write that it has not seen? */
export function losesUpdate(run: StoryRun): boolean {
  const writes = run.events.accesses.filter(isWrite);
  return writes.length <= run.clients.length && writes.some((write) => write.accepted && unseenWrite(run, write));
}

/** Each write that builds on all earlier ones raises the store's value. */
export function overwrites({ events }: StoryRun): boolean {
  const values = events.accesses.filter((one) => isWrite(one) && one.accepted).map(({ value }) => value);
  return values.some((value, at) => value <= (values[at - 1] ?? 0));
}

/** Values beside tokens would be read as tokens. */
export function showsValues(run: StoryRun): boolean {
  return (run.withWrites === true || showsReads(run)) && !showsTokens(run) && run.words.writes === undefined;
}

export const storeName = (run: StoryRun): string => run.words.store ?? (showsValues(run) ? 'counter' : 'store');

/** For a label, and for a sentence. A scene's verbs, such as “sees it free”, assume that the client saw no write. */
export function verbsOf({ words, events }: StoreRun, { who, what, step }: Access): readonly [string, string] {
  const read = events.accesses.findLast((one) => one.who === who && one.what === 'read' && one.step <= step);
  const later = read?.value ? words.afterWrite?.[what] : undefined;
  const verb = what === 'read' ? (words.reads ?? 'reads') : (words.writes ?? 'writes');
  return [later ?? verb, later ?? words.says?.[what] ?? verb];
}

/** A transaction that the database has ended never reaches the data. */
export function abortsOf({ endings, accesses, leases }: Chronicle): Chronicle['endings'] {
  return endings.filter(({ who, step, outcome }) => {
    const last = accesses.findLast((access) => access.who === who && access.step <= step);
    // A write that was on its way has an access of its own.
    if (accesses.find((access) => access.who === who && access.step > step)?.what === 'write') return false;
    return outcome === 'lost' && last?.what === 'read' && leases.some(({ server }) => server === last.where);
  });
}
