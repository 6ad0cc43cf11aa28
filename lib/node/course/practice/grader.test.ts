// The grader with the real rubrics. These cases pin verdicts; `npm run bench -- --grader` measures accuracy.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { hear } from '#lib/practice/grader/hear.ts';
import { train } from '#lib/practice/grader/model.ts';
import { closes } from '#lib/practice/interview/gaps.ts';
import type { Heard } from '#lib/practice/rubric.ts';
import { hearAnswer, samplesOf } from './grader.ts';
import { allQuestions } from './questions.ts';
import { rubricOf } from './rubrics.ts';
import { strongAnswer } from './strong-answer.ts';

const sure = (heard: readonly Heard[]): string[] => heard.filter((one) => one.sure).map(({ id }) => id);
const dictated = (text: string): string => `um so ${text.toLowerCase().replace(/[.,:;?“”]/g, '')}`;

describe.each(allQuestions().map((question) => [question.id, question] as const))('%s', (id, question) => {
  const strong = strongAnswer(question).join('\n\n');

  test.each([
    ['typed', strong],
    ['dictated', dictated(strong)],
  ])('the strong answer has every point and no mistake, %s', (_, text) => {
    const { points, mistakes } = hearAnswer(id, text);
    expect(sure(points)).toEqual(question.points.map((point) => point.id));
    expect(sure(mistakes)).toEqual([]);
  });

  test('each strong reply answers its follow-up', () => {
    const open = [...question.points, ...question.mistakes].filter(
      (gap) => !closes(question, { text: gap.reply, hearing: hearAnswer(id, gap.reply, gap.id), corrections: {} }, gap),
    );
    expect(open.map((gap) => gap.id)).toEqual([]);
  });

  test.each(['I do not know.', 'That is a good question, and I would have to think about it.', 'It would be fine.'])(
    '“%s” answers no follow-up',
    (text) => {
      expect(question.points.flatMap((point) => sure(hearAnswer(id, text, point.id).points))).toEqual([]);
    },
  );

  test('reading the question aloud earns no point', () => {
    expect(sure(hearAnswer(id, question.prompt).points)).toEqual([]);
  });
});

test.each([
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
  ['cron', 'wrong-key', 'The key is the job and now().'],
  ['cron', 'deletes-row', 'The row is deleted when the job is done.'],
  ['rate-limit', 'separate-expire', 'I send INCR, then EXPIRE as a second command.'],
  ['rate-limit', 'read-then-write', 'I GET the count, compare it, and SET it.'],
  ['file', 'separate-check', 'I ask for the ETag, compare it, then do a plain put.'],
])('%s: names the mistake %s', (id, mistake, text) => {
  expect(sure(hearAnswer(id, text).mistakes)).toContain(mistake);
});

test.each([
  ['booking', 'In Spanner two-phase locking keeps it exclusive, and TrueTime orders the commits.'],
  ['booking', 'I lock both rows in id order to avoid deadlock and set a lock timeout.'],
  ['booking', 'People say you should keep the row locked while the customer pays, and that is wrong.'],
  ['booking', 'I would never hold the row lock while the customer pays.'],
  ['leader', 'Renewing it lets the TTL be short, while the epoch check covers GC pauses.'],
  ['leader', 'The new leader writes its epoch into the store before it reads.'],
  ['leader', 'Expiry is compared with the time of the database server.'],
  ['file', 'Losing the lock costs work, and the put with If-Match decides.'],
  ['payments', 'The row’s id goes to the provider as the request reference so that a repeat is recognised.'],
  ['payments', 'I do not send a fresh UUID for each attempt.'],
])('%s: finds no mistake in “%s”', (id, text) => {
  expect(sure(hearAnswer(id, text).mistakes)).toEqual([]);
});

test.each([
  ['booking', 'asdf'],
  ['leader', 'I would use a lease and renewal and an epoch and a monotonic clock and alerts on refused writes.'],
  ['booking', 'Conditional update, row count, unique constraint on flight and seat, hold, expiry, idempotency key.'],
  ['booking', 'I would not add a unique constraint on flight and seat.'],
  ['booking', 'A unique constraint on flight and seat is overkill.'],
  ['booking', 'A condition like a network failure is rare.'],
  ['payments', 'I would not send the provider an idempotency key.'],
  ['file', 'Redis is fast and we run version 7.'],
])('%s: gives no point for “%s”', (id, text) => {
  expect(sure(hearAnswer(id, text).points)).toEqual([]);
});

test('marks the everyday words that state a point', () => {
  const said = 'Put my name on the seat only if it is still empty, and see whether anything changed';
  const { points } = hearAnswer('booking', `We have two servers. ${said}. That is my plan.`);
  expect(points.find(({ id }) => id === 'conditional-update')).toMatchObject({
    sure: true,
    evidence: [{ text: said }],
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

test('learning again gives the same verdict', () => {
  const text = 'I lock both accounts in the order of their ids.';
  expect(hear(train(rubricOf('transfer'), samplesOf('transfer')), text)).toEqual(hearAnswer('transfer', text));
});

test('any text gets a score from 0 to 1, and evidence from its own words', () => {
  const piece = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.constantFrom('constructor', ...samplesOf('booking').map(({ text }) => text)),
  );
  fc.assert(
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
