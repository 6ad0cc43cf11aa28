// The hidden facts of the mock interview, by practice question. They must agree with that question's prompt, because
// its rubric judges the answer. The wizard's answers decide which design is right after a change.
import type { MockCase } from '#lib/practice/mock/case.ts';

const takesRows = { guarded: 'rows', harm: 'wrong', conflict: 'condition', hold: 'think', regions: 'one' };
const oneRegion = 'Everything runs in one region.';
const onePrimary = 'One region, and all writes go to one primary.';

export const cases: Readonly<Record<string, MockCase>> = {
  booking: {
    facts: {
      what: 'We sell seats on flights, and we sold one seat many times. A buyer who is too late must hear so at once.',
      harm: 'Two people pay for one seat. That must never happen, and no customer may pay for a seat they did not get.',
      duration: 'A customer who picks a seat gets ten minutes to pay by card. Some walk away.',
      store: 'The seats are rows in PostgreSQL. We can change the schema and the queries.',
      regions: onePrimary,
      load: 'Two app servers. When a sale opens, a few thousand people look at the same flight.',
      failures: 'A server can crash or stall during checkout, and customers press “Pay” again.',
    },
    deciding: ['what', 'duration', 'store'],
    things: { telling: 'seat flight ticket', shared: 'provider' },
    answers: { ...takesRows, crowd: 'few' },
    changes: [
      {
        suppose: 'Now suppose Europe and America each get their own primary, and both sell the same flight.',
        answers: { regions: 'many' },
        wrong: ['conditional-update', 'redlock'],
      },
      {
        suppose: 'Now suppose we auction one seat. Nothing is held, and thousands of bids arrive each second.',
        answers: { hold: 'moment', crowd: 'single' },
        wrong: ['select-for-update', 'redis'],
      },
    ],
  },
  'flash-sale': {
    facts: {
      what: 'At noon we sell a thousand consoles, one per customer. We must not oversell, and the site must stay up.',
      harm: 'An oversold console is a paid order that we cannot deliver. That must not happen.',
      duration: 'Buyers get five minutes to pay, and some never do.',
      store: 'The stock count is one row in PostgreSQL. We also run Redis.',
      regions: onePrimary,
      load: 'A million people press “Buy” at noon. The database has two hundred connections.',
      failures: 'Redis can fail over and lose its last writes. Buyers retry, also from a second device.',
    },
    deciding: ['what', 'load', 'duration', 'store'],
    things: { telling: 'console stock sold.out oversell', shared: 'cache rebuild 429 bucket window' },
    answers: { ...takesRows, crowd: 'flood' },
    changes: [
      {
        suppose: 'Now suppose we have a million units and hold nothing. We must sell thousands each second.',
        answers: { hold: 'moment' },
        wrong: ['select-for-update', 'redis'],
      },
      {
        suppose: 'Now suppose we auction one signed console, and thousands of bids arrive each second.',
        answers: { hold: 'moment', crowd: 'single' },
        wrong: ['escrow', 'etcd'],
      },
    ],
  },
  'hotel-stay': {
    facts: {
      what: 'We sell hotel rooms by type, for stays of several nights. Two overlapping stays got the last room on one night.',
      harm: 'A guest arrives and has no room. No night may be oversold, and part of a stay is useless.',
      duration: 'A guest gets ten minutes to pay. Some leave without paying.',
      store: 'PostgreSQL. You can design the tables.',
      regions: onePrimary,
      load: 'Several app servers. A few guests at a time compete for the same nights.',
      failures: 'Servers can crash. Replies get lost, and then the guest presses “Book” again.',
    },
    deciding: ['what', 'duration', 'store'],
    things: { telling: 'hotel room night guest' },
    answers: { ...takesRows, crowd: 'group' },
    changes: [
      {
        suppose: 'Now suppose Europe and Asia each get their own primary, and both sell the same hotel.',
        answers: { regions: 'many' },
        wrong: ['conditional-update', 'zookeeper'],
      },
      {
        suppose: 'Now suppose guests book one meeting room from any minute to any other, without paying.',
        answers: { conflict: 'no', scope: 'one', hold: 'moment', row: 'overlap' },
        wrong: ['redis', 'redlock'],
      },
    ],
  },
  payments: {
    facts: {
      what: 'Workers take orders that are due and charge the card through an external provider. One order was charged twice.',
      harm: 'The customer pays twice. That must never happen, and no order may stay unpaid by accident.',
      duration: 'A charge usually takes a second or two, but some calls never return.',
      store:
        'Orders are in our SQL database. The provider accepts idempotency keys, and we can look up a charge there.',
      regions: onePrimary,
      load: 'A handful of workers, and a few charges a second.',
      failures: 'Workers crash, the provider sometimes times out, and replies get lost.',
    },
    deciding: ['what', 'store', 'failures'],
    things: { telling: 'provider stripe unpaid declined', shared: 'debit' },
    answers: { guarded: 'external', harm: 'wrong', key: 'yes' },
    changes: [
      {
        suppose: 'Now suppose the provider has no idempotency keys, and the customer waits for the result.',
        answers: { key: 'no', wait: 'now' },
        wrong: ['redis', 'etcd'],
      },
      {
        suppose: 'Now suppose we send payouts through a bank without idempotency keys. They can wait a few minutes.',
        answers: { key: 'no', wait: 'later' },
        wrong: ['advisory-lock', 'redlock'],
      },
    ],
  },
  transfer: {
    facts: {
      what: 'In our wallet app, users pay shops and each other, sometimes both ways at once. Some spent more than they had.',
      harm: 'Money must never vanish or move twice, and no balance may go below zero.',
      duration: 'A transfer takes milliseconds, and calls no other service.',
      store: 'All accounts are rows in one PostgreSQL database.',
      regions: onePrimary,
      load: 'Six servers. Most accounts are quiet, but a big shop receives many transfers a second.',
      failures: 'Servers crash, and phones retry after a timeout.',
    },
    deciding: ['what', 'store', 'failures'],
    things: { telling: 'wallet balance debit transfer' },
    answers: {
      guarded: 'rows',
      harm: 'wrong',
      conflict: 'no',
      scope: 'one',
      hold: 'moment',
      regions: 'one',
      row: 'one',
    },
    changes: [
      {
        suppose: 'Now suppose two regions each get their own primary, and both change the same accounts.',
        answers: { regions: 'many' },
        wrong: ['select-for-update', 'redlock'],
      },
      {
        suppose:
          'Now suppose a group’s payments must stay under a limit. Each is a new row, and no row holds the total.',
        answers: { row: 'several' },
        wrong: ['select-for-update', 'redis'],
      },
    ],
  },
  cron: {
    facts: {
      what: 'Every instance of a service starts a job at 02:00 that e-mails account statements. Some customers got two.',
      harm: 'A customer gets a second statement, and we cannot take an e-mail back. A missing one is bad too.',
      duration: 'Anything from one second to twenty minutes.',
      store: 'The instances share one SQL database. The mail server sends whatever it gets.',
      regions: oneRegion,
      load: 'Ten instances, one run a night, and up to 10,000 customers in a run.',
      failures: 'An instance can die in the middle of a run. The clocks differ by a few seconds.',
    },
    deciding: ['what', 'harm', 'duration'],
    things: { telling: 'statement e-?mail cron scheduled', shared: 'checkpoint skip.locked' },
    answers: { guarded: 'job', harm: 'wrong' },
    changes: [
      {
        suppose: 'Now suppose the job only rebuilds a costly report. We run Kubernetes, and no SQL database.',
        answers: { harm: 'waste', twice: 'same', run: 'kubernetes' },
        wrong: ['do-nothing', 'advisory-lock'],
      },
      {
        suppose:
          'Now suppose there is no schedule. Workers take hour-long jobs from a table, and none may finish twice.',
        answers: { guarded: 'task', hold: 'work' },
        wrong: ['unique-run', 'redis'],
      },
    ],
  },
  'long-job': {
    facts: {
      what: 'Workers take jobs that build a report, save it and call a billing service. One job stayed “running” forever, and another finished twice.',
      harm: 'The customer is billed twice, and a late worker can overwrite a newer result.',
      duration: 'About an hour for each job.',
      store: 'Jobs and results are rows in PostgreSQL. The billing service accepts idempotency keys.',
      regions: onePrimary,
      load: 'Twenty workers, each with one job at a time.',
      failures: 'Workers crash, or freeze for minutes. Now and then an input crashes every worker that opens it.',
    },
    deciding: ['what', 'harm', 'duration', 'store'],
    things: { telling: 'bill billing report checkpoint skip.locked' },
    answers: { guarded: 'task', harm: 'wrong', hold: 'work' },
    changes: [
      {
        suppose:
          'Now suppose a job only adds a charge to our own database, in milliseconds. It can be delivered twice.',
        answers: { hold: 'moment' },
        wrong: ['redis', 'redlock'],
      },
      {
        suppose:
          'Now suppose the report is a file and we bill nothing. A duplicate only wastes an hour. We run only Redis.',
        answers: { guarded: 'file', harm: 'waste', run: 'redis' },
        wrong: ['do-nothing', 'advisory-lock'],
      },
    ],
  },
  'redis-lock': {
    facts: {
      what: 'Workers render reports, and several often pick the same one. I want the details of how one gets it, keeps it and lets it go.',
      harm: 'Rendering a report twice is costly but harmless. Both files are the same.',
      duration: 'A render takes one to ten minutes.',
      store: 'We have one Redis server, and nothing else to coordinate with.',
      regions: oneRegion,
      load: 'Twenty workers. All of them may want the same report at once.',
      failures: 'Workers sometimes crash or pause, and Redis can restart.',
    },
    deciding: ['what', 'harm', 'duration', 'store'],
    things: { telling: 'render rendering', shared: 'report' },
    answers: { guarded: 'file', harm: 'waste', run: 'redis' },
    changes: [
      {
        suppose: 'Now suppose each render is a job in PostgreSQL, and finishing it twice bills the customer twice.',
        answers: { guarded: 'task', harm: 'wrong', hold: 'work' },
        wrong: ['redis', 'redlock'],
      },
      {
        suppose: 'Now suppose workers update one file on a plain NFS share, and a late write loses data.',
        answers: { harm: 'wrong', effects: 'none', store: 'share' },
        wrong: ['redis', 'conditional-put'],
      },
    ],
  },
  leader: {
    facts: {
      what: 'One node of a stream processor is the coordinator and assigns the partitions. It froze, was replaced, then woke up and kept assigning.',
      harm: 'An old assignment overwrites a newer one, and two nodes process the same partition. The results are wrong.',
      duration: 'A coordinator stays in charge for days. A takeover may take some seconds.',
      store: 'The assignment goes into a metadata store that we own, so we can add a check to it. We also run etcd.',
      regions: oneRegion,
      load: 'Six nodes, and a few assignments a minute.',
      failures:
        'The coordinator once froze for forty seconds. Nodes also lose power or the network, and we deploy daily.',
    },
    deciding: ['what', 'harm', 'store'],
    things: { telling: 'coordinator assignment metadata.store', shared: 'reconcile' },
    answers: { guarded: 'role', harm: 'wrong', check: 'yes', run: 'etcd' },
    changes: [
      {
        suppose: 'Now suppose the coordinator writes to third-party software that accepts every write.',
        answers: { check: 'no' },
        wrong: ['etcd', 'redlock'],
      },
      {
        suppose: 'Now suppose we drop etcd and run only PostgreSQL. The metadata store can still check a number.',
        answers: { run: 'sql' },
        wrong: ['advisory-lock', 'redis'],
      },
    ],
  },
  'kubernetes-leader': {
    facts: {
      what: 'For each custom resource, our operator creates a database through a cloud API and updates the status. One customer got two databases.',
      harm: 'The customer gets a second database and pays for it. An old status can also overwrite a newer one.',
      duration: 'Setting up a database takes several steps and a few minutes.',
      store: 'We run only Kubernetes. The cloud API accepts an idempotency key or a unique name, but no fencing token.',
      regions: 'One cluster in one region.',
      load: 'Three pods, and a few new resources an hour.',
      failures: 'The active pod froze, and another took over. Pods also die halfway, or lose the API server.',
    },
    deciding: ['what', 'harm', 'store'],
    things: { telling: 'operator custom.resource cloud.api reconcile resource.?version uid' },
    answers: { guarded: 'role', harm: 'wrong', check: 'yes', run: 'kubernetes', writes: 'objects' },
    changes: [
      {
        suppose: 'Now suppose we leave Kubernetes. The leader writes to DynamoDB, and we run nothing else.',
        answers: { run: 'dynamodb' },
        wrong: ['kubernetes-lease', 'redlock'],
      },
      {
        suppose: 'Now suppose the leader writes to a plain file share that accepts every write.',
        answers: { check: 'no' },
        wrong: ['kubernetes-lease', 'zookeeper'],
      },
    ],
  },
  'lock-service': {
    facts: {
      what: 'Every team needs locks, to elect leaders and to protect long jobs. Design one service for them all: its API, what it stores, and its failover.',
      harm: 'Two holders write to a team’s database, and the old one overwrites newer work. That must never happen.',
      duration: 'A lock is held for minutes or hours.',
      store:
        'Each team writes to its own database, and can add a check there. You may build on etcd, which we already run.',
      regions: 'One region, with three zones.',
      load: 'About ten thousand locks are held at a time.',
      failures:
        'Clients crash or pause, and the network can split. Any of your servers can fail, and no lock may be lost.',
    },
    deciding: ['what', 'harm', 'store', 'failures'],
    things: { telling: 'raft team zone' },
    answers: { guarded: 'role', harm: 'wrong', check: 'yes', run: 'etcd' },
    changes: [
      {
        suppose: 'Now suppose one team’s leader writes to a plain file share that accepts every write.',
        answers: { check: 'no' },
        wrong: ['etcd', 'redlock'],
      },
      {
        suppose:
          'Now suppose we drop etcd. Only one team needs a leader, and it runs only PostgreSQL. Its store can check a number.',
        answers: { run: 'sql' },
        wrong: ['advisory-lock', 'redis'],
      },
    ],
  },
  file: {
    facts: {
      what: 'Workers compact tables: they merge small files into new ones, then replace the manifest that lists them. Two compacted the same table.',
      harm: 'Last time, a day of data vanished from every query. Wasted CPU is acceptable, but lost data is not.',
      duration: 'A compaction takes about four minutes of CPU.',
      store: 'The files and the manifest are in object storage, which supports conditional puts.',
      regions: 'One bucket in one region.',
      load: 'Twelve workers share many tables. Queries read them all the time.',
      failures: 'A worker can crash or pause halfway through writing its files.',
    },
    deciding: ['what', 'harm', 'duration', 'store'],
    things: { telling: 'manifest compact compaction e-?tag', shared: 'rebuild' },
    answers: { guarded: 'file', harm: 'wrong', effects: 'none', store: 'object' },
    changes: [
      {
        suppose: 'Now suppose the manifest moves to a plain NFS share that accepts every write.',
        answers: { store: 'share' },
        wrong: ['conditional-put', 'etcd'],
      },
      {
        suppose: 'Now suppose each run first creates real servers, then records them in the file, as Terraform does.',
        answers: { effects: 'real' },
        wrong: ['conditional-put', 'redis'],
      },
    ],
  },
  'cache-stampede': {
    facts: {
      what: 'Our bestseller list is cached and expires every minute. Then every server rebuilds it, and the database nearly falls over.',
      harm: 'A second rebuild only wastes a query. A list that is a few minutes old is fine.',
      duration: 'A rebuild is one query of two seconds.',
      store: 'The list is one Redis key, built from our SQL database.',
      regions: oneRegion,
      load: 'Forty servers read the list five thousand times a second in total.',
      failures: 'A server can die during a rebuild, and Redis can go down.',
    },
    deciding: ['what', 'harm', 'duration'],
    things: { telling: 'bestseller cache stampede rebuild old.copy' },
    answers: { guarded: 'cache', entry: 'hot' },
    changes: [
      {
        suppose: 'Now suppose the entry is a price, and a slow request sometimes puts an old price back.',
        answers: { entry: 'stale' },
        wrong: ['single-flight', 'redis'],
      },
      {
        suppose: 'Now suppose the entry is an OAuth token, and each refresh makes the previous token invalid.',
        answers: { entry: 'token' },
        wrong: ['single-flight', 'versioned-entry'],
      },
    ],
  },
  'rate-limit': {
    facts: {
      what: 'Each customer of our API may send a hundred requests a minute, and some send far more. A colleague suggests a lock.',
      harm: 'A few extra requests do no harm, but we must not block a customer by mistake.',
      duration: 'The check runs on every request, so it may add about a millisecond.',
      store: 'We already run one Redis server.',
      regions: oneRegion,
      load: 'Fifty servers, and any of them can get any customer’s request. Traffic may grow a lot.',
      failures: 'A server can crash between two commands, and Redis is sometimes down for minutes.',
    },
    deciding: ['what', 'harm', 'store'],
    things: { telling: '429 bucket window increx', shared: 'cache balance' },
    answers: { guarded: 'counter', count: 'window' },
    changes: [
      {
        suppose: 'Now suppose each request uses a prepaid credit, and the balance must never be lost or go below zero.',
        answers: { count: 'balance', regions: 'one' },
        wrong: ['atomic-counter', 'sharded-counter'],
      },
      {
        suppose: 'Now suppose requests use prepaid credits in two regions, and each region has its own primary.',
        answers: { count: 'balance', regions: 'many' },
        wrong: ['atomic-counter', 'conditional-update'],
      },
    ],
  },
};
