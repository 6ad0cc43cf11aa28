import { afterAll, beforeAll, expect, test } from 'vitest';
import { targetOf } from '#content/attacks.ts';
import { drills } from '#content/drills.ts';
import { generalRules, rulesByCard } from '#content/misses/findings.ts';
import { breakPuzzles, repairPuzzles } from '#content/puzzles/index.ts';
import type { Miss } from '#lib/cards/miss.ts';
import { problemWith } from '#lib/cards/own-card.ts';
import { cardById } from '#lib/node/course/cards.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { cardOfRule } from '#lib/node/course/misses/course-card.ts';
import { missText } from '#lib/node/course/misses/miss-text.ts';
import { allQuestions as allPractice } from '#lib/node/course/practice/questions.ts';
import { allQuestions } from '#lib/node/course/quiz/bank.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { POST } from './route.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const press = (miss: object): Promise<Response> =>
  POST(new Request('http://localhost/api/misses', { method: 'POST', body: JSON.stringify(miss) }));

const oneQuizOfEachKind = new Map(allQuestions().map(({ quiz }) => [`${quiz.kind} ${quiz.ask}`, quiz]));
const misses: readonly Miss[] = [
  ...[...oneQuizOfEachKind.values()].map(({ id }): Miss => ({ kind: 'quiz', id, seed: 1 })),
  ...drills.map(({ id }): Miss => ({ kind: 'drill', id, seed: 3 })),
  ...[...breakPuzzles, ...repairPuzzles].map(({ id }): Miss => ({ kind: 'level', id })),
  ...allLessons().flatMap(({ predictions }) =>
    predictions.map(({ demo, question }): Miss => ({ kind: 'prediction', id: question, of: demo })),
  ),
  ...allPractice().flatMap(({ id: of }) => targetOf(of).threats.map((id): Miss => ({ kind: 'attack', id, of }))),
  ...allPractice()
    .slice(0, 1)
    .flatMap(({ id: of, points, mistakes }) =>
      [...points, ...mistakes].map(({ id }): Miss => ({ kind: 'follow-up', id, of })),
    ),
];

test('every puzzle, drill, prediction, attack and kind of question has a card, and equal questions have equal answers', {
  tags: 'slow',
}, () => {
  const answers = new Map<string, string>();
  for (const miss of misses) {
    const text = missText(miss)!;
    expect(text, miss.id).not.toBeNull();
    expect(problemWith(text), miss.id).toBeNull();
    expect(text.front + text.back, miss.id).not.toMatch(/undefined|NaN/);
    const [answer = ''] = text.back.split('\n');
    if (miss.kind === 'prediction') expect(text.front.split(' ').length, text.front).toBeLessThan(55);
    expect(answers.get(text.front) ?? answer, text.front).toBe(answer);
    answers.set(text.front, answer);
  }
});

test('the card of a missed question ends the answer before it gives the reason', () => {
  const { id, options } = allLessons()
    .flatMap(({ quizzes }) => quizzes)
    .find(
      ({ kind, options }) => kind !== 'order' && options.some(({ correct, text }) => correct && text === 'A mutex'),
    )!;
  const { why } = options.find(({ correct }) => correct)!;
  expect(missText({ kind: 'quiz', id })?.back).toBe(`A mutex.\n${why}`);
});

test('every fault that an earlier template found leads to a card of the course', () => {
  for (const id of [...generalRules, ...Object.values(rulesByCard).flat()])
    expect(cardById(cardOfRule('booking', id)!), id).toBeDefined();
});

test('an unknown miss makes neither a card nor a guest', async () => {
  for (const kind of ['quiz', 'drill', 'level']) expect((await press({ kind, id: 'constructor' })).status).toBe(404);
  for (const kind of ['prediction', 'point', 'follow-up', 'rule', 'attack'])
    expect((await press({ kind, id: 'x', of: 'booking' })).status).toBe(404);
  expect(await site.db.user.count()).toBe(0);
});

test('a second press makes no second card, and keeps the learner’s edit', { tags: 'slow' }, async () => {
  const { id: of, points } = allPractice()[0]!;
  const kinds = [
    ...new Map(misses.map((miss) => [miss.kind, miss])).values(),
    { kind: 'rule', id: 'ttl-long', of },
    { kind: 'point', id: points[0]!.id, of },
  ];
  for (const miss of kinds) await press(miss);
  await site.db.ownCard.updateMany({ data: { back: 'In my words' } });
  for (const miss of kinds) expect(await (await press(miss)).json()).toMatchObject({ kind: 'saved' });
  expect(await site.db.cardState.count()).toBe(8);
  expect(await site.db.ownCard.count({ where: { back: 'In my words' } })).toBe(6);
});

test.each([
  { kind: 'point', of: 'booking', id: 'conditional-update' },
  { kind: 'quiz', id: 'fencing-quiz-source' },
])('a $kind miss that is sent again without an id is stored once', async (miss) => {
  await press(miss);
  const stored = await site.everything();
  expect(await (await press(miss)).json()).toMatchObject({ kind: 'saved' });
  expect(await site.everything()).toEqual(stored);
});
