// Which kinds of question a round asks.
import { expect, test } from 'vitest';
import { drills } from '#content/drills.ts';
import type { RoundAddress } from '#lib/quiz/address.ts';
import { isRight } from '#lib/quiz/round-state.ts';
import { questionById } from './bank.ts';
import { questionsOf, roundOf } from './round.ts';

const round = { seed: 5, count: 20, depth: 'staff', of: 'all', only: null, clock: false } as const;
const kindsOf = (kind: RoundAddress['kind']): readonly string[] => [
  ...new Set(questionsOf('all', kind).map(({ quiz }) => quiz.kind)),
];

test('a round asks the chosen kind, and an address without one has no drills', () => {
  expect(kindsOf('drills')).toEqual(['drill']);
  expect(kindsOf('histories')).toEqual(['trace']);
  expect(kindsOf('questions').filter((kind) => kind === 'drill' || kind === 'trace')).toEqual([]);
  expect(kindsOf('all')).toEqual(expect.arrayContaining(['single', 'drill', 'trace']));
  expect(kindsOf(undefined)).toContain('trace');
  expect(kindsOf(undefined)).not.toContain('drill');
});

test('every drill can be asked by its id, and is right only if each of its numbers is', async () => {
  for (const { id } of drills) {
    expect(questionById(id), id).toBeUndefined();
    const [question] = await roundOf({ ...round, only: [id] });
    const answers = question!.quiz.sum!.asked.map(({ answer }) => answer);
    expect(isRight(question!, answers), id).toBe(true);
    for (const at of answers.keys()) expect(isRight(question!, answers.with(at, -1)), id).toBe(false);
  }
});
