// The money in a story whose clients each read a balance, change it and write it back.
import type { Access, NodeId } from '#lib/lock/index.ts';
import type { StoryRun } from './run.ts';

export type StoreRun = Pick<StoryRun, 'words' | 'clients' | 'events'>;

export const euros = (amount: number): string => `€${amount}`;

export const changeBy = ({ words, clients }: StoreRun, who: NodeId): number =>
  words.balance?.changes[clients.indexOf(who) % words.balance.changes.length] ?? 0;

/** What a read sees, or what a write would leave. Without an access, the balance at the start. */
export function amountOf(run: StoreRun, access: Access | undefined): number {
  if (!access) return run.words.balance?.start ?? 0;
  const earlier = run.events.accesses.filter(({ accepted, step }) => accepted && step < access.step);
  const lastWrite = earlier.findLast(({ what }) => what === 'write');
  const ownRead = earlier.findLast(({ what, who }) => what === 'read' && who === access.who);
  if (access.what === 'read') return amountOf(run, lastWrite);
  // Some stores, such as a queue's consumer, apply the change themselves, whatever the client has read.
  const addsToLatest =
    access.accepted && access.value === (lastWrite?.value ?? 0) + 1 && ownRead?.value !== lastWrite?.value;
  return amountOf(run, addsToLatest ? lastWrite : (ownRead ?? lastWrite)) + changeBy(run, access.who);
}
