import fc from 'fast-check';
import { expect, test } from 'vitest';
import { targetOf } from '#content/attacks.ts';
import { designOfBlanks } from './blanks.ts';
import { type Design, describeDesign } from './design.ts';
import { designSchema } from './design-schema.ts';
import { designIn } from './hear.ts';

const hear = (text: string, before?: Design): Design =>
  designIn(targetOf('booking'), text, { points: [], mistakes: [] }, before);

test.each([
  ['SET seat NX PX 30000', 'Redis lock, 30 s, no check'],
  ['um i would use red lock with like a forty five second ttl', 'Redlock, 45 s, no check'],
  ['I renew every 5 s an etcd lease of half a minute.', 'etcd lock, 30 s, renewed, no check'],
  ['They get ten minutes to pay. I take a lock in Redis with no expiry.', 'Redis lock, no expiry, no check'],
  ['I wouldn’t use Redlock. A conditional update does it.', 'no lock, conditional write'],
  ['zoo keeper is overkill so a unique index', 'no lock, unique key'],
  ['A Redis lock; a conditional update buys us little.', 'Redis lock, no check'],
  ['ZooKeeper, and I check that I still hold the lock before I write.', 'ZooKeeper lock, check in the client only'],
  ['asdf', 'no lock, no check'],
])('“%s” is heard as: %s', (text, design) => {
  expect(describeDesign(hear(text))).toBe(design);
});

test.each([
  ['add a fencing token', 'Redis lock, 30 s, fencing token'],
  ['Fencing.', 'Redis lock, 30 s, fencing token'],
  ['INCR', 'Redis lock, 30 s, atomic counter'],
  ['make the ttl two minutes', 'Redis lock, 2 min, no check'],
  ['etcd instead of the Redis lock', 'etcd lock, 30 s, no check'],
  ['Drop the lock. Use a unique constraint.', 'no lock, unique key'],
  ['the lock is gone if it freezes for 40 seconds', 'Redis lock, 30 s, no check'],
])('“%s” mends a Redis lock to: %s', (text, design) => {
  expect(describeDesign(hear(text, hear('A Redis lock for 30 seconds.')))).toBe(design);
});

test('the quote is the learner’s own sentence', () => {
  expect(hear('Two may race. I’d take a Redis lock. Then I write.').said).toBe('I’d take a Redis lock');
});

test('the server accepts every design that is heard', () => {
  const word = fc.oneof(fc.constantFrom('etcd', 'ttl', '0', '9'.repeat(400), 'hours', 'ms', 'hundred'), fc.string());
  fc.assert(
    fc.property(fc.array(word), (words) => designSchema.safeParse(hear(`etcd ${words.join(' ')}`)).success),
    { seed: 15 },
  );
});

test('the template’s choices give a design, with a lease only for a lock', () => {
  const blanks = { ttlSeconds: 15, heartbeatSeconds: 5, fencing: 'seal' } as const;
  expect(describeDesign(designOfBlanks({ ...blanks, lock: 'etcd' }))).toBe('etcd lock, 15 s, renewed, fencing token');
  expect(describeDesign(designOfBlanks({ ...blanks, lock: 'atomic-counter' }))).toBe('no lock, atomic counter');
});
