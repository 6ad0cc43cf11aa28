// Which question of an earlier chapter an evening asks.
import { expect, test } from 'vitest';
import { mainLessons } from '#content/path.ts';
import { depths } from '#lib/cards/card.ts';
import { added, minutesToAnswer, minutesToDo } from '../mdx/minutes.ts';
import { dealtOf } from '../path.ts';
import { questionById } from './bank.ts';
import { earlierQuestionOf } from './earlier.ts';

test.each(depths)('at level %s, each chapter after the first gets a fresh question within its minutes', (level) => {
  const reader = { level, read: new Set(mainLessons.flatMap(dealtOf)), asked: new Set<string>() };
  for (const slug of mainLessons.slice(1)) {
    const earlier = earlierQuestionOf(slug, reader);
    expect(mainLessons.slice(0, mainLessons.indexOf(slug)), slug).toContain(earlier?.lesson.slug);
    const replaced = questionById(earlier.replaces);
    expect(replaced).toMatchObject({ lesson: slug, quiz: { core: true } });
    expect(minutesToAnswer(earlier.quiz)).toBeLessThanOrEqual(
      minutesToAnswer(replaced.quiz) + minutesToDo(added.earlierQuestion),
    );
    expect(reader.asked).not.toContain(earlier.quiz.id);
    reader.asked.add(earlier.quiz.id);
  }
});

test('it is never about a chapter that a plan has left out, and a reference lesson gets none', () => {
  const reader = { level: 'senior', read: new Set(dealtOf('redis')), asked: new Set<string>() } as const;
  expect(earlierQuestionOf('scale', reader).lesson.slug).toBe('redis');
  for (const slug of ['seat-14a', 'redis', 'zookeeper']) expect(earlierQuestionOf(slug, reader)).toBeUndefined();
});
