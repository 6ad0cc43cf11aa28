// The right prediction is computed from the run, so it changes with the scenario.
import { describe, expect, test } from 'vitest';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import type { Scenario } from '#lib/lock/index.ts';
import { lessons } from '#lib/node/course/course.fixture.ts';
import { elements } from '#lib/node/course/mdx/mdx.ts';
import { type Posed, pose } from './prediction.ts';
import { questions } from './prediction-questions.ts';

const demo = (id: string): Scenario => {
  const found = scenarioById(id);
  if (!found) throw new Error(`no demo ${id}`);
  return found;
};

describe('the right option is what the run shows', () => {
  test.each([
    ['pause-no-fence', 'late-write', 'over'],
    ['pause-fence-writes', 'late-write', 'refused'],
    ['slow-packet', 'late-write', 'over'],
    ['pause-no-fence', 'final-value', '1'],
    ['blind-delete', 'foreign-delete', 'gone'],
    ['safe-delete', 'foreign-delete', 'kept'],
    ['crash-holder', 'after-crash', 'after-lease'],
    ['pause-fence-seal', 'believers', 'two'],
    ['seat-14a-locked-two', 'believers', 'one'],
    ['seat-14a-two', 'winner', 'both'],
    ['seat-14a-locked-two', 'winner', 'first'],
    ['seat-14a', 'tickets', 'all'],
    ['seat-14a-locked', 'tickets', 'one'],
    ['cron-two-clocks', 'effects', 'twice'],
    ['cron-unique-row', 'effects', 'once'],
    ['token-again', 'next-token', 'same'],
    ['charge-with-key', 'retry', 'confirmed'],
  ])('%s, %s: %s', (id, question, right) => {
    expect(pose(demo(id), question).right).toBe(right);
  });

  test('the same demo with tokens checked has another right answer', () => {
    const bare = pose(demo('pause-no-fence'), 'late-write');
    const fenced = pose(
      { ...demo('pause-no-fence'), resource: 'writes', script: demo('pause-fence-writes').script! },
      'late-write',
    );
    expect([bare.right, fenced.right]).toEqual(['over', 'refused']);
  });
});

test('a question needs a demo that checks its property, since the run would otherwise always say “no”', () => {
  const { 'one-believer': _, ...looked } = demo('pause-fence-seal').expect;
  expect(() => pose({ ...demo('pause-fence-seal'), expect: looked }, 'believers')).toThrow(
    'asks about one-believer, which the demo',
  );
});

describe('the questions of the course', () => {
  const asked = lessons.flatMap(({ slug, predictions }) => predictions.map((one) => ({ slug, ...one })));
  const posed: readonly (readonly [string, Posed])[] = asked.map(({ slug, demo: id, question }) => [
    `${slug}: ${id}, ${question}`,
    pose(demo(id), question),
  ]);

  test('every lesson with a demo asks for a prediction, or has a live demo to try', () => {
    const silent = lessons.filter(
      ({ demos, predictions, tree }) =>
        demos.length > 0 && predictions.length + elements(tree, 'Try', 'LiveDemo').length === 0,
    );
    expect(silent.map(({ slug }) => slug)).toEqual([]);
  });

  test('no question is asked about the same demo in two lessons, so each belongs to the cards of one lesson', () => {
    const keys = asked.map(({ demo: id, question }) => `${id} ${question}`);
    expect(keys).toEqual([...new Set(keys)]);
  });

  test.each(posed)('%s: two to four options in words that differ', (_name, one) => {
    expect(one.options.length).toBeGreaterThanOrEqual(2);
    expect(one.options.length).toBeLessThanOrEqual(4);
    expect(new Set(one.options.map(({ text }) => text)).size).toBe(one.options.length);
    expect(one.options.map(({ id }) => id)).toContain(one.right);
    expect(`${one.ask} ${one.told} ${one.options.map(({ text }) => text)}`).not.toMatch(/undefined|null|NaN| ’s/);
  });

  test('the answer is not always the same option', () => {
    const places = posed.map(([, { options, right }]) => options.findIndex(({ id }) => id === right));
    expect(new Set(places).size).toBeGreaterThan(1);
  });
});

describe('a question that does not fit is refused', { tags: 'slow' }, () => {
  test('an unknown one, with a list of the existing ones', () => {
    expect(() => pose(demo('slow-packet'), 'who-wins')).toThrow(/no question 'who-wins'; there are late-write/);
  });

  test('a question fits any demo that gives it exactly one right option', () => {
    let fits = 0;
    for (const scenario of scenarios) {
      for (const { id } of questions) {
        try {
          const { right, options } = pose(scenario, id);
          fits += 1;
          expect(options.map((option) => option.id)).toContain(right);
        } catch (refusal) {
          expect(String(refusal)).toMatch(/does not (fit|look at)|which the demo/);
        }
      }
    }
    expect(fits).toBeGreaterThan(20);
  });
});

test('the numbers of tickets rise', () => {
  const texts = (id: string): readonly string[] => pose(demo(id), 'tickets').options.map(({ text }) => text);
  expect(texts('seat-14a-conditional')).toEqual(['None', 'One', 'Two', 'More than two']);
  expect(texts('seat-14a')).toEqual(['None', 'One', 'More than one, fewer than 47', 'All 47']);
});
