import { expect, test } from 'vitest';
import { targets } from '#content/attacks.ts';
import { lockTools, meanings } from '#lib/practice/attack/meanings.ts';
import { allLessons } from '../lessons.ts';
import { allIdeas, readIdeas } from './ideas.ts';
import { allQuestions } from './questions.ts';

const ideas = allIdeas();
const ids = ideas.map(({ id }) => id);

test('each idea names a section that exists, and cards that exist', () => {
  const sections = allLessons().flatMap(({ slug, headings }) => headings.map(({ anchor }) => `${slug}#${anchor}`));
  const cards = allLessons().flatMap((lesson) => lesson.cards.map(({ id }) => id));
  const ofPoints = allQuestions().flatMap(({ id, points }) => points.map((point) => `practice-${id}-${point.id}`));
  expect(ideas.filter(({ section }) => !sections.includes(section))).toEqual([]);
  expect(ideas.filter((idea) => idea.cards.length === 0)).toEqual([]);
  expect(ideas.flatMap((idea) => idea.cards).filter((id) => ![...cards, ...ofPoints].includes(id))).toEqual([]);
});

test('ids are distinct, and every one that is referred to exists', () => {
  const referred = [
    ...ideas.flatMap(({ undoes, contradicts, opposites }) => [...undoes, ...contradicts, ...opposites]),
    ...[lockTools, meanings, ...Object.values(targets).map(({ means }) => means)].flatMap(Object.keys),
  ];
  expect(new Set(ids).size).toBe(ids.length);
  expect(referred.filter((id) => !ids.includes(id))).toEqual([]);
});

test('a term is a pattern, and a tool has one', () => {
  for (const { id, kind, terms } of ideas) {
    expect(terms.length > 0 || kind !== 'tool', id).toBe(true);
    for (const term of terms) expect(new RegExp(term).test(''), term).toBe(false);
  }
});

test('a bad list is refused with its place', () => {
  const file = 'sound: [{ id: a, name: A, section: leases, cards: [] }]\nmistake: []\ntool: []';
  expect(() => readIdeas(file)).toThrow(/ideas.yaml: .*lesson#anchor.*sound\[0\].section/s);
});
