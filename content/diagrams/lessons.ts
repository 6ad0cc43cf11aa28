// The diagrams of the lessons, by the id that `<Diagram id="…" />` and a card's `diagram` name.
import type { Diagram } from '#lib/diagram/diagram.ts';

const writePath: Diagram = {
  title: 'two clients, a lock service and a resource',
  caption: 'Writes go straight to the resource, so the lock service cannot stop a late one.',
  rows: ['lock', 'a b', 'resource'],
  boxes: {
    lock: { name: 'Lock service', look: 'lock', note: 'never sees the writes' },
    a: { name: 'Client A', note: 'pauses, lease expires', look: 'a', blank: 'note' },
    b: { name: 'Client B', note: 'the new holder', look: 'b' },
    resource: {
      name: 'Resource',
      look: 'store',
      note: 'a database or file store',
      check: 'must reject the late write',
    },
  },
  arrows: [
    { step: 1, from: 'lock', to: 'a', label: 'grants the lock' },
    { step: 2, from: 'lock', to: 'b', label: 'grants the lock' },
    { step: 3, from: 'b', to: 'resource', label: 'writes' },
    { step: 4, from: 'a', to: 'resource', label: 'writes late', fails: 'rejected' },
  ],
};

const fencing: Diagram = {
  title: 'a late write with a fencing token',
  caption: 'The lock service issues the tokens, and the resource checks them.',
  rows: ['lock', 'a b', 'resource'],
  boxes: {
    lock: { name: 'Lock service', look: 'lock', note: 'counts up at every grant' },
    a: { name: 'Client A', note: 'pauses, lease expires', look: 'a' },
    b: { name: 'Client B', note: 'the new holder', look: 'b' },
    resource: { name: 'Resource', look: 'store', check: 'token ≥ the highest it has seen', blank: 'where' },
  },
  arrows: [
    { step: 1, from: 'lock', to: 'a', label: 'token 34' },
    { step: 2, from: 'lock', to: 'b', label: 'token 35' },
    { step: 3, from: 'b', to: 'resource', label: 'writes with 35' },
    { step: 4, from: 'a', to: 'resource', label: 'writes with 34', fails: 'rejected: 34 < 35' },
  ],
};

const checkout: Diagram = {
  title: 'a checkout with two servers',
  caption: 'The money is taken only after the seats table has confirmed the sale.',
  rows: ['provider*2 .', 'a*2 b', 'seats'],
  boxes: {
    provider: { name: 'Payment provider', check: 'recognises a repeat by the call’s id' },
    a: { name: 'Server A', note: 'first buyer', look: 'a' },
    b: { name: 'Server B', note: 'second buyer', look: 'b' },
    seats: { name: 'Seats table', look: 'store', check: 'every update checks the seat’s row' },
  },
  arrows: [
    { step: 1, from: 'a', to: 'seats', label: 'holds 14A' },
    { step: 2, from: 'a', to: 'provider', label: 'authorises', blank: 'label' },
    { step: 3, from: 'a', to: 'seats', label: 'confirms' },
    { step: 4, from: 'a', to: 'provider', label: 'captures', blank: 'label' },
    { from: 'b', to: 'seats', label: 'tries to hold 14A', fails: '0 rows' },
  ],
};

const seatStates: Diagram = {
  title: 'the states of a seat',
  caption: 'The same update holds a free seat and takes over an expired hold, so a clean-up job is optional.',
  rows: ['free', 'held*3.8 .*3.9 expired*2.3', 'sold*3.8 .*6.2'],
  boxes: {
    free: { name: 'Free', look: 'state' },
    held: { name: 'Held', look: 'state' },
    expired: { name: 'Hold expired', look: 'state' },
    sold: { name: 'Sold', look: 'state' },
  },
  arrows: [
    { from: 'free', to: 'held', label: 'hold for 10 min', check: 'only if free or expired' },
    { from: 'held', to: 'expired', label: '10 min pass' },
    { from: 'expired', to: 'held', label: 'next buyer holds it', check: 'only if free or expired' },
    { from: 'expired', to: 'free', label: 'optional clean-up' },
    {
      from: 'held',
      to: 'sold',
      label: 'confirm',
      check: 'only if the hold is mine and has not expired',
      blank: 'check',
    },
  ],
};

/** The strong answer about a lock service has the same servers. */
export const replicas = {
  row: 'f1 f2 f3 f4',
  boxes: {
    f1: { name: 'Follower', note: 'has 34' },
    f2: { name: 'Follower', note: 'not yet' },
    f3: { name: 'Follower', note: 'has 34' },
    f4: { name: 'Follower', note: 'not yet' },
  },
  groups: { zone2: { name: 'Zone 2', boxes: ['f1', 'f2'] }, zone3: { name: 'Zone 3', boxes: ['f3', 'f4'] } },
  arrows: [
    { step: 2, from: 'leader', to: 'zone2', label: 'copies log entry 34' },
    { step: 2, from: 'leader', to: 'zone3', label: 'copies log entry 34' },
  ],
} as const;

const lockService: Diagram = {
  title: 'a lock service on five servers in three zones',
  caption: 'The grant’s position in the log is its token. Losing any one zone leaves a majority.',
  rows: ['client', 'leader', replicas.row],
  boxes: {
    client: { name: 'Client', note: 'keeps renewing its session', look: 'a' },
    leader: {
      name: 'Leader, in zone 1',
      look: 'lock',
      note: 'writes the log, runs the sessions’ timers',
      check: 'replies once 3 of 5 have the entry on disk',
      blank: 'check',
    },
    ...replicas.boxes,
  },
  groups: replicas.groups,
  arrows: [
    { step: 1, from: 'client', to: 'leader', label: 'acquire' },
    ...replicas.arrows,
    { step: 3, from: 'leader', to: 'client', label: 'token 34' },
  ],
};

const twoSides: Diagram = {
  title: 'six nodes that a broken network splits in two',
  caption: 'Each side thinks that the other is dead and elects its own highest id, so Ann’s shop is paid twice.',
  rows: ['left*5 .*2.6 right*5', 'shop'],
  boxes: {
    left: { name: 'Nodes 1, 2, 3', note: '3 is the highest, so it decides', of: 'a' },
    right: { name: 'Nodes 4, 5, 6', note: '6 is the highest, so it decides', of: 'b' },
    shop: { name: 'Ann’s shop', look: 'store', note: 'is owed €4,000, and gets €8,000' },
  },
  arrows: [
    { from: 'left', to: 'right', fails: 'network split' },
    { from: 'left', to: 'shop', label: 'pays €4,000' },
    { from: 'right', to: 'shop', label: 'pays €4,000' },
  ],
};

const split: Diagram = {
  title: 'five servers, split into two and three',
  caption: 'Only the side with a majority can elect a leader and commit writes.',
  rows: ['old*5 .*2.4 new*7', 'f1*5 .*2.4 f2*3.5 f3*3.5'],
  boxes: {
    old: { name: 'Old leader', note: 'cannot commit, steps down', of: 'a', blank: 'note' },
    new: { name: 'New leader', check: '3 of 5 have the write: commits', of: 'b' },
    f1: { name: 'Follower' },
    f2: { name: 'Follower' },
    f3: { name: 'Follower' },
  },
  groups: {
    two: { name: 'Two servers', boxes: ['old', 'f1'] },
    three: { name: 'Three servers', boxes: ['new', 'f2', 'f3'] },
  },
  arrows: [
    { from: 'old', to: 'f1', label: 'copies' },
    { from: 'new', to: 'f2', label: 'copies' },
    { from: 'new', to: 'f3', label: 'copies' },
    { from: 'two', to: 'three', fails: 'network split' },
  ],
};

export const saga: Diagram = {
  title: 'a saga whose third step fails',
  caption: 'Step 3 fails, so steps 4 and 5 undo the first two in reverse order.',
  rows: ['order*3 .*3.3 stock*3.7', 'order*3 .*3.3 payment*3.7', 'order*3 .*3.3 shipping*3.7'],
  boxes: {
    order: { name: 'Order service', note: 'saves the order’s progress in a row', look: 'a' },
    stock: { name: 'Stock service', check: 'idempotency key' },
    payment: { name: 'Payment service', check: 'idempotency key' },
    shipping: { name: 'Shipping service', check: 'idempotency key' },
  },
  arrows: [
    { step: 1, from: 'order', to: 'stock', label: 'reserve' },
    { step: 2, from: 'order', to: 'payment', label: 'charge' },
    { step: 3, from: 'order', to: 'shipping', label: 'ship', fails: 'refused' },
    { step: 4, from: 'order', to: 'payment', label: 'refund', blank: 'arrow' },
    { step: 5, from: 'order', to: 'stock', label: 'release', blank: 'arrow' },
  ],
};

const outbox: Diagram = {
  title: 'a transactional outbox',
  caption: 'The order and its event commit together. The relay may publish the event twice.',
  rows: ['service', 'orders outbox', 'consumer*4 .*3 relay*3'],
  boxes: {
    service: { name: 'Order service', look: 'a' },
    orders: { name: 'Orders table', look: 'store' },
    outbox: { name: 'Outbox table', look: 'store' },
    relay: { name: 'Relay', note: 'then marks it as sent' },
    consumer: { name: 'Consumer', check: 'skips an event id that it has seen' },
  },
  groups: { transaction: { name: 'One transaction', boxes: ['orders', 'outbox'], blank: 'name' } },
  arrows: [
    { step: 1, from: 'service', to: 'orders', label: 'inserts the order' },
    { step: 1, from: 'service', to: 'outbox', label: 'inserts the event' },
    { step: 2, from: 'relay', to: 'outbox', label: 'reads the event' },
    { step: 3, from: 'relay', to: 'consumer', label: 'publishes at least once' },
  ],
};

const waitingRoom: Diagram = {
  title: 'a million buyers, a waiting room and one stock row',
  caption: 'The waiting room and Redis reduce the load. The row still decides who gets a console.',
  rows: ['buyers', 'servers*4 .*3 redis*3', 'stock'],
  boxes: {
    buyers: { name: 'A million buyers', note: 'queue in a waiting room' },
    servers: { name: 'Many app servers', look: 'a' },
    redis: { name: 'Redis count', look: 'store', note: 'at 0: sold out' },
    stock: { name: 'One stock row', look: 'store', check: 'subtract only where stock > 0' },
  },
  arrows: [
    { step: 1, from: 'buyers', to: 'servers', label: 'under 200 a second get in' },
    { step: 2, from: 'servers', to: 'redis', label: 'counts down' },
    { step: 3, from: 'servers', to: 'stock', label: 'about 1,000 reach the row' },
  ],
};

const ttl: Diagram = {
  title: 'what a TTL must cover, from left to right',
  caption: 'In the worst case, the holder freezes just before a renewal is due.',
  rows: ['start .*2 end', 'ttl', 'period*10 pause*4 rest*0.5', '. small*2'],
  isBar: true,
  boxes: {
    start: { name: 'Last renewal', look: 'words' },
    end: { name: 'Lease ends', look: 'words' },
    ttl: { name: 'Shortest TTL: a little over 14 s', check: 'the next renewal arrives before the lease ends' },
    period: { name: 'Renewal interval', note: '10 s', of: 'a' },
    pause: { name: 'Longest pause', note: '4 s', of: 'a', blank: 'name' },
    rest: { name: '+' },
    small: { name: '+ round trip and clock margin', note: 'a fraction of a second', look: 'words' },
  },
  arrows: [{ from: 'start', to: 'end', label: 'time' }],
};

const watches: Diagram = {
  title: 'three clients in a ZooKeeper lock’s queue',
  caption: 'When A releases the lock, only B wakes up.',
  rows: ['. a*4 .', '. b*4 .', '. c*4 .'],
  boxes: {
    a: { name: 'Client A’s znode, number 1', check: 'the lowest holds the lock', look: 'a' },
    b: { name: 'Client B’s znode, number 2', look: 'b' },
    c: { name: 'Client C’s znode, number 3', look: 'c' },
  },
  arrows: [
    { from: 'b', to: 'a', label: 'B watches', blank: 'arrow' },
    { from: 'c', to: 'b', label: 'C watches', blank: 'arrow' },
  ],
};

const majorities: Diagram = {
  title: 'two clients ask five Redis servers for a Redlock',
  caption: 'Both clients ask all five servers. Any two majorities share a server, so only one client gets three.',
  rows: ['a', 'n1 n2 n3*1.6 n4 n5', 'b'],
  boxes: {
    a: { name: 'Client A', note: '3 of 5, in time: holds the lock', look: 'a' },
    n1: { name: 'Redis 1', look: 'lock', of: 'a' },
    n2: { name: 'Redis 2', look: 'lock', of: 'a' },
    n3: { name: 'Redis 3', check: 'only if the key is absent', look: 'lock', of: 'a', blank: 'check' },
    n4: { name: 'Redis 4', look: 'lock', of: 'b' },
    n5: { name: 'Redis 5', look: 'lock', of: 'b' },
    b: { name: 'Client B', note: '2 of 5: releases, retries later', look: 'b' },
  },
  arrows: [
    ...['n1', 'n2', 'n3'].map((to) => ({ from: 'a', to, label: 'SET' })),
    ...['n4', 'n5'].map((to) => ({ from: 'a', to, label: 'SET', fails: 'taken' })),
    ...['n1', 'n2', 'n3'].map((to) => ({ from: 'b', to, label: 'SET', fails: 'taken' })),
    ...['n4', 'n5'].map((to) => ({ from: 'b', to, label: 'SET' })),
  ],
};

export const lessonDiagrams: Readonly<Record<string, Diagram>> = {
  'write-path': writePath,
  fencing,
  checkout,
  'seat-states': seatStates,
  'lock-service': lockService,
  split,
  saga,
  outbox,
  ttl,
  watches,
  majorities,
  'two-sides': twoSides,
  'waiting-room': waitingRoom,
};
