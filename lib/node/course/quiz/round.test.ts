// The questions of a round on the real course: only from its lessons, no deeper than chosen, and the same every time.
import { describe, expect, test } from 'vitest';
import { depths } from '#lib/cards/card.ts';
import type { RoundAddress } from '#lib/quiz/address.ts';
import { lessonBySlug } from '../lessons.ts';
import { allQuestions, judgeAnswer, questionById } from './bank.ts';
import { firstLessons, roundOf } from './round.ts';

const plain = { seed: 7, count: 10, depth: 'staff', of: 'all', only: null, clock: false } as const;
const ids = async (round: Partial<RoundAddress> & { seed?: number } = {}) =>
  (await roundOf({ ...plain, ...round })).map(({ quiz }) => quiz.id);

describe('a round', () => {
  test('is the same each time, and different for another seed', async () => {
    expect(await ids()).toHaveLength(10);
    expect(await ids()).toEqual(await ids());
    expect(await ids({ seed: 8 })).not.toEqual(await ids());
    expect(await roundOf(plain)).toEqual(await roundOf(plain));
  });

  test('has only questions of its own lessons, and none deeper than chosen', async () => {
    for (const depth of depths) {
      for (const { quiz, lesson } of await roundOf({ ...plain, count: 20, depth, of: ['fencing', 'leases'] })) {
        expect(['fencing', 'leases']).toContain(lesson.slug);
        expect(depths.indexOf(quiz.depth)).toBeLessThanOrEqual(depths.indexOf(depth));
      }
    }
  });

  test('of missed questions has exactly these, with other histories', async () => {
    const only = ['history-pause-no-fence-safe', 'history-blind-delete-step'];
    const one = await roundOf({ ...plain, only });
    const two = await roundOf({ ...plain, seed: 8, only });
    expect(one.map(({ quiz }) => quiz.id).sort()).toEqual([...only].sort());
    const seeds = [...one, ...two].map(({ history }) => history?.seed);
    expect(new Set(seeds).size).toBe(4);
  });

  test('has no questions if the course has none for it', async () => {
    expect(await ids({ of: ['no-such-lesson', 'constructor'] })).toEqual([]);
    expect(await ids({ only: ['no-such-question', '__proto__'] })).toEqual([]);
  });

  test('on the first lessons is long enough for a learner who has read nothing', async () => {
    expect(firstLessons()).toHaveLength(3);
    expect((await ids({ of: firstLessons(), depth: 'mid' })).length).toBeGreaterThanOrEqual(8);
  });

  test('links each question to an existing heading', { tags: 'slow' }, async () => {
    const only = allQuestions().map(({ id }) => id);
    for (const { paragraph } of await roundOf({ ...plain, only, count: only.length })) {
      const [, slug, anchor] = /^\/lessons\/([a-z0-9-]+)(?:#(.+))?$/.exec(paragraph.href) ?? [];
      const lesson = lessonBySlug(slug ?? '');
      expect(lesson?.title).toBe(paragraph.title);
      if (anchor) expect(lesson?.headings.map((heading) => heading.anchor)).toContain(anchor);
    }
  });
});

describe('the server judges', () => {
  test('each question of a round in the same way as its page', async () => {
    for (const { quiz, history } of await roundOf({ ...plain, count: 20 })) {
      if (history) {
        expect(judgeAnswer(quiz.id, [history.seed, history.right])).toBe(true);
        expect(judgeAnswer(quiz.id, [history.seed, (history.right + 1) % history.options.length])).toBe(false);
      } else if (quiz.kind === 'single') {
        expect(judgeAnswer(quiz.id, [quiz.options.findIndex(({ correct }) => correct)])).toBe(true);
      }
    }
  });

  test('no malformed answers and no unknown questions', () => {
    const history = questionById('history-pause-no-fence-safe')!;
    for (const given of [[], [1], [1, 9], [-1, 0], [1.5, 0], [1, 0, 0], 3]) {
      expect(judgeAnswer(history.id, given)).toBe('no-answer');
    }
    expect(judgeAnswer('no-such-question', [0])).toBe('no-such-question');
  });
});
