// The choice of a lock: its template, and what the grader hears in answers that it has not learnt from. The answers
// are model-labelled.
// @module-tag slow
import { describe, expect, test } from 'vitest';
import { textOfAnswer } from '#lib/practice/template/whole-answer.ts';
import { dictated, sure } from './grader.fixture.ts';
import { hearAnswer } from './grader.ts';
import { questionById } from './questions.ts';

const id = 'which-lock';

test.each(questionById(id).answers)('the answer with $id opens with the classic template', (answer) => {
  const [choice, ...rest] = textOfAnswer(answer)
    .split('\n\n')[0]
    .split(/(?<=\.) /);
  expect(choice).toMatch(/^For .*, I’d use .* because correctness/);
  expect(rest).toEqual([
    'The lock would have a TTL of 30 seconds with heartbeat renewal every 10 seconds.',
    'For safety against GC pauses and clock drift, I’d use fencing tokens.',
    'The protected resource rejects operations with stale tokens.',
  ]);
});

describe.each([
  ['typed', (text: string) => text],
  ['dictated', dictated],
])('%s', (_, form) => {
  const heard = (text: string) => sure(hearAnswer(id, form(text)).points);

  test.each([
    'I’d pick etcd. A wrong invoice costs us far more than a couple of milliseconds. Ten second lease, refreshed every three. Every write includes the revision and the DB only applies it if that revision is not older than the last one. Redlock can’t hand me an increasing number and its guarantees hinge on clock behaviour.',
    'We can’t tolerate double writers, so I want a CP system like ZooKeeper even if it’s slower. Short TTL plus heartbeat. Both databases validate the fencing token on each write. As for Redlock, if one node’s clock moves forward the key expires early and somebody else gets the lock.',
    'I’d use etcd since it’s replicated with a proper protocol. Lease renewed every five seconds. Both databases track a generation for the bill and reject writes from previous generations. Redlock can’t give me generations.',
    'I’d have a table of leases in the main database, because that’s atomic, and we keep extending it. The writes in both databases are conditional on the owner’s generation, so an old one can’t change anything. Redlock depends on clocks.',
  ])('every point up to senior level is heard in “%s”', (text) => {
    expect(heard(text)).toEqual(['lock-choice', 'renewal', 'fencing', 'not-redlock']);
  });

  test('to say that Redlock’s token is random is no fault', () => {
    const text =
      'I’d use etcd for correctness. The databases reject stale tokens. Redlock’s token is just a random value, so it can’t order the holders.';
    const { mistakes, ways } = hearAnswer(id, form(text));
    expect([sure(mistakes), ways.filter(({ flaw }) => flaw)]).toEqual([[], []]);
  });

  test('a check in only one database is a flaw', () => {
    const text =
      'I’d use etcd for correctness. Only the first database checks the token, since each step writes there first.';
    expect(hearAnswer(id, form(text)).ways.filter(({ flaw }) => flaw)).toMatchObject([{ id: 'first-database' }]);
    expect(heard(text)).not.toContain('fencing');
  });

  test('to warn of a check in only one database is no fault', () => {
    const text =
      'Both databases reject stale tokens, because if only the first database checks the token a late write reaches the other.';
    expect(heard(text)).toContain('fencing');
  });

  test.each(['so I need no heartbeat', 'and I never renew it'])('“%s” is no renewal', (words) => {
    expect(heard(`I’d use etcd for correctness. The lock has a TTL of five minutes, ${words}.`)).not.toContain(
      'renewal',
    );
  });

  test('a tool without a reason is no choice', () => {
    expect(heard('I’d use etcd. The databases reject stale tokens.')).toEqual(['fencing']);
  });

  test.each([
    'I’d use etcd since correctness is key. Redlock has no fencing tokens, so a stale write can’t be rejected.',
    'ZooKeeper, because it uses consensus. Redlock lacks a fencing token with which the database would refuse an old holder.',
    'I’d use etcd because it’s consistent, and it has fencing tokens, unlike Redlock.',
    'I’d use etcd because correctness matters. For safety against GC pauses and clock drift, I’d use fencing tokens.',
    'I’d use etcd because correctness matters. etcd rejects the old worker because its lease is stale.',
    'I’d use etcd for correctness. The worker checks its token against etcd before every write.',
    'A lease row with an epoch in Postgres, durable. The heartbeat extends it only if the epoch matches.',
    'I’d use etcd for safety. Redlock doesn’t hand out a generation which both databases could compare in order to reject an older worker.',
  ])('no database checks a token in “%s”', (text) => {
    expect(heard(text)).not.toContain('fencing');
  });

  test.each([
    'I’d use etcd for correctness. The databases reject stale fencing tokens. I just don’t like Redlock.',
    'Not Redlock. I’d use etcd because correctness matters more than speed. Against clock drift I use fencing tokens, and the databases reject stale ones.',
    'I’d use etcd for correctness. I would not use Redlock. For safety against GC pauses and clock drift, I’d use fencing tokens. The protected resource rejects operations with stale tokens.',
    'I’d use etcd for correctness. Both databases reject stale tokens. I would not use Redlock because it takes more time to set up.',
    'I’d use etcd for correctness. Both databases reject stale tokens. Redlock would be just as good, since clocks are reliable.',
    'I’d use etcd for correctness. Kleppmann says Redlock is unsafe. Each token is a number.',
    'Redlock works well, clocks are fine in practice and it needs no fencing token. I’d take it.',
    'Redlock needs five servers and I don’t want to run them. A lease row is durable, and both databases reject a lower counter.',
  ])('no reason against Redlock is heard in “%s”', (text) => {
    expect(heard(text)).not.toContain('not-redlock');
  });
});
