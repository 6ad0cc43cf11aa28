import { expect, test } from 'vitest';
import { addDays, dayAt } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';
import { questionPrefix } from '../card.ts';
import { outlookOf } from './judged.ts';
import { fresh, start, today } from './session.fixture.ts';
import { startSession } from './session-state.ts';

/** After a right answer at `now` to a question that was missed at `start`, and `days` before the interview. */
function outlookAt(now: number, days: number): string {
  const day = dayAt(now, today.zone);
  const [entry] = fresh(`${questionPrefix}a`);
  const planned = { date: day.date, cards: [entry.card.id], since: start, interview: addDays(today.date, days) };
  return outlookOf(startSession([{ ...entry, missedAt: start }], now, day, {}, null, planned), true, now);
}

test('a retry names a time before the interview at which its mistake closes', () => {
  expect(outlookAt(start + 1, 5)).toBe('Get it right on a later day to close this mistake.');
  expect(outlookAt(start + 1, 1)).toBe('Get it right again tomorrow morning to close this mistake.');
  expect(outlookAt(start + dayMs, 1)).toBe('That closes this mistake.');
});

test('a retry on the day of the interview points to no later day', () => {
  expect(outlookAt(start + 1, 0)).toBe('You missed it earlier today, and now you have it right.');
});
