// “No bug found” must not depend on how a lock is spelled, and no planted fault may get it.
// @module-tag slow
import { describe, expect, test } from 'vitest';
import { chance } from '#lib/seeded-random.ts';
import { realLocks } from './real-locks.fixture.ts';
import { faults, rewrites } from './rewrites.fixture.ts';
import { sampleLocks } from './sample-locks.fixture.ts';
import { surveyBudget } from './search/goals.ts';
import { firstVerdictOf } from './verdicts.fixture.ts';

const seed = 7;
const rightNames = ['node-redis-options', 'script-by-its-hash', 'define-once', 'polls-until-a-deadline'];
const watchdog = sampleLocks.find(({ name }) => name.startsWith('watchdog')).source.replace('(TTL * 1000)', 'TTL');
const locks = [
  ...realLocks.map((lock) => ({ ...lock, isRight: rightNames.includes(lock.name) })),
  ...sampleLocks,
  { name: 'watchdog', isRight: true, source: watchdog },
];

function rewritten(source, ...kinds) {
  const draw = chance(seed + source.length);
  const pick = (options) => options[draw(options.length)];
  return kinds.reduce((text, kind) => rewrites[kind](text, pick), source);
}

describe.each(locks.filter(({ isRight }) => !isRight))('the bug of $name', ({ source }) => {
  test('is found in another layout, with arrows and bare objects', () => {
    const text = rewritten(source, 'objects', 'arrows', 'formatting');
    expect(firstVerdictOf(text, surveyBudget).headline, text).toMatch(/^\d bug/);
  });

  // Names tell how to call a lock, so without them there may be no verdict.
  test('does not pass under other names', () => {
    const text = rewritten(source, 'names');
    expect(firstVerdictOf(text, surveyBudget).headline, text).not.toMatch(/No bug found|SyntaxError|ReferenceError/);
  });
});

describe.each(locks.filter(({ isRight }) => isRight))('the right lock $name', ({ source }) => {
  test('passes in another layout', () => {
    expect(firstVerdictOf(rewritten(source, 'objects', 'arrows', 'formatting'), surveyBudget).headline).toBe(
      'No bug found',
    );
  });

  const planted = Object.keys(faults).filter((name) => !name.includes('renewal') || source === watchdog);
  test.each(planted)('does not pass with %s', (name) => {
    const text = rewritten(faults[name](source), 'formatting');
    expect(firstVerdictOf(text).headline, text).not.toMatch(/No bug found|SyntaxError|ReferenceError/);
  });
});
