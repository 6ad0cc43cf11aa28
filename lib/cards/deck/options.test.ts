import { expect, test } from 'vitest';
import { dayAt } from '#lib/day.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { dayMs } from '#lib/time.ts';
import { newMemory } from '../schedule/schedule.ts';
import { type CardChoice, type DeckCard, matching, traitsOf } from './choice.ts';
import { choiceWords } from './choice-words.ts';
import { type Filter, filtersOf } from './options.ts';
import { addToTally, emptyTally } from './tally.ts';

const now = Date.UTC(2026, 0, 1, 12);
const today = dayAt(now, 'UTC');
const lessons = allLessons();

/** Of the first ten lessons, in every state. */
const deck = allCards()
  .filter(({ lesson }) =>
    lessons
      .slice(0, 10)
      .map(({ slug }) => slug)
      .includes(lesson),
  )
  .map(
    (card, at): DeckCard => ({
      card: at % 3 === 0 ? { ...card, own: { gap: 0 } } : card,
      memory: at % 5 === 0 ? null : { ...newMemory(now), state: at % 4, due: now + ((at % 9) - 4) * dayMs },
      version: at % 5 === 0 ? 0 : 1,
      aside: at % 7 === 0,
      forgotten: at % 6 === 0,
    }),
  );

function filtersFor(choice: CardChoice): readonly Filter[] {
  const tally = emptyTally();
  const groupOf = (one: DeckCard) => ({ ...traitsOf(one, today), count: 1 });
  for (const part of [deck.slice(0, 30), deck.slice(30)]) {
    addToTally(tally, part.map(groupOf), matching(part, { words: choice.words }, today).map(groupOf), choice);
  }
  return filtersOf(tally, choice, lessons);
}

test.each<CardChoice>([
  {},
  { of: 'own' },
  { lesson: lessons[1]!.slug },
  { kind: 'number', state: 'later' },
  { words: 'lock', depth: 'senior' },
])('within %o the number beside each value is the number of cards that it shows', (choice) => {
  const filters = filtersFor(choice);
  expect(filters.map(({ name }) => name)).toEqual(['lesson', 'kind', 'depth', 'tag', 'state', 'of']);
  for (const { name, options } of filters) {
    expect(options.length).toBeGreaterThan(1);
    for (const { value, text } of options) {
      const shown = matching(deck, { ...choice, [name]: value }, today).length;
      const isBacklog = name === 'state' && ['due', 'soon'].includes(value);
      expect(text.endsWith(` (${shown})`), `${name} ${value}: ${text}`).toBe(!isBacklog);
    }
  }
});

test('offers the values that the deck has, and always the selected one', () => {
  const lesson = lessons.at(-1)!;
  const offered = (choice: CardChoice) =>
    filtersFor(choice)
      .find(({ name }) => name === 'lesson')!
      .options.map(({ value }) => value);
  expect(offered({})).toEqual(lessons.slice(0, 10).map(({ slug }) => slug));
  expect(offered({ lesson: lesson.slug })).toContain(lesson.slug);
});

test.each<[CardChoice, string]>([
  [{}, 'all your cards'],
  [{ of: 'own' }, 'your own cards'],
  [{ lesson: 'fencing' }, 'cards from “Fencing tokens”'],
  [{ state: 'soon' }, 'what is due in the next 3 days'],
  [{ state: 'new', lesson: 'fencing', depth: 'senior' }, 'new cards, from “Fencing tokens”, level “senior”'],
  [{ kind: 'cloze', tag: 'redis' }, 'cards, kind “Fill the gap”, tag “redis”'],
  [{ words: 'SET NX' }, 'cards, with the words “SET NX”'],
])('%o is described as “%s”', (choice, words) => {
  expect(choiceWords(choice, 'Fencing tokens')).toBe(words);
});
