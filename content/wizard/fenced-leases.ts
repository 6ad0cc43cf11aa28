// Leases with a rising token. Two clients can still think that they hold one, but the resource can refuse the old one.
import { type Candidate, no, type WizardVerdicts, worse, yes } from '#lib/wizard/tree.ts';
import { againstLeases, byFencing, counterIsNoLock, harmless, needsNoLease } from './against-locks.ts';

const noClusterNeeded: WizardVerdicts['scope'] = {
  one: worse('The lock and the data would be in separate systems, so the lease could expire before the write.'),
  outside: worse('The external steps do not check a token, so an old holder could still run them.'),
};

const cannotUnsend: WizardVerdicts['wait'] = {
  otherwise: no('A lease cannot take back a call that was already sent, and the other service does not check tokens.'),
};

const uncheckedToken = no(
  'The resource does not check the token, so a paused holder can still write after its lease expires.',
);

const tooMuchToSaveWork = worse('You only want to save work, so you do not need to check a token on every write.');

const storeIsEnough = worse(
  'You would run a three-node cluster for one lease. The store that checks the token can keep the lease too.',
);

export const etcd: Candidate = {
  id: 'etcd',
  title: 'An etcd lock, with its revision as the fencing token',
  name: 'etcd lease and token',
  say: 'I’d use an etcd lock with a renewed lease and send its revision as a fencing token, so the resource refuses a paused holder’s writes once it has seen the new holder’s token.',
  detail:
    'I’d use an etcd lock and send its key’s revision as a fencing token with every write. The resource refuses lower tokens. I need that check because a paused holder can wake up and write after its lease has expired. A new holder stores its token before it reads.',
  because:
    'etcd replicates the lock with Raft, so it survives a failover. Each new holder gets a higher revision number. The lock controls which client starts the work, and the token check stops an old holder from writing.',
  watch:
    'Write the token to the resource before your first read, or the old holder can still write after that read. Stop working before the lease expires. If the data is in etcd itself, check ownership in the transaction that writes. After restoring a snapshot, bump the revision so that tokens do not go backwards. In Consul, use `LockIndex` as the token, or `ModifyIndex` if the key can be deleted. Give the session a TTL: the default health check watches the node, not your process.',
  cost: 'You have to run a cluster, keep the lock alive and check a token on every write.',
  verdicts: {
    ...againstLeases,
    harm: {
      nothing: worse('Duplicates are harmless, so you need neither a lease nor a token.'),
      waste: tooMuchToSaveWork,
      wrong: yes('The token check protects the data even if the lease expires during the work.'),
    },
    guarded: {
      file: yes('The storage service can keep the highest revision with the file.'),
      role: yes('Each new leader has a higher revision and sends it with every command.'),
      ...needsNoLease,
    },
    scope: noClusterNeeded,
    wait: cannotUnsend,
    ...byFencing(yes('The resource checks the revision and refuses a late write.'), uncheckedToken),
    run: {
      kubernetes: worse('The control plane’s etcd belongs to the API server. You would have to run a second one.'),
      sql: worse('Your database can store a lease row, so you do not need another cluster.'),
      etcd: yes('You already run it.'),
      zookeeper: worse('You already run ZooKeeper, which can do the same job.'),
      spanner: worse('Your database can store a lease row that works across regions.'),
      otherwise: storeIsEnough,
    },
  },
  cases: [
    {
      when: { action: ['lead'] },
      say: 'I’d elect the leader in an etcd cluster that spans three regions, so it survives losing one, accept a cross-region round trip for each election, and have the store refuse an old leader’s fencing token.',
    },
  ],
  alternatives: [
    {
      id: 'zookeeper',
      when: 'Use this if your team knows ZooKeeper better. The token is then the czxid, the id of the transaction that created the lock node.',
    },
  ],
  lesson: 'leader-election',
  cites: ['etcd-why', 'jepsen-etcd', 'etcd-src', 'etcd-recovery', 'consul-sessions', 'kleppmann'],
};

export const zookeeper: Candidate = {
  id: 'zookeeper',
  title: 'A ZooKeeper lock, with its czxid as the fencing token',
  name: 'ZooKeeper lock and token',
  say: 'I’d lock with an ephemeral sequential node in ZooKeeper and send its czxid as a fencing token, so the resource refuses a paused holder’s writes once it has seen the new holder’s token.',
  detail:
    'I’d create an ephemeral sequential node in ZooKeeper and use its creation id, the czxid, as a fencing token. A client should stop working when it’s disconnected. If it carries on, the resource refuses its token once it has seen a newer one. A new holder stores its token before it reads.',
  because:
    'ZooKeeper queues clients fairly and notifies them, so they do not have to poll. Each new holder has a higher czxid. That number protects the data, as long as the resource checks it.',
  watch:
    'After a crash, the lock stays taken until the session expires, which takes 4 to 40 seconds with the sample settings. A disconnected client can lose the lock before it finds out. Write the token to the resource before your first read.',
  cost: 'You have to run a cluster, keep the lock alive and check a token on every write.',
  verdicts: {
    ...againstLeases,
    harm: {
      nothing: worse('Duplicates are harmless, so you need neither a lease nor a token.'),
      waste: tooMuchToSaveWork,
      wrong: yes('The token check protects the data even if the session expires during the work.'),
    },
    guarded: {
      file: yes('The storage service can keep the highest czxid with the file.'),
      role: yes('Each new leader has a higher czxid and sends it with every command.'),
      ...needsNoLease,
    },
    scope: noClusterNeeded,
    wait: cannotUnsend,
    ...byFencing(yes('The resource checks the czxid and refuses a late write.'), uncheckedToken),
    run: {
      kubernetes: worse('You would have to run a ZooKeeper cluster as well as Kubernetes.'),
      sql: worse('Your database can store a lease row, so you do not need another cluster.'),
      etcd: worse('You already run a cluster that can do the same job.'),
      zookeeper: yes('You already run it.'),
      spanner: worse('Your database can store a lease row, so you do not need another cluster.'),
      otherwise: storeIsEnough,
    },
  },
  alternatives: [
    {
      id: 'etcd',
      when: 'Use this if you plan to retire ZooKeeper. etcd’s revision replaces the czxid as the token.',
    },
  ],
  lesson: 'leader-election',
  cites: ['zk-recipes', 'zk-sessions', 'zk-datamodel', 'fpj', 'kleppmann'],
};

export const k8sLease: Candidate = {
  id: 'kubernetes-lease',
  title: 'A Kubernetes Lease, with an epoch in every command',
  name: 'Kubernetes Lease',
  say: 'I’d elect the leader with a Kubernetes Lease, and since that doesn’t fence the old leader, every write carries an epoch that goes up with each leader, and the store refuses lower ones.',
  detail:
    'In Kubernetes I’d elect the leader with a Lease object, not with the control plane’s etcd. I’d use a 15-second lease, and the leader steps down after trying to renew for 10 seconds. The election does not fence the old leader, so every command carries an epoch, a number that goes up with each new leader, which stores it before it reads.',
  because:
    'You already have the API server. Its compare-and-swap picks the leader, and the client library handles the timing. With retries every 2 seconds, a leader steps down up to 12 seconds after its last renewal, while the others wait 15. That margin makes two leaders rare, and the epoch check blocks the old leader’s writes.',
  watch:
    'client-go does not give you an epoch. You can use `leaseTransitions` if the Lease is never deleted and every process starts with a new identity. Read the Lease yourself, and check in the same read that you are still the holder. Otherwise a paused leader could pick up its successor’s number. Finish your work before you release the Lease.',
  cost: 'It is designed for one leader per application, not for many short locks.',
  verdicts: {
    ...againstLeases,
    harm: {
      nothing: worse('Duplicates are harmless, so you need neither a lease nor a token.'),
      waste: tooMuchToSaveWork,
      wrong: yes('The election makes two leaders rare, and the epoch check stops the old leader from doing harm.'),
    },
    guarded: {
      rows: worse('A Lease for each row or customer would load the API server with renewals.'),
      external: worse('A Lease for each request would load the API server with renewals.'),
      file: yes('Only the leader writes the file.'),
      role: yes('A Lease is designed for leader election.'),
      job: worse(
        'An election picks the instance that may run the job. It does not record whether the job has already run.',
      ),
      counter: counterIsNoLock,
      otherwise: worse('A Lease for each item would load the API server with renewals.'),
    },
    scope: noClusterNeeded,
    wait: cannotUnsend,
    ...byFencing(yes('The storage and the followers check the epoch and refuse an old leader.'), uncheckedToken),
    run: {
      kubernetes: yes('Your cluster already includes the Lease API.'),
      otherwise: no('It needs Kubernetes, which you did not choose.'),
    },
    writes: {
      store: yes('Your store can remember the highest epoch and refuse lower ones.'),
      objects: yes('The API server already checks `resourceVersion`, so these writes need no epoch.'),
    },
  },
  cases: [
    {
      when: { writes: ['objects'] },
      title: 'A Kubernetes Lease, with an idempotent reconcile loop',
      say: 'I’d elect the leader with a Kubernetes Lease, and since two leaders can still overlap, I keep reconciling idempotent and send the resourceVersion with every update.',
      detail:
        'I’d turn on leader election with a Lease, and exit when it’s lost. Two leaders can still overlap, so reconciling is idempotent. Every update carries the resourceVersion I read, and on a conflict I read again. Calls outside the cluster get an idempotency key.',
      because:
        'The Lease makes two active operators rare. The API server refuses an update that is based on an old version, and both operators work towards the same desired state.',
      watch:
        '`resourceVersion` does not check who leads. An old leader can still update an unchanged object or create a new one. Give the objects that you create fixed names, so that a second create fails.',
      verdicts: {
        harm: { wrong: yes('Version checks protect the objects when two leaders overlap.') },
        check: { yes: yes('The API server checks each object’s version.') },
      },
      lesson: 'kubernetes-lease',
      cites: ['clientgo-le', 'k8s-leases'],
    },
  ],
  alternatives: [
    {
      id: 'etcd',
      when: 'Run your own etcd if you need many locks, or if waiting clients must get the lock in order.',
    },
  ],
  lesson: 'kubernetes-lease',
  cites: ['clientgo-le', 'k8s-leases', 'k8s-cronjob'],
};

export const leaseRow: Candidate = {
  id: 'lease-row',
  title: 'A lease row with a fencing token in your existing database',
  name: 'Lease row in SQL',
  say: 'I’d keep the lease in a database row whose fencing token goes up with each new holder, and the resource refuses any write with a lower token.',
  detail:
    'I’d store the lease as a row with an owner, an expiry time and a fencing token. One conditional update takes over an expired lease and increments the token. I use the database’s clock for expiry, and I send the token with every write. A new holder stores its token before it reads.',
  because:
    'One statement both grants the lease and issues its token. The token is as durable as the database. If your data is in that database too, you can check the token with `FOR UPDATE` in the transaction that writes.',
  watch:
    'Use only the database’s clock, and stop working before the lease expires. Renew and release with `AND token = :mine`, so that you cannot change the next holder’s lease. Write your token to the resource before your first read. A failover to a lagging replica can bring back an old token.',
  cost: 'You have to renew a lease and check a token on every write.',
  verdicts: {
    ...againstLeases,
    harm: {
      nothing: harmless,
      waste: worse('You only want to save work, so you do not need to check a token on every write.'),
    },
    guarded: {
      ...needsNoLease,
      file: yes('The storage service can keep the highest token with the file.'),
      role: yes('The lease lasts as long as the leader renews it, even after a reconnect.'),
    },
    scope: {
      one: worse('The work fits in one transaction, and a row lock needs no expiry or token.'),
      outside: worse('The external steps do not check a token, so an old holder could still run them.'),
    },
    wait: {
      otherwise: no('A lease cannot take back a call that was already sent.'),
    },
    ...byFencing(
      yes('The token increases with each new holder, so the resource can refuse older ones.'),
      no('The resource does not check the token, so a paused holder can still write after its lease expires.'),
    ),
    run: {
      sql: yes('You already run the database, and one conditional update grants the lease.'),
      spanner: yes('A lease row also works in Spanner, across all its regions.'),
      otherwise: no('It needs a SQL database, which you did not choose.'),
    },
  },
  alternatives: [
    {
      id: 'etcd',
      when: 'Use this if leaders change often, or if you want to notify waiting clients instead of making them poll.',
    },
  ],
  lesson: 'fencing',
  cites: ['fpj', 'pg-sequence'],
};

export const storeLease: Candidate = {
  id: 'store-lease',
  title: 'A lease in the store that you already write to',
  name: 'Lease in the store (DynamoDB, S3)',
  say: 'I’d keep the lease in the store I already write to, where each takeover is a conditional write that raises an epoch, and the store refuses writes with a lower one.',
  detail:
    'A store with conditional writes, such as DynamoDB or S3, can keep the lease too, so I wouldn’t add a cluster. One record holds the owner and an epoch. A takeover is a conditional write that increments the epoch, and the data refuses writes from an older one. A new holder stores its epoch before it reads.',
  because: 'Checking a token and granting a lease need the same feature: compare and write in one step.',
  watch:
    'A waiting client takes over when the record has not changed for a whole lease on its own clock. Write your epoch to the data before you work on it. S3 only compares ETags, so keep the epoch in the object and write with If-Match. In DynamoDB, use one region, and do not rely on TTL deletion. Its lock client gives you no epoch.',
  cost: 'Waiting clients have to poll, and you maintain the epoch yourself.',
  verdicts: {
    ...againstLeases,
    harm: {
      wrong: yes('The epoch check protects the data even if the lease expires during the work.'),
      otherwise: tooMuchToSaveWork,
    },
    guarded: {
      ...needsNoLease,
      file: yes('The store can keep the epoch with the file.'),
      role: yes('One leader only needs one record and a renewal every few seconds.'),
    },
    ...byFencing(yes('A store that can refuse a lower token can usually refuse a second owner too.'), uncheckedToken),
    run: {
      dynamodb: yes('Both have conditional writes.'),
      redis: yes('A plain Redis lock has no fencing token, so keep the lease with the data.'),
      other: yes('You need no new service.'),
      otherwise: worse('You already run a system that makes leases easier.'),
    },
  },
  alternatives: [
    {
      id: 'etcd',
      when: 'Use this if the resource cannot store a lease record, or if you need many locks and want to notify waiting clients.',
    },
  ],
  lesson: 'other-services',
  cites: ['ddb-lock', 'ddb-global-tables', 'ddb-ttl', 's3-cond'],
};
