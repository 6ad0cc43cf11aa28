import { assert, describe, expect, test } from 'vitest';
import { targetOf } from '#content/attacks.ts';
import { attacked } from './attack.fixture.ts';
import { attack } from './attack.ts';
import { type Design, emptyDesign, isLeased, locks } from './design.ts';
import type { Broken } from './result.ts';

function broken(question: string, design: Partial<Design>): Broken {
  const result = attacked(question, design);
  assert(result.kind === 'broken');
  return result;
}

test.each([
  [30, '40 seconds', '40 s'],
  [600, '14 minutes', '14 min'],
  [0.3, '400 milliseconds', '400 ms'],
])('a lease of %s s meets a freeze of %s', (leaseSeconds, spoken, short) => {
  const { question, story } = broken('booking', { lock: 'redis', leaseSeconds });
  expect(question).toBe(`Your server freezes here for ${spoken} and wakes up. What stops its sale?`);
  const text = story.captions.map(({ words }) => words).join(' ');
  expect(text).toContain(`A freezes for ${short}.`);
  expect(text).toMatch(/A’s lock expires after [^.]+. B gets the lock. B reads. B sells. A sells.$/);
});

test.each(locks.filter(isLeased))('neither renewal nor a look at the lock saves a paused holder of %s', (lock) => {
  expect(broken('leader', { lock, leaseSeconds: 15, renews: true, check: 'client' }).happened).toContain(
    'A froze after its check',
  );
});

test.each<[string, Partial<Design>, string]>([
  ['booking', { lock: 'mutex' }, 'sold twice'],
  ['booking', { lock: 'open-transaction', check: 'unique' }, 'waits for 10 minutes'],
  ['leader', { lock: 'redis', check: 'token' }, 'the same token'],
  ['payments', { lock: 'zookeeper' }, 'The retry looked like a new charge'],
  ['cron', { lock: 'redis', leaseSeconds: 60 }, 'Nothing told B'],
  ['rate-limit', { lock: 'redis', leaseSeconds: 5 }, 'lease of 5 seconds'],
  ['cache-stampede', { lock: 'redis', leaseSeconds: 'forever' }, 'waits forever'],
  ['redis-lock', { lock: 'redis' }, 'A deleted B’s lock'],
])('%s with %j breaks: %s', (question, design, words) => {
  expect(broken(question, design).happened).toContain(words);
});

test('a token is useless where the resource cannot check it', () => {
  expect(attacked('leader', { lock: 'etcd', check: 'token' })).toMatchObject({
    kind: 'holds',
    bounds: '2 clients at once, 1 pause of 40 s, 1 crash',
  });
  const result = attacked('payments', { lock: 'etcd', check: 'token' });
  expect(result.kind).toBe('broken');
  expect(result.ran).toContain('the provider does not check one');
});

test.each(locks.filter(isLeased))('a fenced %s breaks if it is renewed only when its lease ends', (lock) => {
  const { question, happened } = broken('leader', {
    lock,
    leaseSeconds: 10,
    renews: true,
    renewSeconds: 10,
    check: 'token',
  });
  expect(question).toContain('Your lease ends after 10 seconds, and its first renewal comes after 10 seconds.');
  expect(happened).toBe('B got the lock while A was healthy and still working.');
});

test('the engine runs with the stated quorum, renewal and length of the work', { tags: 'slow' }, () => {
  const service = (needs) => ({ lock: 'raft-log', check: 'token', quorum: { needs, of: 4 } }) as const;
  expect(broken('lock-service', service(2)).run.choices.options).toMatchObject({ replicas: 3, waitFor: 1 });
  expect(attacked('lock-service', service(3)).kind).toBe('holds');
  expect(broken('file', { lock: 'redis', leaseSeconds: 20, renews: true, renewSeconds: 7 }).run.choices.renew).toBe(
    7000,
  );
  expect(broken('cache-stampede', { lock: 'redis', leaseSeconds: 10, workSeconds: 45 }).question).toContain(
    'The work takes 45 seconds',
  );
});

test.each<[string, Partial<Design>, string]>([
  [
    'leader',
    { lock: 'etcd', renews: true, check: 'token' },
    'The metadata store refused A’s late write: token 2 is lower than 3.',
  ],
  ['booking', { check: 'conditional' }, 'A’s late sale was refused: its condition no longer held.'],
  ['cron', { check: 'unique' }, 'A’s late run was refused: the key was taken.'],
  ['payments', { check: 'idempotency-key' }, 'A’s late charge had the same key, so it had no effect.'],
  [
    'redis-lock',
    { lock: 'redis', check: 'owner' },
    'A’s release changed nothing: the lock is B’s now. The pause still costs a second render, which is harmless here.',
  ],
  ['transfer', { lock: 'sql' }, 'B waited for A, and then saw A’s debit.'],
  ['rate-limit', { check: 'atomic' }, 'A’s late write added to B’s, so both count.'],
  ['cache-stampede', { lock: 'redis' }, 'A’s lock expired after 30 seconds, and B took over.'],
])('the win of %s with %j is replayed: %s', { tags: 'slow' }, (question, design, happened) => {
  expect(attacked(question, design)).toMatchObject({ kind: 'holds', safeRun: { happened } });
});

test('tokens are drawn where they are checked, in a win and in a loss', () => {
  const texts = ({ story }) => story.labels.map(({ text }) => text);
  expect(texts(attacked('leader', { lock: 'etcd', check: 'token' }).safeRun)).toEqual(
    expect.arrayContaining(['A, token 2', 'B, token 3', 'refused: 2 < 3']),
  );
  expect(texts(broken('leader', { lock: 'redis', check: 'token' }))).toEqual(
    expect.arrayContaining([/^A, (token )?1$/, /^B, (token )?1$/].map((label) => expect.stringMatching(label))),
  );
});

test('a search that reaches its limit does not count as holding', () => {
  const searches = attack(targetOf('cache-stampede'), emptyDesign);
  searches.next();
  const { value } = searches.next({
    kind: 'unknown',
    stoppedBy: 'states',
    timing: 'corners',
    states: 1,
    depth: 1,
    queued: 1,
    faults: 0,
  });
  expect(value).toMatchObject({ kind: 'unknown' });
});

describe('a lock is attacked as its real library behaves', () => {
  test('a pause outlasts the two TTLs of a Consul session', () => {
    expect(attacked('leader', { lock: 'consul', leaseSeconds: 15 })).toMatchObject({ threat: 'pause' });
  });

  test.each(['zookeeper', 'etcd', 'consul', 'dynamodb'] as const)(
    'long work alone does not cost %s its lock',
    { tags: 'slow' },
    (lock) => {
      expect(attacked('file', { lock, leaseSeconds: 30 })).toMatchObject({ threat: 'pause' });
    },
  );

  test('a Kubernetes Lease may be renewed after two thirds of its length', () => {
    const design = { lock: 'kubernetes-lease', leaseSeconds: 15, renews: true, renewSeconds: 10 } as const;
    expect(attacked('leader', { ...design, check: 'token' }).kind).toBe('holds');
  });
});

test('the replayed win of an owner check draws the release that it speaks of', () => {
  const { safeRun } = attacked('redis-lock', { lock: 'redis', check: 'owner' });
  expect(safeRun.story.labels.map(({ text }) => text)).toEqual(
    expect.arrayContaining(['A tries to release', 'B keeps its lock']),
  );
});

describe('a design that holds is attacked again without its lock', () => {
  test.each<[string, Partial<Design>, string]>([
    ['booking', { lock: 'redis', check: 'conditional' }, 'the lock adds nothing but a dependency'],
    ['payments', { lock: 'etcd', check: 'idempotency-key' }, 'the lock adds nothing but a dependency'],
    ['cron', { lock: 'redlock', check: 'unique' }, 'the lock adds nothing but a dependency'],
    ['cron', { lock: 'lease-row', check: 'unique' }, 'it shows when its holder has crashed'],
    ['booking', { lock: 'redis', leaseSeconds: 600, check: 'conditional' }, 'away during checkout'],
    ['file', { lock: 'redis', check: 'conditional' }, 'it saves minutes of work'],
    ['transfer', { lock: 'sql' }, 'needs its lock: without it, one debit vanished'],
    ['redis-lock', { lock: 'redis', check: 'owner' }, 'makes a second render rare'],
  ])('%s with %j: %s', { tags: 'slow' }, (question, design, words) => {
    expect(attacked(question, design)).toMatchObject({ kind: 'holds', withoutLock: expect.stringContaining(words) });
  });

  test.each<[string, Partial<Design>]>([
    ['booking', { check: 'conditional' }],
    ['leader', { lock: 'etcd', check: 'token' }],
    ['transfer', { lock: 'sql', check: 'conditional' }],
    ['flash-sale', { lock: 'owner', check: 'conditional' }],
  ])('%s with %j has no lock to do without', (question, design) => {
    expect(attacked(question, design)).toMatchObject({ kind: 'holds', withoutLock: null });
  });
});

test.each<Partial<Design>>([{ lock: 'background-writer' }, { lock: 'single-flight' }, { check: 'token' }])(
  '%j is not attacked as something safer',
  (design) => {
    expect(attacked('booking', design).kind).toBe('unknown');
  },
);

test.each(['booking', 'leader', 'file'])(
  'in %s, a token holds only if it is stored before reading',
  { tags: 'slow' },
  (question) => {
    const lease = { lock: 'etcd', leaseSeconds: 30, renews: true, renewSeconds: 10 } as const;
    const told = ({ story }) => story.captions.map(({ words }) => words).join(' ');
    const lost = broken(question, { ...lease, check: 'write-token' });
    expect(lost.happened).toContain('B had only read, so A’s old token still passed');
    expect(told(lost)).toMatch(/B reads\. A \w+, token 2\. B \w+, token 3\.$/);
    const won = attacked(question, { ...lease, check: 'token' });
    expect(won.ran).toBe('etcd lock, 30 s, renewed every 10 s, fencing token, stored before reading.');
    expect(told(won.safeRun)).toMatch(/B reads, token 3\. A \w+, token 2, but is refused/);
  },
);
