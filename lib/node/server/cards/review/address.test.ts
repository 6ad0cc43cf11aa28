// A choice of cards can be written to an address and read back, and anything else there gives a message.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { cardKinds, depths } from '#lib/cards/card.ts';
import { type CardChoice, origins, states } from '#lib/cards/deck/choice.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { fromAddress, listAddress, maxLetters, studyAddress } from './address.ts';

const queryOf = (address: string) => Object.fromEntries(new URL(address, 'http://localhost').searchParams);

const choice: fc.Arbitrary<CardChoice> = fc.record(
  {
    words: fc.string({ minLength: 1, maxLength: maxLetters }).filter((words) => words === words.trim()),
    lesson: fc.constantFrom(...allLessons().map(({ slug }) => slug)),
    kind: fc.constantFrom(...cardKinds),
    depth: fc.constantFrom(...depths),
    tag: fc.constantFrom('redis', 'Anki::Größe&co'),
    of: fc.constantFrom(...origins),
    state: fc.constantFrom(...states),
  },
  { requiredKeys: [] },
);

test('every choice is the same after it was written to an address and read back, for the list and for a review', async () => {
  await fc.assert(
    fc.property(choice, (made) => {
      expect(fromAddress(queryOf(studyAddress(made)))).toMatchObject({ kind: 'choice', choice: made });
      const listed = fromAddress(queryOf(listAddress(made)));
      expect(listed).toEqual(Object.keys(made).length > 0 ? { kind: 'choice', choice: made } : { kind: 'nothing' });
    }),
  );
});

test('the whole deck can be chosen for a review, and an address without a choice has none', () => {
  expect(studyAddress({})).toBe('/review?of=all');
  expect(fromAddress({ of: 'all' })).toEqual({ kind: 'choice', choice: {} });
  expect(fromAddress({})).toEqual({ kind: 'nothing' });
  expect(fromAddress({ utm_source: 'x', __proto__: 'y' })).toEqual({ kind: 'nothing' });
});

test('empty fields of a form choose nothing', () => {
  const sent = { q: ' ', lesson: '', kind: '', depth: '', tag: '', state: 'due' };
  expect(fromAddress(sent)).toEqual({ kind: 'choice', choice: { state: 'due' } });
});

test.each([
  { lesson: 'nowhere' },
  { lesson: '__proto__' },
  { kind: 'poem' },
  { depth: 'ocean' },
  { tag: 'x'.repeat(201) },
  { state: 'asleep' },
  { of: 'none' },
  { q: 'x'.repeat(maxLetters + 1) },
  { state: ['due', 'new'] },
  { q: ['a', 'b'] },
])('%o cannot be followed, and the reason is a sentence', (query) => {
  expect(fromAddress(query)).toEqual({ kind: 'bad', why: expect.stringMatching(/^The .*\.$/) });
});

test('any address gives a choice, none, or a message', async () => {
  const value = fc.oneof(fc.string(), fc.array(fc.string()), fc.constant(undefined));
  const key = fc.constantFrom('q', 'lesson', 'kind', 'depth', 'tag', 'state', 'of');
  await fc.assert(
    fc.property(fc.dictionary(key, value), (query) => {
      expect(['nothing', 'choice', 'bad']).toContain(fromAddress(query).kind);
    }),
  );
});
