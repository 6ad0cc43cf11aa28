// The wizard's questions, in the order in which they are asked. Ids and the order of the simpler questions are part of
// shared links.
import type { Question } from '#lib/wizard/tree.ts';

export const canRefuse: readonly string[] = ['condition', 'unique', 'repeat'];

export const questions: readonly Question[] = [
  {
    id: 'refuse',
    text: 'Can the resource refuse the second request by itself?',
    why: 'The resource is the data or service that you want to protect. If it can refuse the request, you need no lock. Its own check still works when a client crashes or pauses, which is not true of a lock with a timeout.',
    choices: [
      {
        id: 'condition',
        label: 'Yes, it checks a condition as part of the write',
        hint: '`UPDATE … WHERE available = true`, `If-Match` on an object, or storage that refuses an old leader’s writes',
      },
      {
        id: 'unique',
        label: 'Yes, it has a unique key',
        hint: 'One account for each user name, one run for each job and scheduled time',
      },
      {
        id: 'repeat',
        label: 'Yes, it recognises a retry of the same request',
        hint: 'An idempotency key at a payment provider, or a table of processed event ids',
      },
      {
        id: 'no',
        label: 'No, it would accept both requests',
        hint: 'The work spans several steps or systems, and none of them checks for a conflict',
      },
    ],
    unsure: {
      text: 'Is the second request a repeat of the first?',
      hint: 'For example, a retry after a timeout, or a webhook that arrives twice.',
      yes: {
        text: 'Does the receiver take an idempotency key or an event id?',
        hint: 'That is an id that stays the same on every retry. If the receiver is your own code, answer yes.',
        yes: 'repeat',
        no: 'no',
      },
      no: {
        text: 'Do both requests change the same existing row or object?',
        hint: 'For example, one seat in a database or one object in S3. A file on a plain share does not count.',
        yes: {
          text: 'Can you tell from that row or object alone whether the change is allowed?',
          hint: 'The seat is still free, the balance is high enough, or the version is the one you read.',
          yes: 'condition',
          no: 'no',
        },
        no: {
          text: 'Do both try to create a record with the same name?',
          hint: 'For example, one user name, or the record of tonight’s run.',
          yes: 'unique',
          no: 'no',
        },
      },
    },
  },
  {
    id: 'harm',
    text: 'What goes wrong if two clients act at the same time?',
    why: 'If the lock only saves work, an occasional failure is acceptable. If it protects data, a lock with a timeout is not enough on its own.',
    when: [{ refuse: ['no'] }],
    choices: [
      {
        id: 'nothing',
        label: 'Nothing, a duplicate is cheap and harmless',
        hint: 'The same thumbnail rendered twice, a few requests over a rate limit',
      },
      {
        id: 'waste',
        label: 'Work is done twice, but nothing ends up wrong',
        hint: 'A long report, a crawl, many requests that rebuild one cache entry',
      },
      {
        id: 'wrong',
        label: 'Money or data ends up wrong',
        hint: 'A double charge, a seat sold twice, a lost update',
      },
    ],
    unsure: {
      text: 'If the work runs twice, is the result still correct?',
      hint: 'A report that is built twice is still correct. A card that is charged twice is not.',
      yes: {
        text: 'Is the extra work too small to notice?',
        hint: 'Think of the bill and the load at your busiest time.',
        yes: 'nothing',
        no: 'waste',
      },
      no: 'wrong',
    },
  },
  {
    id: 'guarded',
    text: 'What are you protecting?',
    why: 'The type of resource determines which checks you can use. A database can check a row before changing it, but you cannot unsend an e-mail.',
    choices: [
      { id: 'rows', label: 'Rows in a database', hint: 'Seats, stock, balances, the state of an order' },
      {
        id: 'external',
        label: 'A payment or another external service',
        hint: 'A card charge, an e-mail, a partner’s API, an OAuth token refresh',
      },
      {
        id: 'file',
        label: 'A file or object that clients write',
        hint: 'S3, a shared disk, Terraform state, a document in an API with ETags',
      },
      {
        id: 'role',
        label: 'A role that only one instance may have',
        hint: 'A leader or a Kubernetes operator, with others on standby',
      },
      { id: 'job', label: 'A scheduled job', hint: 'Every instance wakes up at 02:00' },
      {
        id: 'counter',
        label: 'A counter or a quota',
        hint: 'Requests in this minute, prepaid credits, a storage quota',
      },
      { id: 'task', label: 'A job in a queue', hint: 'Workers take messages, or rows from a jobs table' },
      { id: 'cache', label: 'A cache entry', hint: 'A stored copy that expires and has to be rebuilt' },
      { id: 'input', label: 'An input file to process once', hint: 'Workers import files from a share or a bucket' },
      { id: 'device', label: 'A device', hint: 'A printer, a robot, a GPU' },
    ],
    unsure: {
      text: 'Are you deciding which server does a piece of work?',
      hint: 'Answer no if the problem is two requests that change the same thing.',
      yes: {
        text: 'Does a clock start the work?',
        hint: 'For example, every night at 02:00.',
        yes: 'job',
        no: {
          text: 'Does one server stay in charge until it fails?',
          hint: 'The others wait on standby.',
          yes: 'role',
          no: {
            text: 'Does the work start when a file arrives?',
            hint: 'For example, an upload that you import.',
            yes: 'input',
            no: 'task',
          },
        },
      },
      no: {
        text: 'Does the request make something happen outside your own storage?',
        hint: 'It moves money, sends a message or controls a machine.',
        yes: {
          text: 'Does it control hardware?',
          hint: 'For example, a printer or a GPU.',
          yes: 'device',
          no: 'external',
        },
        no: {
          text: 'Is the data a file or a cached copy?',
          hint: 'Answer no for database records and counters.',
          yes: {
            text: 'Could you delete it and rebuild it from other data?',
            hint: 'That is true of a cache.',
            yes: 'cache',
            no: 'file',
          },
          no: {
            text: 'Is it one number that you compare with a limit?',
            hint: 'For example, requests made or credits used.',
            yes: 'counter',
            no: 'rows',
          },
        },
      },
    },
  },
  {
    id: 'count',
    text: 'What does the number count?',
    why: 'A rate limit can survive losing a few increments. A balance cannot, and it must never expire.',
    when: [
      { refuse: ['condition', 'unique'], guarded: ['counter'] },
      { harm: ['wrong'], guarded: ['counter'] },
    ],
    choices: [
      {
        id: 'window',
        label: 'Requests in a short time window',
        hint: 'A hundred calls a minute, five sign-in attempts an hour',
      },
      {
        id: 'balance',
        label: 'Money, or something that customers pay for',
        hint: 'Prepaid credits, a storage quota, an ad budget',
      },
    ],
    unsure: {
      text: 'Could you accept the number going back to zero after a crash?',
      hint: 'If that would make a bill wrong, answer no.',
      yes: 'window',
      no: 'balance',
    },
  },
  {
    id: 'entry',
    text: 'What goes wrong with the cache entry?',
    why: 'Too many rebuilds overload the database. A late write leaves a wrong value. They need different fixes.',
    when: [
      { refuse: canRefuse, guarded: ['cache'] },
      { harm: ['wrong'], guarded: ['cache'] },
    ],
    choices: [
      { id: 'hot', label: 'Many requests rebuild it at the same time', hint: 'A stampede when a popular key expires' },
      { id: 'stale', label: 'An old value overwrites a newer one', hint: 'A slow request puts yesterday’s price back' },
      {
        id: 'token',
        label: 'A second refresh makes the first one invalid',
        hint: 'An OAuth token that many pods share',
      },
    ],
    unsure: {
      text: 'Is the entry a credential from another service?',
      hint: 'For example, an access token.',
      yes: 'token',
      no: {
        text: 'Do users see old data after a change?',
        hint: 'Answer no if the data is correct but slow to load.',
        yes: 'stale',
        no: 'hot',
      },
    },
  },
  {
    id: 'effects',
    text: 'Does the work change anything besides the file?',
    why: 'A store can refuse your final write. It cannot undo what you did before that write.',
    when: [
      { refuse: canRefuse, guarded: ['file'] },
      { harm: ['wrong'], guarded: ['file'] },
    ],
    choices: [
      { id: 'none', label: 'No, a failed attempt can be thrown away', hint: 'Compacting a table, editing a document' },
      {
        id: 'real',
        label: 'Yes, the file records changes made elsewhere',
        hint: 'A Terraform apply creates servers, then saves its state',
      },
    ],
    unsure: {
      text: 'If saving the file fails, can you simply start again?',
      hint: 'Answer no if the first attempt leaves more than temporary files behind.',
      yes: 'none',
      no: 'real',
    },
  },
  {
    id: 'check',
    text: 'Can the resource check a fencing token on every write?',
    why: 'A fencing token is a number that increases with each new lock holder. The resource remembers the highest token it has seen and refuses writes with a lower one. The check must be part of the write, so neither the lock service nor the client can do it.',
    when: [
      { harm: ['wrong'], effects: ['none'] },
      { harm: ['wrong'], guarded: ['role'] },
    ],
    choices: [
      {
        id: 'yes',
        label: 'Yes, it can refuse a lower token or an old version',
        hint: 'A token column, DynamoDB, S3, the Kubernetes API, your own service',
      },
      {
        id: 'no',
        label: 'No, it accepts every write',
        hint: 'A plain file share, a device, third-party software',
      },
    ],
    unsure: {
      text: 'Do all writes go to a database, an object store or the Kubernetes API?',
      hint: 'These can compare a stored value as part of a write.',
      yes: 'yes',
      no: {
        text: 'Can you change the code that receives the writes?',
        hint: 'You would add one comparison to it.',
        yes: 'yes',
        no: 'no',
      },
    },
  },
  {
    id: 'run',
    text: 'What do you already run?',
    why: 'A service that your team knows how to operate is usually a better choice than a new one. Pick the first answer that applies.',
    when: [
      { refuse: canRefuse, guarded: ['role'] },
      { harm: ['waste'], guarded: ['rows', 'external', 'file', 'role', 'job'] },
      { check: ['yes'] },
    ],
    choices: [
      {
        id: 'kubernetes',
        label: 'Kubernetes',
        hint: 'For one leader or one job. For a lock per item, pick a store below',
      },
      { id: 'sql', label: 'PostgreSQL or MySQL', hint: 'One primary server' },
      { id: 'redis', label: 'Redis or Valkey', hint: 'With or without a replica' },
      { id: 'etcd', label: 'etcd or Consul', hint: 'Your own cluster' },
      { id: 'zookeeper', label: 'ZooKeeper', hint: 'Often already installed for HBase or an older Kafka' },
      { id: 'spanner', label: 'Spanner', hint: 'Or another database with multi-region transactions' },
      { id: 'dynamodb', label: 'DynamoDB or S3', hint: 'Or another store with conditional writes' },
      { id: 'other', label: 'None of these', hint: 'Only the resource itself' },
    ],
    unsure: {
      text: 'Does your design already have etcd, Consul or ZooKeeper?',
      hint: 'The etcd inside Kubernetes does not count.',
      yes: {
        text: 'Is it ZooKeeper?',
        hint: 'HBase and older Kafka clusters come with it.',
        yes: 'zookeeper',
        no: 'etcd',
      },
      no: {
        text: 'Does your code run in pods?',
        hint: 'EKS, GKE and OpenShift count. Answer no if you need a separate lock for each item.',
        yes: 'kubernetes',
        no: {
          text: 'Do you query your data with SQL?',
          hint: 'RDS, Aurora and Cloud SQL count.',
          yes: {
            text: 'Is that database Spanner or CockroachDB?',
            hint: 'Both can commit across regions.',
            yes: 'spanner',
            no: 'sql',
          },
          no: {
            text: 'Do you have a Redis cache?',
            hint: 'Valkey counts too.',
            yes: 'redis',
            no: {
              text: 'Is your data in a cloud provider’s store?',
              hint: 'For example, DynamoDB or S3.',
              yes: 'dynamodb',
              no: 'other',
            },
          },
        },
      },
    },
  },
  {
    id: 'writes',
    text: 'What does the leader write to?',
    why: 'The Kubernetes API checks the version of an object. Your own store has to check which leader is writing.',
    when: [
      { refuse: canRefuse, guarded: ['role'], run: ['kubernetes'] },
      { check: ['yes'], guarded: ['role'], run: ['kubernetes'] },
    ],
    choices: [
      { id: 'store', label: 'Your own store or followers', hint: 'A coordinator that assigns partitions' },
      { id: 'objects', label: 'Mostly Kubernetes objects', hint: 'An operator or a controller' },
    ],
    unsure: {
      text: 'Does it create or update things that `kubectl get` lists?',
      hint: 'For example, Deployments or custom resources.',
      yes: 'objects',
      no: 'store',
    },
  },
  {
    id: 'scope',
    text: 'Does all the work stay in one database?',
    why: 'If the lock and the write share a transaction, a client that loses the lock can no longer commit. That protection does not cover anything outside the database.',
    when: [{ harm: ['wrong'], guarded: ['rows'] }],
    choices: [
      {
        id: 'one',
        label: 'Yes, every step runs in the same database',
        hint: 'A transfer between two accounts, a schema migration',
      },
      {
        id: 'outside',
        label: 'No, some of it happens elsewhere',
        hint: 'A call to a service, a message, a second database',
      },
    ],
    unsure: {
      text: 'Does the code only run queries on one database?',
      hint: 'Answer no if it also calls an API, sends a message or writes a file.',
      yes: 'one',
      no: 'outside',
    },
  },
  {
    id: 'hold',
    text: 'How long does a client need exclusive access?',
    why: 'A row lock lasts as long as its transaction, and an open transaction keeps a connection busy and makes others wait. For anything longer, you need a plan for a holder that never comes back.',
    when: [
      { refuse: ['condition', 'unique'], guarded: ['rows'] },
      { harm: ['wrong'], guarded: ['rows'] },
      { refuse: canRefuse, guarded: ['task', 'device'] },
      { harm: ['waste', 'wrong'], guarded: ['task', 'device'] },
      { harm: ['waste'], guarded: ['rows', 'external', 'file'], run: ['sql'] },
    ],
    choices: [
      { id: 'moment', label: 'For a moment', hint: 'One short transaction, call or command' },
      {
        id: 'think',
        label: 'For minutes, while a user decides',
        hint: 'Ten minutes to pay for a seat, an item held in a cart',
      },
      {
        id: 'work',
        label: 'For minutes or hours, while a program works',
        hint: 'A render, a training run, a migration',
      },
    ],
    unsure: {
      text: 'Must it stay reserved while a person does something?',
      hint: 'For example, pays or fills in a form.',
      yes: 'think',
      no: {
        text: 'Can the work take longer than a minute?',
        hint: 'Think of the slowest run that you expect.',
        yes: 'work',
        no: 'moment',
      },
    },
  },
  {
    id: 'regions',
    text: 'How many regions write to the same row?',
    why: 'Conditions, unique keys and row locks work on one primary server. If two regions each check their own copy, both requests can succeed.',
    when: [{ refuse: ['condition', 'unique'], guarded: ['rows'] }, { scope: ['one'] }, { count: ['balance'] }],
    choices: [
      { id: 'one', label: 'One region', hint: 'Other regions may have read replicas' },
      {
        id: 'global',
        label: 'Several regions, and the database commits across them',
        hint: 'Spanner, or another database with multi-region transactions',
      },
      {
        id: 'many',
        label: 'Several regions, and each write commits in only one',
        hint: 'A primary in each region, or one primary with asynchronous replicas',
      },
    ],
    unsure: {
      text: 'Do servers in different parts of the world change the same data?',
      hint: 'Servers that only read do not count. Neither do zones within one region.',
      yes: {
        text: 'Does a commit wait until other regions have confirmed it?',
        hint: 'Multi-region Spanner does. PostgreSQL and MySQL do not by default.',
        yes: 'global',
        no: 'many',
      },
      no: 'one',
    },
  },
  {
    id: 'crowd',
    text: 'What do the clients compete for?',
    why: 'A row accepts one writer at a time. If each transaction takes 10 ms, the row handles at most 100 writes a second, whatever you put in front of it.',
    when: [{ refuse: ['condition'], guarded: ['rows'], hold: ['moment', 'think'], regions: ['one', 'global'] }],
    choices: [
      { id: 'few', label: 'One row each, with a few clients per row', hint: 'Even a popular flight has many seats' },
      {
        id: 'group',
        label: 'Several rows each, all or none',
        hint: 'Ten players for a match, every night of a hotel stay',
      },
      { id: 'flood', label: 'One stock count, thousands of times a second', hint: 'A flash sale of identical items' },
      {
        id: 'single',
        label: 'One thing that cannot be divided, thousands of times a second',
        hint: 'The highest bid on one auction lot, one famous seat',
      },
    ],
    unsure: {
      text: 'Do thousands of people want the same item in the same second?',
      hint: 'Ordinary shop traffic is far below that.',
      yes: {
        text: 'Are there many identical units of it?',
        hint: 'For example, 5,000 tickets without seat numbers.',
        yes: 'flood',
        no: 'single',
      },
      no: {
        text: 'Does one request need several items together?',
        hint: 'Getting only some of them would be useless.',
        yes: 'group',
        no: 'few',
      },
    },
  },
  {
    id: 'row',
    text: 'Is there an existing row that both clients could lock?',
    why: 'In PostgreSQL, `FOR UPDATE` only locks rows that already exist, so it cannot stop a conflicting insert. MySQL also locks the gaps between rows, but two inserts can then deadlock.',
    when: [
      { scope: ['one'], regions: ['one'] },
      { scope: ['one'], hold: ['work'] },
    ],
    choices: [
      { id: 'one', label: 'Yes, one row or a few known rows', hint: 'The account, the order, the seat' },
      {
        id: 'several',
        label: 'No, the rule spans many rows, including new ones',
        hint: 'At least one doctor stays on call; a team’s spending stays under its budget',
      },
      { id: 'overlap', label: 'No, bookings must not overlap in time', hint: 'A meeting room, a rental car' },
      { id: 'none', label: 'No, the work is not tied to a row', hint: 'Running a migration, rebuilding a whole table' },
    ],
    unsure: {
      text: 'Does each request book a period with a start and an end?',
      hint: 'For example, a room from 10:00 to 11:30.',
      yes: 'overlap',
      no: {
        text: 'Does the work change a whole table or its structure?',
        hint: 'For example, a migration.',
        yes: 'none',
        no: {
          text: 'Do you know the id of every row that the decision depends on?',
          hint: 'Answer no if you have to search, count or add up rows first.',
          yes: 'one',
          no: 'several',
        },
      },
    },
  },
  {
    id: 'wait',
    text: 'Does the caller need the result immediately?',
    why: 'If the work can wait, you can put it in a queue. One consumer handles the requests for each key in order, so they cannot race.',
    when: [
      { harm: ['wrong'], guarded: ['external'] },
      { scope: ['outside'], hold: ['moment'] },
    ],
    choices: [
      { id: 'now', label: 'Yes, the caller is waiting for it', hint: 'A checkout page' },
      {
        id: 'shared',
        label: 'Yes, and many callers need the same result',
        hint: 'Every pod needs the refreshed OAuth token',
      },
      { id: 'later', label: 'No, the work can happen a little later', hint: 'A payout, an invoice, a notification' },
    ],
    unsure: {
      text: 'Could you reply “accepted” and do the work a minute later?',
      hint: 'Answer no if the caller cannot continue without the result.',
      yes: 'later',
      no: {
        text: 'Can one call serve all the waiting callers?',
        hint: 'One new access token serves every pod. One card charge serves only one order.',
        yes: 'shared',
        no: 'now',
      },
    },
  },
];
