// A learner who says what the chapter taught is credited, and never suspected of a mistake.
// @module-tag slow
import { describe, expect, test } from 'vitest';
import { chapters } from '#content/path.ts';
import { lessonBySlug } from '../lessons.ts';
import { elements, plainText } from '../mdx/mdx.ts';
import { hearAnswer } from './grader.ts';
import { questionById } from './questions.ts';

function judged(question: string, text: string): { readonly earned: string[]; readonly blamed: string[] } {
  const { points, mistakes, ways = [] } = hearAnswer(question, text);
  return {
    earned: points.flatMap(({ id, sure }) => (sure ? id : [])),
    blamed: [...mistakes, ...ways.filter(({ flaw }) => flaw)].map(({ id }) => id),
  };
}

describe.each(chapters.filter(({ question }) => question))('$lesson', ({ lesson, question }) => {
  const boxes = elements(lessonBySlug(lesson)!.tree, 'SayThis').map(plainText);

  test('no sentence to say is suspected of a mistake', () => {
    expect(boxes.flatMap((box) => judged(question, box).blamed)).toEqual([]);
  });

  test('the last sentence to say earns every mid-level point of the chapter’s question', () => {
    const { earned } = judged(question, boxes.at(-1)!);
    const missed = questionById(question)!.points.filter(({ id, level }) => level === 'mid' && !earned.includes(id));
    expect(missed.map(({ id }) => id)).toEqual([]);
  });
});

test.each(['lock', 'distributed lock'])('“so I don’t need a %s” gives up no safeguard', (lock) => {
  const text =
    'The rule is one ticket per seat. The database enforces it with a conditional update and a unique constraint, ' +
    `so I don’t need a ${lock}.`;
  expect(judged('booking', text).blamed).toEqual([]);
});

test('doing without the lock and the safeguard is still a mistake', () => {
  const text = 'I don’t need a lock, and a unique constraint is overkill. I just update the seat.';
  expect(judged('booking', text).blamed).toContain('no-safeguard');
});

// The answers are model-labelled.
test.each([
  [
    'booking',
    'no-lock-first conditional-update unique-constraint expiring-hold',
    'The rule is one ticket per seat. The database enforces it with a conditional update, where the seat is ' +
      'still free, and a unique constraint on flight and seat, so I don’t need a lock. When a step fails or ' +
      'repeats, I read the row to see who has the seat. The buyer gets a hold that expires after ten minutes.',
  ],
  [
    'booking',
    'no-lock-first conditional-update unique-constraint expiring-hold payment-order',
    'its a race, both read free before either writes. so put the check in the write, update where available = ' +
      'true and look at the row count. unique constraint on flight and seat too. no lock needed, the db refuses ' +
      'the second one. hold the seat 10 min with an expiry, then authorise, confirm, capture, each call with its ' +
      'own id',
  ],
  [
    'transfer',
    'one-transaction guarded-debit lock-order transfer-id database-suffices',
    'debit and credit in one transaction. select for update on both accounts, lowest id first so no deadlock, ' +
      'then check the balance. a transaction alone isnt enough, you get a lost update. phone picks a transfer id ' +
      'and i insert it with a unique constraint in the same transaction. no distributed lock, the db has the lock ' +
      'and the data',
  ],
  [
    'payments',
    'unknown-result same-key record-first resolve-unknown',
    'The rule is one charge per order. The provider enforces it with an idempotency key that is the same on ' +
      'every retry, so I don’t need a lock. When a step fails or repeats, a timeout means unknown, so I commit a ' +
      'pending row first and a recovery job repeats the call with the same key or asks for its status.',
  ],
  [
    'cron',
    'run-key lock-gap resume each-mail',
    'A lock only says not at the same time, and my rule is once per night, which needs a record. Each server ' +
      'tries to insert a row that is unique on the job and its scheduled time, and the one whose insert succeeds ' +
      'runs it. The row is a lease, so another server takes over after a crash. I record each invoice that I ' +
      'send, and a second attempt skips it.',
  ],
  [
    'lock-service',
    'lease-api owner-check majority-log majority-side resource-fences',
    'The API is openLease, renew, acquire, which returns a token, and release. A release names the token, so a ' +
      'late one frees nothing. Five servers in three zones share a Raft log and confirm a grant once three have ' +
      'it. The small side of a partition refuses. The token is the grant’s position in the log, and the callers’ ' +
      'databases must check it and refuse lower ones.',
  ],
  [
    'booking',
    'no-lock-first conditional-update',
    'For booking seats, the rule is one buyer per seat. The store enforces it with a conditional update, so I ' +
      'don’t need a lock. When a step fails or repeats, I read the row.',
  ],
  [
    'payments',
    'same-key',
    'For payments, the rule is one charge per order. The store enforces it with an idempotency key, so I don’t ' +
      'need a lock. When a step fails or repeats, I retry with the same key.',
  ],
])('an answer to %s in the chapter’s words earns %s', (question, points, text) => {
  expect(judged(question, text)).toEqual({ earned: expect.arrayContaining(points.split(' ')), blamed: [] });
});

test('the starter filled with row locks earns what it does without its conclusion', () => {
  const design = 'The store enforces it with SELECT FOR UPDATE on both accounts in id order, in one transaction';
  const { blamed, earned } = judged('transfer', `${design}, so I don’t need a distributed lock.`);
  expect(blamed).toEqual([]);
  expect(earned).toEqual(expect.arrayContaining(judged('transfer', `${design}.`).earned));
});
