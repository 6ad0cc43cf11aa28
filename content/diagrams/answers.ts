// The diagram beside each strong answer, by the id of its question. It draws what content/questions says.
import type { Diagram } from '#lib/diagram/diagram.ts';
import { replicas } from './lessons/scale.ts';
import { saga } from './lessons/services.ts';

/** The card of the rubric's `point` asks to complete the diagram. */
export type AnswerDiagram = Diagram & { readonly point: string };

const booking: AnswerDiagram = {
  point: 'conditional-update',
  title: 'two buyers want seat 14A',
  caption: 'The seats table picks the winner, so there is no lock service.',
  rows: ['provider*2 .', 'a*2 b', 'seats'],
  boxes: {
    provider: { name: 'Payment provider', check: 'one effect per idempotency key' },
    a: { name: 'Server A', note: 'first buyer', look: 'a' },
    b: { name: 'Server B', note: 'second buyer', look: 'b' },
    seats: {
      name: 'Seats table',
      look: 'store',
      check: 'hold only if free or expired\nconfirm only if my hold is still valid',
      blank: 'check',
    },
  },
  arrows: [
    { step: 1, from: 'a', to: 'seats', label: 'holds 14A' },
    { step: 2, from: 'a', to: 'provider', label: 'authorises' },
    { step: 3, from: 'a', to: 'seats', label: 'confirms' },
    { step: 4, from: 'a', to: 'provider', label: 'captures' },
    { from: 'b', to: 'seats', label: 'tries to hold 14A', fails: '0 rows' },
  ],
};

const payments: AnswerDiagram = {
  point: 'same-key',
  title: 'a charge that times out',
  caption: 'The pending row’s id is the idempotency key, so every retry sends the same one.',
  rows: ['table', 'worker*2 job', 'provider'],
  boxes: {
    table: { name: 'Payments table', look: 'store', check: 'one pending or charged row per order' },
    worker: { name: 'Worker', look: 'a' },
    job: { name: 'Reconciliation job' },
    provider: { name: 'Payment provider', check: 'same key: charges once, repeats the result', blank: 'check' },
  },
  arrows: [
    { step: 1, from: 'worker', to: 'table', label: 'inserts a pending row' },
    { step: 2, from: 'worker', to: 'provider', label: 'charges, gets no reply' },
    { step: 3, from: 'worker', to: 'provider', label: 'retries with the same key', blank: 'label' },
    { step: 4, from: 'worker', to: 'table', label: 'marks it as charged' },
    { from: 'table', to: 'job', label: 'our records' },
    { from: 'provider', to: 'job', label: 'their records' },
  ],
};

const leader: AnswerDiagram = {
  point: 'epoch-check',
  title: 'a frozen coordinator is replaced',
  caption: 'etcd elects the coordinator, and the metadata store keeps the old one out.',
  rows: ['etcd', 'old new', 'store'],
  boxes: {
    etcd: { name: 'etcd', look: 'lock', note: '15 s lease, renewed every 5 s' },
    old: { name: 'Old coordinator', note: 'frozen for 40 s', look: 'a' },
    new: { name: 'New coordinator', look: 'b' },
    store: { name: 'Metadata store', look: 'store', check: 'epoch ≥ the highest it has seen', blank: 'check' },
  },
  arrows: [
    { step: 1, from: 'etcd', to: 'old', label: 'epoch 34' },
    { step: 2, from: 'etcd', to: 'new', label: 'epoch 35' },
    { step: 3, from: 'new', to: 'store', label: 'writes epoch 35 before it reads' },
    { step: 4, from: 'old', to: 'store', label: 'assigns with 34', fails: 'refused: 34 < 35' },
  ],
};

const cron: AnswerDiagram = {
  point: 'run-key',
  title: 'ten instances start the nightly job',
  caption: 'One row per run picks the instance. One row per customer lets a crashed run resume.',
  rows: ['runs', 'winner*5 others*2', 'sent*3 gateway*2 .*2'],
  boxes: {
    runs: { name: 'Runs table', look: 'store', check: 'unique: job name and scheduled time', blank: 'check' },
    winner: { name: 'First instance', note: 'taken over if its heartbeat stops', look: 'a' },
    others: { name: 'Nine others', note: 'skip the job', look: 'b' },
    sent: { name: 'A row per run and customer', look: 'store', check: 'skip if done' },
    gateway: { name: 'Mail gateway', note: 'checks nothing' },
  },
  arrows: [
    { step: 1, from: 'winner', to: 'runs', label: 'inserts the run' },
    { from: 'others', to: 'runs', label: 'insert it too', fails: 'duplicate' },
    { step: 2, from: 'winner', to: 'sent', label: 'marks before and after sending' },
    { step: 3, from: 'winner', to: 'gateway', label: 'sends' },
  ],
};

const rateLimit: AnswerDiagram = {
  point: 'atomic-count',
  title: 'fifty servers share one counter per customer',
  caption: 'Redis counts in one atomic step, so there is no lock.',
  rows: ['customer', 'servers', 'redis'],
  boxes: {
    customer: { name: 'Customer', look: 'a' },
    servers: { name: '50 API servers', note: 'if Redis is down: allow, and alert' },
    redis: {
      name: 'Redis',
      note: 'one key per customer',
      look: 'store',
      check: 'one step: increment, and set a 60 s expiry if the key is new',
      blank: 'check',
    },
  },
  arrows: [
    { step: 1, from: 'customer', to: 'servers', label: 'request' },
    { step: 2, from: 'servers', to: 'redis', label: 'runs a Lua script' },
    { step: 3, from: 'redis', to: 'servers', label: 'the count' },
    { step: 4, from: 'servers', to: 'customer', label: '429 if over 100' },
  ],
};

const file: AnswerDiagram = {
  point: 'conditional-put',
  title: 'two workers replace one manifest',
  caption: 'The conditional put protects the data. The lock only saves CPU time.',
  rows: ['lock files .', 'a*2 b', 'manifest'],
  boxes: {
    lock: { name: 'Redis lock', look: 'lock', note: 'only saves work' },
    files: { name: 'Data files', look: 'store', note: 'never change' },
    a: { name: 'Worker A', look: 'a' },
    b: { name: 'Worker B', note: 'lost its lock', look: 'b' },
    manifest: { name: 'Manifest', look: 'store', check: 'If-Match: only if the ETag is unchanged', blank: 'check' },
  },
  arrows: [
    { step: 1, from: 'a', to: 'lock', label: 'acquires' },
    { step: 2, from: 'a', to: 'manifest', label: 'reads' },
    { step: 3, from: 'a', to: 'files', label: 'writes new files' },
    { step: 4, from: 'a', to: 'manifest', label: 'replaces' },
    { step: 5, from: 'b', to: 'manifest', label: 'replaces', fails: '412: old ETag' },
  ],
};

const flashSale: AnswerDiagram = {
  point: 'decrement',
  title: 'a million buyers and a thousand consoles',
  caption: 'The waiting room and Redis reduce the load. The database has the final say.',
  rows: ['room*4 .*3 page*3', 'servers*4 .*3 redis*3', 'database'],
  boxes: {
    room: { name: 'Waiting room', note: 'a million buyers' },
    page: { name: '“Sold out”', note: 'a cached page' },
    servers: { name: 'App servers', look: 'a' },
    redis: { name: 'Redis count', look: 'store', note: 'only a filter' },
    database: {
      name: 'PostgreSQL',
      look: 'store',
      check: 'one order per sale and customer\nsubtract only where stock > 0',
      blank: 'check',
    },
  },
  arrows: [
    { from: 'room', to: 'page', label: 'once stock is gone' },
    { step: 1, from: 'room', to: 'servers', label: 'admits a few' },
    { step: 2, from: 'servers', to: 'redis', label: 'counts down' },
    { step: 3, from: 'servers', to: 'database', label: 'reserves for 5 min, in one transaction' },
  ],
};

const redisLock: AnswerDiagram = {
  point: 'safe-release',
  title: 'a lock on one Redis',
  caption: 'A long pause can still let two workers in. Here that only wastes one render.',
  rows: ['report*3 .', 'holder*3 others', 'redis'],
  boxes: {
    report: { name: 'Report', look: 'store', note: 'a second render is harmless' },
    holder: { name: 'Worker A', note: 'has a new random value', look: 'a' },
    others: { name: 'Others', note: 'retry later', look: 'b' },
    redis: {
      name: 'Redis',
      note: 'one key per report',
      look: 'lock',
      check: 'extend or delete only if the key holds my value, in one step',
      blank: 'check',
    },
  },
  arrows: [
    { step: 1, from: 'holder', to: 'redis', label: 'SET NX\nPX 30000' },
    { step: 2, from: 'holder', to: 'report', label: 'renders' },
    { step: 3, from: 'holder', to: 'redis', label: 'extends every 10 s' },
    { step: 4, from: 'holder', to: 'redis', label: 'releases' },
    { from: 'others', to: 'redis', label: 'SET NX', fails: 'key exists' },
  ],
};

const transfer: AnswerDiagram = {
  point: 'guarded-debit',
  title: 'a transfer between two accounts',
  caption: 'The id, the debit and the credit commit together, or not at all.',
  rows: ['phone', 'server', 'transfers accounts*2'],
  boxes: {
    phone: { name: 'Phone' },
    server: { name: 'Server', look: 'a' },
    transfers: { name: 'Transfers', look: 'store', check: 'unique id' },
    accounts: { name: 'Accounts', look: 'store', check: 'debit only if balance ≥ amount', blank: 'check' },
  },
  groups: { transaction: { name: 'One transaction', boxes: ['transfers', 'accounts'] } },
  arrows: [
    { step: 1, from: 'phone', to: 'server', label: 'sends the same transfer id on every retry' },
    { step: 2, from: 'server', to: 'accounts', label: 'locks both, lower id first' },
    { step: 3, from: 'server', to: 'transfers', label: 'inserts the id' },
    { step: 4, from: 'server', to: 'accounts', label: 'debits, then credits' },
  ],
};

const hotelStay: AnswerDiagram = {
  point: 'guarded-write',
  title: 'two stays need Wednesday’s last room',
  caption: 'Each booking is one transaction, so a guest gets all the nights or none.',
  rows: ['a', 'mon tue wed*2.4 thu fri', '. b*4.4 .'],
  boxes: {
    a: { name: 'Guest A’s booking', check: 'commits only if all 5 rows changed', look: 'a' },
    mon: { name: 'Mon', look: 'store' },
    tue: { name: 'Tue', look: 'store' },
    wed: { name: 'Wed', look: 'store', note: '1 room left', check: 'only if rooms > 0', blank: 'check' },
    thu: { name: 'Thu', look: 'store' },
    fri: { name: 'Fri', look: 'store' },
    b: { name: 'Guest B’s booking', note: 'rolls back all its nights', look: 'b' },
  },
  groups: { stock: { name: 'A row per night', boxes: ['mon', 'tue', 'wed', 'thu', 'fri'] } },
  arrows: [
    { step: 1, from: 'a', to: 'stock', label: 'locks the rows in date order' },
    { step: 2, from: 'a', to: 'stock', label: 'subtracts 1 from each night' },
    { step: 3, from: 'b', to: 'wed', label: 'waits, then subtracts', fails: 'no room left' },
  ],
};

const longJob: AnswerDiagram = {
  point: 'fence',
  title: 'a frozen worker’s job is taken over',
  caption: 'The attempt number protects the table, and the idempotency key protects billing.',
  rows: ['jobs', 'a*3 b*2', 'billing'],
  boxes: {
    jobs: {
      name: 'Jobs table',
      look: 'store',
      note: '60 s lease, checkpoint, result',
      check: 'write only if the attempt number is still mine',
      blank: 'check',
    },
    a: { name: 'Worker A', note: 'freezes, lease expires', look: 'a' },
    b: { name: 'Worker B', note: 'resumes the job', look: 'b' },
    billing: { name: 'Billing service', check: 'same key: bills once' },
  },
  arrows: [
    { step: 1, from: 'a', to: 'jobs', label: 'claims: attempt 1' },
    { step: 2, from: 'b', to: 'jobs', label: 'takes over: attempt 2' },
    { step: 3, from: 'a', to: 'jobs', label: 'saves late', fails: '0 rows' },
    { from: 'a', to: 'billing', label: 'key: job id and step' },
    { from: 'b', to: 'billing', label: 'the same key' },
  ],
};

const cacheStampede: AnswerDiagram = {
  point: 'serve-stale',
  title: 'one request rebuilds a cache entry',
  caption: 'Only the winner queries the database. The other requests do not wait for it.',
  rows: ['others', 'lock*2 entry*3', 'winner', 'database'],
  boxes: {
    others: { name: 'All other requests', look: 'b' },
    lock: { name: 'Redis lock, 10 s', look: 'lock', check: 'only if absent' },
    entry: { name: 'Cache entry', look: 'store', note: 'a refresh is due' },
    winner: { name: 'One request', look: 'a' },
    database: { name: 'Database', look: 'store' },
  },
  arrows: [
    { from: 'others', to: 'lock', label: 'SET NX', fails: 'refused' },
    { from: 'entry', to: 'others', label: 'the old copy, at once', blank: 'label' },
    { step: 1, from: 'winner', to: 'lock', label: 'SET NX' },
    { step: 2, from: 'winner', to: 'entry', label: 'checks again' },
    { step: 3, from: 'winner', to: 'database', label: 'runs the 2 s query' },
    { step: 4, from: 'winner', to: 'entry', label: 'overwrites' },
  ],
};

const lockService: AnswerDiagram = {
  point: 'resource-fences',
  title: 'a lock service, a client and the client’s database',
  caption: 'A majority stores each grant. Each team’s database still has to check the token.',
  rows: ['client*4.9 .*1.9 database*3.2', 'leader', replicas.row],
  boxes: {
    client: { name: 'Client', note: '15 s session, renewed every 5 s', look: 'a' },
    database: { name: 'Its database', look: 'store', check: 'refuses old tokens', blank: 'check' },
    leader: { name: 'Raft leader, in zone 1', look: 'lock', check: 'replies once 3 of 5 have the entry' },
    ...replicas.boxes,
  },
  groups: replicas.groups,
  arrows: [
    { step: 1, from: 'client', to: 'leader', label: 'acquire' },
    ...replicas.arrows,
    { step: 3, from: 'leader', to: 'client', label: 'token 34' },
    { step: 4, from: 'client', to: 'database', label: 'writes with 34' },
  ],
};

const kubernetesLeader: AnswerDiagram = {
  point: 'stable-key',
  title: 'two operator pods act at once',
  caption: 'The Lease does not fence, so both receivers make the old pod harmless.',
  rows: ['api', 'old new', 'cloud'],
  boxes: {
    api: { name: 'Kubernetes API server', note: '15 s Lease', look: 'lock', check: 'rejects a stale resourceVersion' },
    old: { name: 'Old pod', note: 'thinks it still leads', look: 'a' },
    new: { name: 'New pod', look: 'b' },
    cloud: { name: 'Cloud API', check: 'same key: returns the first database' },
  },
  arrows: [
    { step: 1, from: 'new', to: 'api', label: 'takes the Lease' },
    { step: 2, from: 'new', to: 'cloud', label: 'creates, with a key from the resource’s UID', blank: 'label' },
    { step: 3, from: 'new', to: 'api', label: 'updates status' },
    { step: 4, from: 'old', to: 'cloud', label: 'creates, with the same key' },
    { step: 5, from: 'old', to: 'api', label: 'updates status', fails: 'conflict' },
  ],
};

const orderSaga: AnswerDiagram = {
  ...saga,
  point: 'undo',
  title: 'shipping refuses an order',
};

const doubleCharge: AnswerDiagram = {
  point: 'refund-once',
  title: 'repairing double charges',
  caption: 'The list comes from the provider, and each refund is safe to repeat.',
  rows: ['job logs', 'you', 'provider'],
  boxes: {
    job: { name: 'Billing job', look: 'b' },
    logs: { name: 'Logs', look: 'store' },
    you: { name: 'You', note: 'on call', look: 'a' },
    provider: { name: 'Payment provider', check: 'one refund for each key' },
  },
  arrows: [
    { step: 1, from: 'you', to: 'job', label: 'pause' },
    { step: 2, from: 'provider', to: 'you', label: 'charges by invoice' },
    { step: 3, from: 'logs', to: 'you', label: 'both requests' },
    { step: 4, from: 'you', to: 'provider', label: 'refund, keyed by charge id', blank: 'label' },
  ],
};

const whichLock: AnswerDiagram = {
  point: 'fencing',
  title: 'a frozen worker loses its bill',
  caption: 'etcd numbers each grant, and both databases keep the old worker out.',
  rows: ['etcd', 'a b', 'databases'],
  boxes: {
    etcd: { name: 'etcd', look: 'lock', note: '30 s TTL, renewed every 10 s' },
    a: { name: 'Worker A', note: 'frozen for a minute', look: 'a' },
    b: { name: 'Worker B', note: 'starts the bill again', look: 'b' },
    databases: { name: 'Both databases', look: 'store', check: 'token ≥ the highest it has seen', blank: 'check' },
  },
  arrows: [
    { step: 1, from: 'etcd', to: 'a', label: 'token 34' },
    { step: 2, from: 'etcd', to: 'b', label: 'token 35' },
    { step: 3, from: 'b', to: 'databases', label: 'writes token 35 before it reads' },
    { step: 4, from: 'a', to: 'databases', label: 'writes with 34', fails: 'refused: 34 < 35' },
  ],
};

export const answerDiagrams: Readonly<Record<string, AnswerDiagram>> = {
  booking,
  payments,
  leader,
  cron,
  'rate-limit': rateLimit,
  file,
  'flash-sale': flashSale,
  'redis-lock': redisLock,
  transfer,
  'hotel-stay': hotelStay,
  'long-job': longJob,
  'cache-stampede': cacheStampede,
  'lock-service': lockService,
  'kubernetes-leader': kubernetesLeader,
  'order-saga': orderSaga,
  'which-lock': whichLock,
  'double-charge': doubleCharge,
};
