import { expect, test } from 'vitest';
import { type Help, helpAfter, nextQuestion, type Tried } from './help.ts';

const tried = (help: Help, at: number, more: Partial<Tried> = {}): Tried => ({
  attempts: 1,
  last: new Date(at),
  help,
  isWeak: false,
  ...more,
});
const ids = ['booking', 'cron', 'leader'];

test('help fades from the template to own words to a mock, and a weak answer gets no mock', () => {
  expect(helpAfter(undefined)).toBe('template');
  expect(helpAfter(tried('template', 1))).toBe('words');
  expect(helpAfter(tried('words', 1))).toBe('mock');
  expect(helpAfter(tried('words', 1, { isWeak: true }))).toBe('words');
  expect(helpAfter(tried('mock', 1, { isWeak: true }))).toBe('words');
});

test('a learner stays with their latest question until its mock, or for four attempts', () => {
  expect(nextQuestion(ids, {})).toBe('booking');
  expect(nextQuestion(ids, { booking: tried('words', 1), leader: tried('template', 2) })).toBe('leader');
  expect(nextQuestion(ids, { booking: tried('mock', 1) })).toBe('cron');
  expect(nextQuestion(ids, { booking: tried('words', 1, { attempts: 4, isWeak: true }) })).toBe('cron');
});

test('when no question is new, the oldest comes again, but never one that the course has lost', () => {
  const all = { gone: tried('words', 0), booking: tried('mock', 3), cron: tried('mock', 1), leader: tried('mock', 2) };
  expect(nextQuestion(ids, all)).toBe('cron');
});
