// The pictures that explain answers. A card or question names one with picture="…".

/** A run of a live demo, as in its address. */
export type LiveAddress = readonly [demo: string, on: string, presses: string];

/** Without `live`, its key is the id of a scenario or of a lesson's diagram. */
export type PictureEntry = {
  readonly live?: LiveAddress;
  /** What happened. By default, the scenario's point or the diagram's caption. */
  readonly says?: string;
  /** Leaves out the red band of two believers, where it would draw the eye from the answer. */
  readonly hidesOverlap?: true;
  /** In pixels, kept free while it loads. A live run is drawn to fit. For others, a test says the number. */
  readonly height: number;
};

export const answerPictures: Readonly<Record<string, PictureEntry>> = {
  'sold-twice': {
    live: ['seat-14a', '', 'send@3'],
    says: 'Both read “free” before either writes, so the seat is sold twice.',
    height: 130,
  },
  'second-sale-refused': {
    live: ['seat-14a', 'condition', 'send@3'],
    says: 'The write itself checks that the seat is free, so the second sale is refused.',
    height: 130,
  },
  'lost-update': {
    live: ['sql', '', 'start@3'],
    says: 'Both read €100. B saves its €130 over A’s €20, so a payment of €80 is gone.',
    height: 140,
  },
  'same-order': {
    live: ['sql', 'lock,order', 'start@3'],
    says: 'Both lock Ann’s row first, so B holds nothing until A is done.',
    height: 190,
  },
  'retry-with-key': {
    live: ['idempotency', 'key', 'drop@7'],
    says: 'The retry carries the key of the first attempt, so the card is charged once.',
    height: 120,
  },
  'never-expires': {
    live: ['redis', '', 'crash@8'],
    says: 'A crashes while its key has no expiry, so B never gets the lock.',
    height: 175,
  },
  'key-with-ttl': {
    live: ['redis', 'expiry,owner', 'crash@8'],
    says: 'A’s key keeps B out. A crashes, and the TTL frees the lock.',
    height: 175,
  },
  'plain-delete': {
    live: ['redis', 'expiry', 'freeze@8-42'],
    says: 'A freezes past its TTL, and then its plain DEL deletes B’s lock.',
    hidesOverlap: true,
    height: 175,
  },
  'owner-check': {
    live: ['redis', 'expiry,owner', 'freeze@8-42'],
    says: 'The key now holds B’s value, so A’s late release deletes nothing.',
    hidesOverlap: true,
    height: 175,
  },
  'wasted-render': {
    live: ['redis', 'expiry,owner', 'freeze@8-42'],
    says: 'A freezes past its TTL, so both workers render the report. That only wastes work.',
    height: 175,
  },
  'short-ttl': {
    live: ['long-ttl', '', 'slow@5'],
    says: 'The TTL runs out while A still works, so B renders the report too.',
    height: 175,
  },
  'long-outage': {
    live: ['long-ttl', 'long', 'crash@5'],
    says: 'A crashes, and its long TTL blocks B for 115 s.',
    height: 175,
  },
  'renewed-ttl': {
    live: ['long-ttl', 'heartbeat', 'slow@5,crash@45'],
    says: 'Heartbeats keep the lock while A works. After A crashes, it soon expires.',
    height: 175,
  },
  'crash-after-renewal': {
    live: ['long-ttl', 'heartbeat', 'crash@10.1'],
    says: 'A crashes just after a renewal, so its lock stays for the whole lease.',
    height: 175,
  },
  'late-write': {
    live: ['fencing', '', 'freeze@2-62'],
    says: 'A freezes past its lease. Nothing checks a token, so A saves its €120 over B’s €150.',
    height: 175,
  },
  'frozen-heartbeat': {
    live: ['fencing', 'heartbeat', 'freeze@16.1-62'],
    says: 'The heartbeat freezes with A, so the lease expires and A’s late save erases B’s.',
    height: 175,
  },
  'frozen-after-check': {
    live: ['fencing', 'check', 'freeze@16.1-62'],
    says: 'A checks its lease, freezes, and then saves over B’s update.',
    height: 175,
  },
  'token-refused': {
    live: ['five-locks', 'token,etcd', 'freeze@8'],
    says: 'The database has seen B’s token 35, so it refuses A’s late write with 34.',
    hidesOverlap: true,
    height: 175,
  },
  'etcd-without-token': {
    live: ['five-locks', 'etcd', 'freeze@8'],
    says: 'Nothing checks a token, so even with etcd, A’s late save erases B’s.',
    height: 175,
  },
  'zookeeper-without-token': {
    live: ['five-locks', 'zookeeper', 'freeze@8'],
    says: 'ZooKeeper passes the lock on, but A wakes up and saves over B’s update.',
    height: 175,
  },
  'row-lock-aborted': {
    live: ['five-locks', 'sql', 'freeze@8'],
    says: 'A loses its row lock and its transaction together, so it cannot commit and must retry.',
    hidesOverlap: true,
    height: 175,
  },
  'replica-forgets': {
    live: ['five-locks', 'redis', 'kill@6'],
    says: 'The Redis replica never received A’s lock, so B gets it too.',
    height: 190,
  },
  'token-twice': {
    live: ['token-twice', 'token', 'kill@6'],
    says: 'The Redis replica gives out token 34 again, so B’s save erases A’s.',
    height: 190,
  },
  'clock-jump': {
    live: ['redlock-debate', 'check', 'jump@11'],
    says: 'Server 3’s clock jumps and expires A’s key early, so B gets a majority too.',
    height: 223,
  },
  'redlock-frozen': {
    live: ['redlock-debate', 'check', 'freeze@8-40'],
    says: 'A freezes after its time check. Its keys expire, and both workers send the invoice.',
    height: 223,
  },
  'epoch-refused': {
    live: ['leader-election', 'epoch', 'freeze@8-54'],
    says: 'The database has seen B’s higher epoch, so it refuses the old leader.',
    hidesOverlap: true,
    height: 175,
  },

  // Scenarios
  'seat-14a-unique': { height: 132 },
  'charge-under-a-lock': {
    says: 'The lock works, but the workers take turns, and each charges the order.',
    height: 176,
  },
  'worker-hangs': {
    says: 'The lock is renewed for as long as A hangs. Here that is 5 min, but it has no limit.',
    height: 132,
  },
  'deadlock-undetected': { says: 'A and B each keep renewing one lock while they wait for the other.', height: 176 },
  'pause-fence-writes': { height: 179 },
  'pause-fence-seal': { height: 195 },
  'two-pauses-fence-writes': { height: 192 },
  'pause-no-fence': { says: 'A and B each add 1, but the counter ends at 1, so one update is lost.', height: 176 },
  'redlock-clock-jump': { height: 188 },
  'zookeeper-cut-off': { says: 'A’s session expires and B gets the lock, but ZooKeeper cannot tell A.', height: 176 },
  'cron-two-clocks': {
    says: 'A has run the job and released the lock before B’s slow clock says that it is due.',
    height: 176,
  },
  'cron-unique-row': {
    says: 'A has inserted the row for this run, so every later host is refused, like B.',
    height: 133,
  },
  'file-if-match': { height: 133 },
  'spanner-aborts': {
    says: 'The row lock keeps them apart: A freezes and loses it to B, so A’s commit fails.',
    height: 179,
  },
  'evicted-lock': { height: 176 },
  'token-again': { height: 221 },
  'two-leaders': {
    says: 'Leader A freezes past its lease, B takes over, and A’s late write overwrites B’s.',
    height: 176,
  },
  'consul-lock-delay': { height: 176 },
  'dynamodb-own-clock': { height: 132 },
  'slow-worker': { height: 176 },
  'fast-server-clock': { height: 132 },
  'refused-by-own-grant': {
    says: 'The reply to A’s acquire is lost, and A’s own key then refuses its retry.',
    height: 132,
  },
  'broken-by-hand': { height: 176 },

  // Diagrams
  checkout: { height: 341 },
  'two-mutexes': { height: 273 },
  'seat-states': { height: 388 },
  'pool-exhausted': { height: 347 },
  'version-or-lock': { height: 241 },
  'gap-deadlock': { height: 257 },
  'unrecorded-charge': { says: 'The workers take turns, and the card is still charged twice.', height: 273 },
  'unfenced-call': {
    says: 'Your database checks the token, here an attempt number. The provider does not.',
    height: 273,
  },
  majorities: { says: 'Both workers ask all five servers, and only one can get three.', height: 336 },
  'two-sides': { height: 183 },
  split: { height: 198 },
  'two-phase-commit': { says: 'Stock has voted yes and cannot decide alone, so its row stays locked.', height: 305 },
  outbox: { height: 313 },
  'waiting-room': { height: 299 },
  'stock-drift': { says: 'Redis turns Ben away, although the database still has one item.', height: 183 },
  'lock-service': { says: 'The grant is entry 34 of the log, so its token is 34.', height: 318 },
  'unlock-before-commit': { height: 273 },
  'raft-write': { height: 256 },
  'raft-vote': { height: 288 },
  'queue-shards': { height: 273 },
  stampede: { height: 273 },
  'last-write-wins': { height: 183 },
  'hidden-charge': { height: 273 },
  'table-lock-queue': { height: 262 },
  'new-leader': { height: 320 },
  saga: { height: 244 },
};
