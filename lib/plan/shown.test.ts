import { expect, test } from 'vitest';
import { dateFault, defaultSettings } from './settings.ts';
import { currentStep, minutesLeft, type ShownEvening, type ShownStep, withEnded, withProgress } from './shown.ts';

const step = (minutes: number): ShownStep => ({
  kind: 'answer',
  id: 'a',
  title: '',
  name: '',
  about: '',
  href: '/',
  until: null,
  minutes,
  state: 'open',
  done: 0,
});
const evening: ShownEvening = { date: '2026-03-02', ends: 0, steps: [step(5), step(12), step(8)] };

test('the minutes of an evening go down as its steps are done, and reach 0 only at its end', () => {
  expect(minutesLeft(evening)).toBe(25);
  expect(minutesLeft(withProgress(evening, 0.5))).toBe(23);
  const first = withEnded(evening, 0, 'done');
  expect([currentStep(first), minutesLeft(first)]).toEqual([1, 20]);
  const over = withEnded(withEnded(first, 1, 'moved'), 2, 'done');
  expect([currentStep(over), minutesLeft(over)]).toEqual([-1, 0]);
  const almost = withProgress(withEnded(withEnded(evening, 0, 'done'), 1, 'done'), 1);
  expect(minutesLeft(almost)).toBe(1);
  expect(withEnded(first, 0, 'moved')).toEqual(first);
});

test('the time left never rises within a step, as when the findings follow a missed probe', () => {
  let answer: ShownEvening = { ...evening, steps: [step(8)] };
  const left = [0, 0.75, 0.4, 0.8, 0.95].map((done) => {
    answer = withProgress(answer, done);
    return minutesLeft(answer);
  });
  expect(left).toEqual([8, 2, 2, 2, 1]);
});

test('an impossible date gives a message, and today and a year from now are allowed', () => {
  const today = '2026-03-02';
  expect(['2026-03-02', '2027-03-02', defaultSettings(today).interview!].map((date) => dateFault(date, today))).toEqual(
    [null, null, null],
  );
  expect(dateFault('2026-03-01', today)).toBe('Choose today or later.');
  expect(dateFault('2027-03-03', today)).toBe('Choose a date within a year.');
  for (const odd of ['', '2026-02-30', '3/2/2026', '20260302']) expect(dateFault(odd, today)).toMatch(/^Choose a date/);
});
