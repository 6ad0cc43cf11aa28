// The grader with the real rubrics. These cases pin verdicts; `npm run bench -- --grader` measures accuracy.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { closes } from '#lib/practice/interview/what-ifs.ts';
import { dictated, sure, turnOf } from './grader.fixture.ts';
import { hearAnswer } from './grader.ts';
import { allQuestions } from './questions.ts';
import { rubricOf } from './rubrics.ts';
import { samplesOf } from './samples.ts';
import { strongAnswer } from './strong-answer.fixture.ts';

/** Training moves single close verdicts, so these are rates over all questions. */
describe('of all questions', { tags: 'slow', timeout: 60_000 }, () => {
  const gapCount = (of: 'points' | 'mistakes') => allQuestions().flatMap((question) => question[of]).length;

  test.each([
    ['typed', (text: string) => text, 0.02],
    ['dictated', dictated, 0.05],
  ])('the strong answers have nearly every point and no mistake, %s', (_, form, maxMissed) => {
    const missed = allQuestions().flatMap((question) => {
      const { points, mistakes } = hearAnswer(question.id, form(strongAnswer(question).join('\n\n')));
      expect(sure(mistakes), question.id).toEqual([]);
      return question.points.filter(({ id }) => !sure(points).includes(id)).map(({ id }) => `${question.id} ${id}`);
    });
    expect(missed.length / gapCount('points'), missed.join(', ')).toBeLessThanOrEqual(maxMissed);
  });

  test('nearly every strong reply answers its follow-up', () => {
    const open = allQuestions().flatMap((question) =>
      [...question.points, ...question.mistakes]
        .filter((gap) => !closes(question, turnOf(question.id, gap.reply, gap.id), gap))
        .map(({ id }) => `${question.id} ${id}`),
    );
    expect(open.length / (gapCount('points') + gapCount('mistakes')), open.join(', ')).toBeLessThanOrEqual(0.03);
  });
});

describe.each(allQuestions().map((question) => [question.id, question] as const))('%s', (id, question) => {
  test.each(['I do not know.', 'That is a good question, and I would have to think about it.', 'It would be fine.'])(
    '“%s” answers no follow-up',
    (text) => {
      expect(question.points.flatMap((point) => sure(hearAnswer(id, text, point.id).points))).toEqual([]);
    },
  );

  test('“It fails and we lose the data.” answers at most one follow-up', () => {
    const text = 'It fails and we lose the data.';
    expect(
      question.points.filter((point) => closes(question, turnOf(id, text, point.id), point)).length,
    ).toBeLessThanOrEqual(1);
  });

  test('reading the question aloud earns no point', () => {
    expect(sure(hearAnswer(id, question.prompt).points)).toEqual([]);
  });
});

const faulty = [
  ['booking', 'lock-during-checkout', 'I hold the row lock for the ten minutes while the customer pays.'],
  ['booking', 'check-then-write', 'I SELECT whether the seat is free, then UPDATE it without a condition.'],
  ['booking', 'no-safeguard', 'I use Redis. A conditional update buys us little.'],
  ['payments', 'new-key', 'I send a fresh UUID for each attempt.'],
  [
    'payments',
    'call-in-transaction',
    'I call the provider inside the transaction. After a timeout I charge again with a new key.',
  ],
  ['payments', 'no-safeguard', 'I use ZooKeeper. An idempotency key adds only work.'],
  ['leader', 'check-then-write', 'It looks up its session first and then writes, and in between nothing can happen.'],
  ['leader', 'no-store-check', 'Comparing tokens is the job of the ensemble, the metadata store takes what it gets.'],
  ['leader', 'instant-takeover', 'When the coordinator dies, the next one leads in the same millisecond.'],
  ['transfer', 'separate-commits', 'The debit and the credit don’t go in one transaction.'],
  ['payments', 'new-key', 'The retry doesn’t carry the same idempotency key.'],
  ['redis-lock', 'slow-renewal', 'I use a TTL of 5 seconds. A watchdog renews it every 2 minutes.'],
  [
    'lock-service',
    'grants-without-majority',
    'I run seven servers, and the leader replies once two of them have stored the grant.',
  ],
  [
    'file',
    'lock-alone',
    'I’d just grab a Redis lock with a 30 second TTL, do the work and release it. That way only one worker can be in there at a time.',
  ],
  ['cron', 'wrong-key', 'The key is the job and now().'],
  ['cron', 'deletes-row', 'The row is deleted when the job is done.'],
  ['rate-limit', 'separate-expire', 'I send INCR, then EXPIRE as a second command.'],
  ['rate-limit', 'read-then-write', 'I GET the count, compare it, and SET it.'],
  ['file', 'separate-check', 'I ask for the ETag, compare it, then do a plain put.'],
] as const;

test('a plain mistake is named at least 9 times in 10', { tags: 'slow' }, () => {
  const missed = faulty.filter(([id, mistake, text]) => !sure(hearAnswer(id, text).mistakes).includes(mistake));
  expect(missed.length / faulty.length, missed.join('\n')).toBeLessThanOrEqual(0.1);
});

test.each([
  ['booking', 'In Spanner two-phase locking keeps it exclusive, and TrueTime orders the commits.'],
  ['booking', 'I lock both rows in id order to avoid deadlock and set a lock timeout.'],
  ['booking', 'People say you should keep the row locked while the customer pays, and that is wrong.'],
  ['booking', 'I would never hold the row lock while the customer pays.'],
  [
    'booking',
    'Locking the row for the whole checkout makes everybody else wait. You can’t do that for ten minutes, so I store a hold that runs out.',
  ],
  [
    'hotel-stay',
    'I add an EXCLUDE USING gist constraint on room_id WITH = and daterange(arrival, departure) WITH &&, so Postgres refuses an overlapping booking.',
  ],
  ['leader', 'Renewing it lets the TTL be short, while the epoch check covers GC pauses.'],
  ['leader', 'The new leader writes its epoch into the store before it reads.'],
  ['leader', 'Expiry is compared with the time of the database server.'],
  ['file', 'Losing the lock costs work, and the put with If-Match decides.'],
  ['payments', 'The row’s id goes to the provider as the request reference so that a repeat is recognised.'],
  ['payments', 'I do not send a fresh UUID for each attempt.'],
])('%s: finds no mistake in “%s”', (id, text) => {
  expect(sure(hearAnswer(id, text).mistakes)).toEqual([]);
});

const pointless = [
  ['booking', 'asdf'],
  ['leader', 'I would use a lease and renewal and an epoch and a monotonic clock and alerts on refused writes.'],
  ['booking', 'Conditional update, row count, unique constraint on flight and seat, hold, expiry, idempotency key.'],
  ['booking', 'I would not add a unique constraint on flight and seat.'],
  ['booking', 'A unique constraint on flight and seat is overkill.'],
  ['booking', 'A condition like a network failure is rare.'],
  ['payments', 'I would not send the provider an idempotency key.'],
  ['file', 'Redis is fast and we run version 7.'],
] as const;

test('keywords, denials and chatter earn next to no points', () => {
  const earned = pointless.flatMap(([id, text]) => sure(hearAnswer(id, text).points).map((one) => `${one}: ${text}`));
  const offered = pointless.flatMap(([id]) => rubricOf(id).points);
  expect(earned.length / offered.length, earned.join('\n')).toBeLessThanOrEqual(0.03);
});

test('marks the everyday words that state a point', () => {
  const said = 'Put my name on the seat only if it is still empty, and see whether anything changed';
  const { points } = hearAnswer('booking', `We have two servers. ${said}. That is my plan.`);
  expect(points.find(({ id }) => id === 'conditional-update')).toMatchObject({
    sure: true,
    evidence: [{ text: expect.stringMatching(/^(Put my name on the seat )?only if it is still empty.* changed$/) }],
  });
});

test('names a mistake among right points', () => {
  const { points, mistakes } = hearAnswer(
    'booking',
    'I’d let the database decide. One update sets the seat to held where it’s still free, and if one row changed it’s yours. While they pay I keep the row locked with select for update. And there’s a unique key on flight and seat.',
  );
  expect(sure(points)).toEqual(expect.arrayContaining(['conditional-update', 'unique-constraint']));
  expect(sure(mistakes)).toEqual(['lock-during-checkout']);
});

test.each([
  [
    'long-job',
    '- claim via SKIP LOCKED, commit\n- 60s lease + heartbeat\n- attempt number guards every write',
    'claim lease fence',
  ],
  ['redis-lock', 'SET key id NX PX 30000', 'atomic-acquire'],
  ['flash-sale', 'UPDATE stock SET n = n - 1 WHERE id = ? AND n > 0', 'decrement'],
])('%s: notes and code are answers: %s', (id, text, points) => {
  expect(sure(hearAnswer(id, text).points)).toEqual(expect.arrayContaining(points.split(' ')));
});

test('only an empty or unrelated text is sent back', () => {
  const isSentBack = (text: string) => hearAnswer('booking', text).tooLittle;
  expect(['', ' … ', 'asdf', 'My cat is asleep in the garden.'].filter((text) => !isSentBack(text))).toEqual([]);
  expect(['lock', 'redis, ttl, cas', 'I would ask the customers to be patient.'].filter(isSentBack)).toEqual([]);
});

test('another Unicode form, letter case or line ending gives the same verdict', () => {
  const text =
    'In the café’s app I don’t lock.\n- final update WHERE seat is free → 0 rows = taken\n- unique key on flight + seat';
  const verdict = (given: string) => {
    const { score, points, mistakes } = hearAnswer('booking', given);
    return [score, ...[...points, ...mistakes].map(({ id, sure }) => [id, sure])];
  };
  const forms = [
    text.normalize('NFD'),
    text.toUpperCase(),
    text.replaceAll('\n', '\r\n').replaceAll('’', "'").replace('→', '->'),
    text.replace(/[!-~]/g, (sign) => String.fromCharCode(sign.charCodeAt(0) + 0xfee0)),
    text.replaceAll(' ', '\u00a0').replace('fi', 'ﬁ').replace('update', 'up\u00adda\u200bte'),
  ];
  for (const form of forms) expect(verdict(form), form).toEqual(verdict(text));
});

test('a claim has its stance, what it applies to, its numbers and its words', () => {
  const text = 'I lock the payee’s row with FOR UPDATE. No Redlock. What is a fencing token? The TTL is 5 seconds.';
  expect(hearAnswer('transfer', text).claims).toEqual(
    expect.arrayContaining(
      [
        { idea: 'row-lock', stance: 'used', about: ['payee'] },
        { idea: 'redlock', stance: 'rejected', evidence: { start: 40, end: 50, text: 'No Redlock' } },
        { idea: 'fencing-check', stance: 'asked' },
        { idea: 'lease', amounts: [{ role: 'lease', value: 5, unit: 'seconds' }] },
      ].map((claim) => expect.objectContaining(claim)),
    ),
  );
});

test('a strong answer earns few points of other ideas on other questions', { tags: 'slow' }, () => {
  const pairs = allQuestions().flatMap((own) =>
    allQuestions()
      .filter((other) => other.id !== own.id)
      .map((other) => {
        const earned = sure(hearAnswer(other.id, strongAnswer(own).join('\n\n')).points);
        return other.points.filter(
          ({ id, idea }) => earned.includes(id) && !own.points.some((point) => point.idea === idea),
        );
      }),
  );
  expect(pairs.filter((points) => points.length >= 3).length / pairs.length).toBeLessThan(0.1);
});

test('any text gets a score from 0 to 1, and evidence from its own words', { tags: 'slow' }, async () => {
  const piece = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.constantFrom('constructor', ...samplesOf('booking').map(({ text }) => text)),
  );
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 4 }), (pieces) => {
      const text = pieces.join(' ');
      const { score, points, mistakes } = hearAnswer('booking', text);
      expect(score >= 0 && score <= 1).toBe(true);
      for (const quote of [...points, ...mistakes].flatMap(({ evidence }) => evidence)) {
        expect(quote.text).not.toBe('');
        expect(quote.text).toBe(text.slice(quote.start, quote.end));
      }
    }),
  );
});

test('quotes speech from one conjunction to the next', () => {
  const claim = 'and then before every write the coordinator just checks that it is still the leader';
  const text = `um so i would use et cd with a lease of thirty seconds renewed every ten and after a crash we wait up to thirty seconds ${claim} so the old one cannot do any damage`;
  expect(hearAnswer('leader', text).mistakes).toMatchObject([{ id: 'check-then-write', evidence: [{ text: claim }] }]);
});
