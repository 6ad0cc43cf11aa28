import { expect, test } from 'vitest';
import { chapters } from '#content/path.ts';
import { questionGroups } from './question-groups.ts';
import { allQuestions, questionById } from './questions.ts';

test('each practice question is in one of four groups', () => {
  expect(questionGroups).toHaveLength(4);
  expect(questionGroups.flatMap(({ ids }) => ids).sort()).toEqual(
    allQuestions()
      .map(({ id }) => id)
      .sort(),
  );
});

test('each chapter ends on a question that it teaches', () => {
  const ends = Object.fromEntries(chapters.map(({ lesson, question, related }) => [lesson, question ?? related]));
  const { 'common-mistakes': ofMistakes, ...others } = ends;
  for (const [lesson, id] of Object.entries(others)) expect(questionById(id).lessons, id).toContain(lesson);
  expect(questionById(ends['redlock-debate']).asks).toContain('why not Redlock?');
  // Common mistakes teaches no case of its own, so it returns to one that the chapters before it have taught.
  const before = Object.keys(ends).slice(0, Object.keys(ends).indexOf('common-mistakes'));
  expect(before).toEqual(expect.arrayContaining([...questionById(ofMistakes).lessons]));
  expect(ofMistakes).not.toBe(ends.redis);
});
