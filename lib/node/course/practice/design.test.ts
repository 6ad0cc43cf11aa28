// The design that the real reading finds in a text.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { attacked } from '#lib/practice/attack/attack.fixture.ts';
import { type Design, describeDesign, isLock } from '#lib/practice/attack/design.ts';
import { designSchema } from '#lib/practice/attack/design-schema.ts';
import { designIn, verdictOn } from './grader.fixture.ts';

const hear = (text: string): Design => designIn('booking', text);

test.each([
  ['SET seat NX PX 30000', 'Redis lock, 30 s, no check'],
  ['um i would use red lock with like a forty five second ttl', 'Redlock, 45 s, no check'],
  ['I renew every 5 s an etcd lease of half a minute.', 'etcd lock, 30 s, renewed every 5 s, no check'],
  ['They get ten minutes to pay. I take a lock in Redis with no expiry.', 'Redis lock, no expiry, no check'],
  ['I wouldn’t use Redlock. A conditional update does it.', 'no lock, conditional write'],
  ['zoo keeper is overkill so a unique index', 'no lock, unique key'],
  ['A Redis lock; a conditional update buys us little.', 'Redis lock, no check'],
  ['ZooKeeper, and I check that I still hold the lock before I write.', 'ZooKeeper lock, check in the client only'],
])('“%s” is heard as: %s', (text, design) => {
  expect(describeDesign(hear(text))).toBe(design);
});

test.each([
  ['booking', 'I would add monitoring, and look at the logs of the servers.', 'unread'],
  ['cache-stampede', 'Only one request rebuilds the list, and the others get the old copy.', 'unread'],
  [
    'flash-sale',
    'I take a Redis lock, read the stock and write it back. I’ve read about optimistic locking but never tried it.',
    'pause',
  ],
  ['flash-sale', 'One update subtracts a console only where the stock is below zero.', 'race'],
  [
    'transfer',
    'I lock the payee’s row with FOR UPDATE, read the payer’s balance with a plain select, and write back the difference.',
    'race',
  ],
  [
    'kubernetes-leader',
    'The create call carries an idempotency key made from the resource’s UID and the pod’s IP.',
    'race',
  ],
  ['booking', 'UPDATE seats SET owner = :me WHERE id = 7; then check rows affected = 1.', 'race'],
  ['booking', 'update seats set buyer=$1 where flight_id=$2 and seat_no=$3', 'race'],
  ['booking', 'UPDATE seats SET owner = :me WHERE id = 7 AND owner IS NULL; then check rows affected = 1.', 'holds'],
  ['transfer', 'Debit in one transaction, credit in another transaction. The debit is a conditional update.', 'unread'],
  [
    'long-job',
    'Lease 60s, renew every 20s. Each claim gets a fencing token, but the database never checks it.',
    'pause',
  ],
  [
    'long-job',
    'Lease 60s, renew every 20s. The fencing token is a random UUID and the store rejects lower tokens.',
    'pause',
  ],
  ['payments', 'Idempotency key = customer id, same on every retry.', 'unread'],
  ['payments', 'Idempotency key = customer id + order id, same on every retry.', 'holds'],
  ['payments', 'The retry doesn’t carry the same idempotency key.', 'restart'],
  [
    'lock-service',
    'I run seven servers with Raft, and the leader replies once two of them have stored the grant. The database refuses lower fencing tokens.',
    'minority',
  ],
  [
    'lock-service',
    'I run five servers with Raft. Each grant returns a rising number which the storage checks.',
    'holds',
  ],
  [
    'hotel-stay',
    'I add an EXCLUDE USING gist constraint on room_id WITH = and daterange(arrival, departure) WITH &&, so Postgres refuses an overlapping booking.',
    'holds',
  ],
])('%s: “%s” gets: %s', { tags: 'slow' }, (question, text, verdict) => {
  expect(verdictOn(question, text)).toBe(verdict);
});

test.each([
  [
    'flash-sale',
    'In one transaction I SELECT the stock row FOR UPDATE, check that it is above zero, lower it and commit.',
  ],
  ['transfer', 'Take an advisory lock on both accounts, then read the balance, check it and update both rows.'],
  ['booking', 'A Redis lock cuts contention. Then I select the seat FOR UPDATE, see that it is free, and sell it.'],
  ['flash-sale', 'Use SERIALIZABLE isolation: read the stock, check it, write it back. Conflicts abort and we retry.'],
  ['rate-limit', 'A Durable Object per customer reads the count, compares it with the limit and writes it back.'],
  ['hotel-stay', 'One actor per hotel checks all five nights and then writes the stay in one commit.'],
  ['flash-sale', 'Kafka partition per SKU, and its consumer reads the stock and writes it back.'],
  ['rate-limit', 'Token bucket in a Lua script: get the tokens, refill, take one if possible, set it back.'],
  ['cron', 'Start a Temporal workflow with the date as its workflow id. Temporal rejects a duplicate id.'],
  [
    'file',
    'No lock. Write manifest-000042.json with put-if-absent. If the number is taken, redo my change and try 43.',
  ],
])('%s: another right design holds: “%s”', { tags: 'slow' }, (question, text) => {
  expect(verdictOn(question, text)).toBe('holds');
});

test.each([
  ['cron', 'In a transaction, SELECT the schedule row FOR UPDATE, check last_run, set it to today and commit.'],
  ['file', 'Workers send their file lists to a single committer, which reads the manifest, adds them and writes it.'],
  ['rate-limit', 'A lock would only add latency to every call, so I would not use one.'],
  ['transfer', 'Check the balance before the transaction. Then lock both rows FOR UPDATE and move the money.'],
])('%s: a design that the words leave open is unread: “%s”', (question, text) => {
  expect(verdictOn(question, text)).toBe('unread');
});

test.each([
  ['booking', 'a Redis lock with a 30 s TTL', 'pause'],
  ['booking', 'check, then write', 'race'],
  [
    'booking',
    'Each server has one thread, so it handles requests one at a time: check the seat and then book it.',
    'race',
  ],
  ['transfer', 'I take an advisory lock on the transfer id, read the balance and write the new one.', 'race'],
  ['payments', 'One actor per order handles the messages, so it charges once. On a timeout it retries.', 'restart'],
])('%s: a weak design still breaks: “%s”', (question, text, threat) => {
  expect(verdictOn(question, text)).toBe(threat);
});

test('a counter in the store gives the tokens that Redis loses at a failover', { tags: 'slow' }, () => {
  const first = 'I take a Redis lease, and the leader sends an epoch with each write. The store refuses a lower epoch.';
  const counter =
    'The new leader increments the epoch in the metadata store itself, in a transaction, so two leaders can never get the same one.';
  expect(verdictOn('leader', first)).toBe('failover');
  const mended = designIn('leader', `${first} ${counter}`);
  expect(mended).toMatchObject({ lock: 'redis', check: 'store-token' });
  expect(attacked('leader', mended).kind).toBe('holds');
});

test.each([
  [
    'cache-stampede',
    'Put Varnish in front with ttl 60s and grace 10m. It sends a single background fetch per object and answers everybody from the graced copy meanwhile. If that fetch dies, the next hit starts another.',
  ],
  ['cache-stampede', 'The CDN keeps the page with a TTL of 30 seconds, so it expires by itself if a fetch crashes.'],
])('%s: an expiry alone is no lock: “%s”', (question, text) => {
  expect(isLock(designIn(question, text)?.lock ?? 'none')).toBe(false);
});

test('a check that the grader may have missed is not attacked as no check', () => {
  const text =
    'I take the Redis lock with SET NX PX 30000 and a random value, and renew it every 10 s while it is mine.';
  expect(verdictOn('redis-lock', text)).toBe('unread');
});

test('a lock does not get a product that the text lacks', () => {
  expect(designIn('cache-stampede', 'One server takes a lock with a TTL of 10 seconds.').lock).toBe('lease');
});

test('the server accepts every design that is heard', { tags: 'slow' }, async () => {
  const word = fc.oneof(
    fc.constantFrom('etcd', 'ttl', '0', '9'.repeat(400), 'hours', 'ms', 'hundred', 'renew every', '2 of 99 store it'),
    fc.string(),
  );
  await fc.assert(
    fc.property(fc.array(word), (words) => designSchema.nullable().safeParse(hear(`etcd ${words.join(' ')}`)).success),
    { seed: 15 },
  );
});
