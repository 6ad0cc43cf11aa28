// The parts of the reading that need no model.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { amountsIn } from '../language/amounts.ts';
import { parse, stanceAt } from '../language/stance.ts';
import { wordsOf } from '../language/words.ts';
import { subjectsIn } from './subjects.ts';

describe('the stance of a word', () => {
  test.each([
    ['used', 'We use a token.'],
    ['used', 'It is not fast, but it has a token.'],
    ['used', 'Not only a token helps, but also a lease.'],
    ['used', 'Put a unique index on (flight, seat, token) in bookings.'],
    ['used', 'Requests without the lock are given a token.'],
    ['used', 'no lock just a token'],
    ['used', 'The store does not accept a write unless its token is current.'],
    ['used', 'It writes only if the token has not changed.'],
    ['used', 'With a token it cannot be sold twice.'],
    ['used', 'UPDATE jobs SET done = ? WHERE token = ?'],
    ['rejected', 'There is no token.'],
    ['rejected', 'We don’t check the token.'],
    ['rejected', 'The token isn’t checked.'],
    ['rejected', 'A lock instead of a token'],
    ['rejected', 'I wouldn’t use a lock or a token.'],
    ['rejected', 'A token is overkill.'],
    ['rejected', 'We had a token once but we removed it.'],
    ['rejected', 'I send a token, wait, no, a version.'],
    ['asked', 'What is a token?'],
    ['asked', 'how does a token work'],
    ['asked', 'A token?'],
    ['mentioned', 'I have read about the token.'],
    ['mentioned', 'Some people say a token solves it.'],
    ['mentioned', 'Lease, heartbeat, token, epoch, quorum, saga.'],
  ])('is %s in “%s”', (stance, text) => {
    const parsed = parse(text);
    expect(
      stanceAt(
        parsed,
        parsed.words.findIndex((word) => word.text === 'token'),
      ),
    ).toBe(stance);
  });
});

test.each([
  ['SET key id NX PX 30000', 'lease 30'],
  ['- 60s lease + heartbeat every 20s', 'lease 60, renewal 20'],
  ['I renew every 5 s an etcd lease of half a minute.', 'renewal 5, lease 30'],
  ['a forty five second ttl renewed every fifteen', 'lease 45, renewal 15'],
  ['The lease is 8000 ms, and we refresh it twice a minute.', 'lease 8, renewal 30'],
  ['The leader holds a 15 second Lease and renews it every 60 seconds.', 'lease 15, renewal 60'],
  ['60s lease, heartbeat every 20s, checkpoint every 5 minutes', 'lease 60, renewal 20'],
  ['I renew a 30 second lease, and a sweeper requeues jobs every 2 minutes.', 'lease 30'],
  ['The cache is refreshed every minute under a lock with a 10 second TTL.', 'lease 10'],
  ['a five-second lease with a two-minute heartbeat', 'lease 5, renewal 120'],
  ['We once renewed every 60s on a 30s lease. Now the lease is 90 s.', 'lease 90'],
  ['A TTL of 2 min. The job takes about an hour.', 'lease 120, work 3600'],
  ['The hold expires after ten minutes, and a second worker waits 5 seconds.', ''],
  ['I would not use a TTL of one hour.', ''],
  ['I run seven servers, and the leader replies once two of them have stored the grant.', 'quorum 2, servers 7'],
  ['A grant counts when 3 of 5 have it.', 'quorum 3, servers 5'],
  ['Five nodes; we reply once two followers have stored it.', 'quorum 3, servers 5'],
  ['The log survives the loss of two of the five servers that store it.', ''],
])('the numbers of “%s” are: %s', (text, amounts) => {
  expect(
    amountsIn(parse(text))
      .map(({ amount }) => `${amount.role} ${amount.value}`)
      .join(', '),
  ).toBe(amounts);
});

test.each([
  ['The idempotency key is made from the UID and the pod’s IP.', 'idempotency-key: host'],
  ['The idempotency key is the job id, not the attempt number.', ''],
  ['UNIQUE(flight, seat, customer_id)', 'unique-key: customer,seat'],
  ['The fencing token is a random UUID.', 'fencing-check: random'],
  ['I subtract one only where the stock is below zero.', 'conditional-write: reversed condition'],
  ['The store refuses any higher epoch.', 'fencing-check: reversed condition'],
  ['The store refuses any lower epoch.', ''],
])('“%s” applies to: %s', (text, about) => {
  expect(
    subjectsIn(parse(text), [])
      .map((one) => `${one.idea}: ${one.about}`)
      .join(),
  ).toBe(about);
});

const piece = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 6 }),
  fc.constantFrom(
    ...'not no if , . ? \n - -> 1. 30 s ttl every of five wait sorry café don’t ≥ ≠ um constructor'.split(' '),
  ),
);
const text = fc.array(piece, { maxLength: 25 }).map((pieces) => pieces.join(' '));

test('any text is parsed into words that lie in it in order, each with one mood', async () => {
  await fc.assert(
    fc.property(text, (given) => {
      const parsed = parse(given);
      const { words, moods, clauses } = parsed;
      expect(moods).toHaveLength(words.length);
      expect(clauses.reduce((sum, { from, to }) => sum + to - from, 0)).toBe(words.length);
      expect(
        words.every(({ start, end }, at) => start >= (words[at - 1]?.start ?? 0) && start < end && end <= given.length),
      ).toBe(true);
      expect(amountsIn(parsed).every(({ amount }) => Number.isFinite(amount.value))).toBe(true);
    }),
  );
});

test('every Unicode form of a text has the same words', async () => {
  const bare = (given: string) => wordsOf(given).map(({ text, gap, asks }) => [text, gap, asks]);
  await fc.assert(
    fc.property(text, fc.constantFrom('NFC', 'NFD', 'NFKC', 'NFKD'), (given, form) => {
      expect(bare(given.normalize(form))).toEqual(bare(given));
    }),
    { numRuns: 500 },
  );
});
