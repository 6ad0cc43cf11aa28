// Whatever a plan skips, no passage that it deals needs a skipped one: each term was explained, and each listing shown.
// @module-tag slow
import { expect, test } from 'vitest';
import { mainLessons, standaloneChapters } from '#content/path.ts';
import { sittingsOffered } from '#lib/plan/settings.ts';
import { keysReadIn, summary } from '#lib/plan/types.ts';
import { live } from '../server/plan/learner/life.fixture.ts';
import { lessonBySlug, quizzesOf } from './lessons.ts';
import { coreOf, dealtOf } from './path.ts';
import { bookOf, namedTooEarlyIn, patternOf, pieces, terms } from './reading-order.fixture.ts';

test('each term is defined once, except where a chapter can be read alone', () => {
  const defined = pieces.flatMap((piece) => (standaloneChapters.includes(piece.slug) ? [] : piece.terms));
  // Half an hour starts with Redis and skips the race, and Redis and fencing come before the chapter on retries.
  expect(defined.filter((term, at) => defined.indexOf(term) !== at)).toEqual([
    'distributed lock',
    'atomic',
    'conditional update',
    'idempotency key',
    'idempotency key',
  ]);
});

/** The chapter on SQL explains these names without italics. */
const isolationLevels = /read committed|repeatable read|serializable/i;

test('no quiz question of a chapter uses a term that only a later chapter explains', () => {
  const chapterOf = (term) => mainLessons.indexOf(pieces.find((piece) => piece.terms.includes(term)).slug);
  const taught = [
    ...terms.map((term) => [patternOf(term), chapterOf(term)]),
    [isolationLevels, mainLessons.indexOf('sql')],
  ];
  const early = mainLessons.flatMap((slug, at) =>
    quizzesOf(lessonBySlug(slug)).flatMap(({ id, question, options, why, remember }) => {
      const text = [question, why, remember, ...options.flatMap((option) => [option.text, option.why])].join(' ');
      return taught.flatMap(([pattern, chapter]) => (chapter > at && pattern.test(text) ? `${pattern} in ${id}` : []));
    }),
  );
  expect(early).toEqual([]);
});

test.each([
  ['the whole pages', pieces],
  ['the evenings', bookOf(mainLessons.flatMap(dealtOf))],
  ['the cores alone', bookOf(mainLessons.flatMap(coreOf))],
])('%s name no function, term or product too early', (_, book) => {
  expect(namedTooEarlyIn(book)).toEqual([]);
});

// `liveByRules` checks the same in the planner's tests, which have the other lengths and missed evenings.
test.each([
  ...[15, 25, 45, ...sittingsOffered].map((minutes) => [1, minutes]),
  ...[2, 3, 4, 5, 7].map((days) => [days, 45]),
  [5, 15],
  [5, 25],
  [10, 15],
])('%i evenings of %i minutes name no function, term or product too early', async (days, minutes) => {
  const { evenings } = await live({ days, minutes, level: 'senior', isFlawless: true });
  const read = keysReadIn(evenings.flatMap(({ plan }) => plan.tonight));
  // A sitting deals some summaries without their chapters. They name terms as a table of contents does.
  const isLoneSummary = (key) => key.endsWith(summary) && !coreOf(key.split('#')[0]).every((one) => read.includes(one));
  expect(namedTooEarlyIn(bookOf(read.filter((key) => days > 1 || !isLoneSummary(key))))).toEqual([]);
});
