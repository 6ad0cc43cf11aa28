// The statistics show only what the learner's history can fill.
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import type { StudyDay, StudyDays } from '#lib/cards/stats/days.ts';
import { Calendar } from './calendar.tsx';
import { Retention } from './retention.tsx';

const none = { passed: 0, of: 0 };
const yesterday: StudyDay = { reviews: 30, young: { passed: 20, of: 25 }, mature: none };

function statistics(days: StudyDays): string {
  const calendar = createElement(Calendar, { days, reviews: 30, today: '2027-03-31' });
  return renderToStaticMarkup(createElement(Retention, { days })) + renderToStaticMarkup(calendar);
}

test('a short history gets no calendar and no column for old cards, and 80% is not called close to 90%', () => {
  const html = statistics(new Map([[1, yesterday]]));
  expect(html).toContain('You recalled 80% of the cards that came back. The goal is 90%, but it is too early');
  expect(html).not.toMatch(/in the last year|Longer/);
});

test.each([60, 364, 2_000])('a history of %d days gets both, and the calendar has at most a year', (ago) => {
  const html = statistics(
    new Map([
      [1, yesterday],
      [ago, { reviews: 1, young: none, mature: { passed: 1, of: 1 } }],
    ]),
  );
  expect(html).toContain('Longer');
  expect(html).toContain(`aria-label="${ago < 365 ? '2 days' : '1 day'} with cards in the last year"`);
});
