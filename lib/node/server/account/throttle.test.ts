// Slows down guessing, for each e-mail and with time. The time is an argument, so the tests need not wait.
import { expect, test } from 'vitest';
import { clearTries, isThrottled, recordTry } from './throttle.ts';

const quarter = 15 * 60_000;
const start = Date.UTC(2026, 0, 1);

/** Ten tries, one a second. */
function tenTries(key: string): void {
  for (let at = 0; at < 10; at += 1) recordTry(key, start + at * 1_000);
}

test('nine tries are free, and after the tenth all are refused', () => {
  for (let at = 0; at < 9; at += 1) recordTry('nine', start);
  expect(isThrottled('nine', start)).toBe(false);
  recordTry('nine', start);
  expect(isThrottled('nine', start)).toBe(true);
});

test('one more try is allowed when the oldest one is a quarter of an hour old', () => {
  tenTries('patient');
  expect(isThrottled('patient', start + quarter - 1)).toBe(true);
  expect(isThrottled('patient', start + quarter)).toBe(false);
  recordTry('patient', start + quarter);
  expect(isThrottled('patient', start + quarter)).toBe(true);
});

test('tries for one e-mail do not block another', () => {
  tenTries('attacked');
  expect(isThrottled('bystander', start + 10_000)).toBe(false);
});

test('the right password clears all tries', () => {
  tenTries('owner');
  clearTries('owner');
  expect(isThrottled('owner', start + 10_000)).toBe(false);
});

test('a flood of invented e-mails does not use more and more memory, and the oldest are forgotten first', () => {
  tenTries('early');
  for (let at = 0; at < 10_001; at += 1) recordTry(`flood-${at}`, start + 10_000);
  expect(isThrottled('early', start + 10_000)).toBe(false);
});
