// Each option of the locks in one line, for the terminal's list. types/options.ts has the details.
import { valuesOf } from '../model/options.ts';
import type { BackendOptions } from '../types/index.ts';

type Name = Exclude<keyof BackendOptions, 'network'>;

/** The options of every lock come first. */
const HELP: { readonly [name in Name]: string } = {
  retry: 'The back-off between two attempts',
  timeout: 'How long a client waits for an answer',
  onTimeout: 'What it does then',
  beginsFirst: 'A transaction begins with a request of its own',
  clockUncertainty: 'How far a clock may be off',
  commitWait: 'A commit waits until its timestamp has passed',
  crashOf: 'What dies in a crash; a dead host closes no connection',
  data: 'Where the protected data is',
  deadlockTimeout: 'When a waiting statement looks for a deadlock',
  delayedRestart: 'How long a restarted server stays silent',
  driftAllowance: 'What a holder subtracts from its lease',
  durable: 'A server writes to disk before it answers',
  elapsedCheck: 'A client refuses a grant that has already run out',
  election: 'How long it takes to elect a leader',
  expiryClock: 'Whose clock times a lease row',
  grace: 'How long a client looks for a master after its lease',
  guaranteedDelete: 'After a timeout, a client releases until it gets an answer',
  holders: 'How many clients may have a permit',
  idleTimeout: 'When a silent session or consumer is ended',
  key: 'Which requests have the same idempotency key',
  lateGrant: 'A caller waits for a late grant, or leaves, and its library renews or releases it',
  lockDelay: 'How long a lock stays blocked after its session was lost',
  pool: 'A client that stops waiting returns its connection to a pool',
  recheckOwnKey: 'A waiter checks that its own key still exists',
  reconnect: 'After a lost connection: the old session, or a new one that takes or checks the old node',
  release: 'Whether a release checks the owner',
  renewDeadline: 'How long a leader tries to renew before it stops; two thirds of the ttl if left out',
  replicas: 'The number of servers, of processes, or of replicas beside the primary',
  replication: 'How long a copy takes',
  rowLock: 'The kind of database lock',
  session: 'One for each acquisition, one for each client, or one that all clients share as threads',
  sweep: 'How late a server may notice an expired session',
  token: 'Where fencing tokens come from',
  waitFor: 'How many replicas must confirm a lock with WAIT',
  waitTimeout: 'The timeout of WAIT',
  whenLocked: 'What a client does if the row is locked',
};

export function optionTexts(): readonly { readonly name: Name; readonly help: string; readonly values: string }[] {
  return (Object.keys(HELP) as Name[]).map((name) => ({ name, help: HELP[name], values: valuesOf(name) }));
}
