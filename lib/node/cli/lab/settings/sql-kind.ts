// `--lock sql` is two families of locks: one ends with its connection, the other is a lease in a row. Flags that make
// sense only for a lease select the lease row, unless an option already says which lock is meant.
import { type BackendOptions, type Choices, FOREVER, listed, USUAL } from '#lib/lock/index.ts';

export type Selected = { readonly choices: Choices; readonly notes: readonly string[] };

/** These options describe a lock that ends with its connection. */
const ofConnections: readonly (keyof BackendOptions)[] = [
  'deadlockTimeout',
  'idleTimeout',
  'pool',
  'session',
  'token',
  'whenLocked',
];

export function withSqlKind(asked: Choices, isTtlGiven: boolean): Selected {
  const flags = leaseFlagsOf(asked, isTtlGiven);
  const isLeaseRow = flags.length > 0 || (asked.lock === 'sql' && asked.options.rowLock === 'lease-row');
  if (!isLeaseRow) return { choices: asked, notes: [] };
  const byClient = asked.options.expiryClock === undefined && hitsOnlyClientClocks(asked);
  const options = {
    ...asked.options,
    rowLock: 'lease-row',
    ...(byClient && { expiryClock: 'client' as const }),
  } as const;
  const notes = [
    flags.length > 0 &&
      `${listed(flags)} ${flags.length > 1 ? 'select' : 'selects'} a lock that is stored in a row (rowLock=lease-row). For SELECT … FOR UPDATE, which ends with its connection and has no lease, use --option rowLock=for-update.`,
    byClient &&
      'The wrong clock is a client’s, so clients time the lease (expiryClock=client). For the database’s now(), use --option expiryClock=database.',
    asked.options.data === 'inside' &&
      '--option data=inside has no effect: the work under a lease row is in no transaction with the lock.',
  ];
  return { choices: { ...asked, options }, notes: notes.filter((note) => note !== false) };
}

/** The same question, written so that its flags select no other lock. */
export function withNamedKind(choices: Choices): Choices {
  if (leaseFlagsOf(choices, choices.ttl !== USUAL.ttl).length === 0) return choices;
  return { ...choices, options: { ...choices.options, rowLock: 'for-update' } };
}

function leaseFlagsOf(
  { lock, options, defaults, ttl, renew, release, faults }: Choices,
  isTtlGiven: boolean,
): string[] {
  const isNamed = options.rowLock ?? ofConnections.find((name) => options[name] !== undefined);
  if (lock !== 'sql' || isNamed || options.data === 'inside' || defaults !== undefined) return [];
  // With the data outside, a session ends after it has idled for one ttl, so these flags have an effect on it.
  const idles = options.data === 'outside' && ttl < FOREVER;
  const has = (kind: string) => faults.some((fault) => fault.kind === kind);
  const flags = [
    isTtlGiven && !idles && '--ttl',
    (renew === 'third' || typeof renew === 'number') && !idles && '--renew',
    has('clockRate') && !idles && '--fault clockRate',
    has('clockJump') && '--fault clockJump',
    release === 'blind' && '--release blind',
    options.release === 'delete' && '--option release=delete',
    options.expiryClock !== undefined && '--option expiryClock',
  ];
  return flags.filter((flag) => flag !== false);
}

function hitsOnlyClientClocks({ faults, ttl }: Choices): boolean {
  const targets = [faults.find(({ kind }) => kind === 'clockJump' || kind === 'clockRate')?.target ?? []].flat();
  return ttl < FOREVER && targets.length > 0 && targets.every((id) => id !== 'postgres' && id !== 'store');
}
