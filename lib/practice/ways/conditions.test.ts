// Conditions in SQL, code and words, evaluated on rows.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from '../language/stance.ts';
import { conditionsIn } from './conditions.ts';
import { evaluate } from './expression.ts';

const debit = {
  names: { balance: 'balance|bal', amount: '\\$\\w+|amount|amt' },
  constants: {},
  rows: [
    { case: 'Ann has 1 and sends 100', values: { balance: 1, amount: 100 }, passes: false },
    { case: 'Ann has 100 and sends 30', values: { balance: 100, amount: 30 }, passes: true },
  ],
};
const seat = {
  names: { status: 'status', holder: 'holder', until: '\\w*until', free: 'free|available', held: 'held', now: 'now' },
  constants: { free: 0, held: 1, now: 100 },
  rows: [
    { case: 'The seat is free', values: { status: 0, holder: null, until: null }, passes: true },
    { case: 'Bob holds it', values: { status: 1, holder: 7, until: 160 }, passes: false },
  ],
};
const verdictOn = (text: string, rows = debit) =>
  conditionsIn(text, parse(text), rows)
    .map(({ flaw }) => flaw ?? 'right')
    .join() || 'unread';
const overdraws = 'Ann has 1 and sends 100: your condition lets that through.';

test.each([
  'UPDATE accounts SET balance = balance - :amt WHERE id = :payer AND balance >= :amt;',
  'update accounts a set balance = balance - $2\nwhere a.id = $1\n  and a.balance - $2 >= 0 returning balance',
  'The debit has `WHERE $1 <= balance`, and I check the row count.',
  'debit where NOT (balance < amount) and then credit',
  'I debit only if the balance is greater than or equal to the amount.',
  'if (from.balance < amount) throw new Error("no");',
  'debit WHERE BALANCE ≥ AMOUNT',
])('lets only a covered debit through: %s', (text) => expect(verdictOn(text)).toBe('right'));

test.each([
  'UPDATE accounts SET balance = balance - amount WHERE id = payer AND balance > 0, and I check the row count.',
  'the debit runs where balance >= 0 and i look at the row count',
  'I debit only if the balance is positive.',
  'Debit WHERE balance <= amount.',
  'Debit WHERE balance >= amount OR balance > 0.',
  'Debit WHERE balance <> 0',
])('finds the row that breaks it: %s', (text) => expect(verdictOn(text)).toBe(overdraws));

test.each([
  'I subtract first, and if balance < 0 I roll back.',
  'I debit where balance > 0 and the balance covers what she sends.',
  'Debit WHERE balance >= 80.',
  'Debit WHERE balance >= fee_for(kind).',
  'SELECT 1 FROM accounts WHERE balance >= amount',
  'I would never debit WHERE balance > 0.',
  'Debit WHERE id = :payer.',
])('gives no verdict where it cannot tell: %s', (text) => expect(verdictOn(text)).toBe('unread'));

test.each([
  ["UPDATE seats SET status = 'held' WHERE id = ? AND status = 'available'", 'right'],
  ['ConditionExpression: attribute_not_exists(holder) OR holdUntil < :now.', 'unread'],
  ['ConditionExpression: attribute_not_exists(holder) OR holdUntil < now', 'right'],
  ['claim it where holder IS NULL or held_until < now()', 'right'],
  ['claim it where holder IS NULL or held_until > now()', 'Bob holds it: your condition lets that through.'],
  ['claim it where held = false AND holder IS NULL', 'unread'],
  ['claim it where NOT held AND (holder IS NULL OR held_until < now())', 'unread'],
  ['claim it where holder is not null', 'The seat is free: your condition refuses that.'],
])('reads nulls, text and the time: %s', (text, verdict) => expect(verdictOn(text, seat)).toBe(verdict));

test('any text gives quotes from its own words, and never throws', { tags: 'slow' }, async () => {
  const piece = fc.oneof(
    fc.constantFrom(...'where if balance amount > >= = ( ) and or not 0 ? :x \' " . , \n constructor'.split(' ')),
    fc.string({ unit: 'binary', maxLength: 4 }),
  );
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 20, size: 'max' }), (pieces) => {
      const text = `where balance ${pieces.join(' ')}`;
      for (const { evidence } of conditionsIn(text, parse(text), debit))
        expect(text.slice(evidence.start, evidence.end)).toBe(evidence.text);
      expect(['number', 'boolean', 'object']).toContain(typeof evaluate(pieces.join(' '), { balance: 1 }));
    }),
    { numRuns: 500 },
  );
});

test('a formula reaches nothing but its values', () => {
  expect(evaluate('a - 2 > 4', { a: 7 })).toBe(true);
  for (const text of ['constructor.name', 'toString()', 'process.exit(1)', '"a"']) expect(evaluate(text, {})).toBeNaN();
  expect(evaluate('constructor', {})).toBeNull();
});
