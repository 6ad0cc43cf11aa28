import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { FindEntry } from './entry.ts';
import { createFinder } from './finder.ts';

const entry = (id: string, kind: FindEntry['kind'], title: string, text = '', words = ''): FindEntry => ({
  id,
  kind,
  title,
  text,
  words,
  href: `/${id}`,
});

const entries: readonly FindEntry[] = [
  entry('1', 'lesson', 'Fencing tokens', 'Your lock holder pauses.'),
  entry('2', 'heading', 'Where the number comes from', 'Fencing tokens'),
  entry('3', 'card', 'What is a fencing token?', 'A number that grows.'),
  entry('4', 'demo', 'A pause without a fence', ''),
  entry('5', 'question', 'SET NX PX: what does NX mean?', 'Only if there is none.'),
];
const find = await createFinder(entries);
const ids = (query: string) => find(query).entries.map(({ id }) => id);

describe('finding', () => {
  test('a lesson ranks above a card with the same title, and both above an entry that only mentions the words', () => {
    expect(ids('fencing token')).toEqual(['1', '3', '2', '4']);
  });

  test('finds words that are incomplete or misspelt by one letter', () => {
    expect(ids('fenc')).toEqual(expect.arrayContaining(['1', '3', '4']));
    expect(ids('fensing')).toContain('1');
    expect(ids('fecning')).toContain('1');
  });

  test('a question finds the same as its keywords', () => {
    expect(ids('what is a fencing token?')).toEqual(ids('fencing token'));
    expect(ids('the')).toEqual([]);
  });

  test('a word that no entry has hides nothing, and the entry with the most words comes first', () => {
    expect(ids('fencing bananas')).toEqual(ids('fencing'));
    expect(ids('set nx token')[0]).toBe('5');
  });

  test('one known word among unknown ones finds nothing', () => {
    expect(ids('bananas grow quickly overnight')).toEqual([]);
    expect(ids('xyzzy')).toEqual([]);
  });

  test.each([
    ['tradeoffs', 'Trade-offs'],
    ['trade offs', 'Trade-offs'],
    ['splitbrain', 'Split brain'],
    ['serialisable', 'Serializable'],
    ['idempotant', 'Idempotency'],
    ['etdc', 'etcd'],
  ])('“%s” finds “%s”', async (query, title) => {
    const finder = await createFinder([entry('1', 'lesson', title), entry('2', 'lesson', 'Clocks')]);
    expect(finder(query).entries.map(({ id }) => id)).toEqual(['1']);
  });

  test.each(['', '   ', '***', '<script>', '\\', '"'])('“%s” finds nothing', (query) => {
    expect(ids(query)).toEqual([]);
  });

  test('a word is found in each of its forms', () => {
    for (const form of ['pause', 'pauses', 'paused', 'pausing']) expect(ids(form), form).toEqual(['4', '1']);
  });

  test('misspellings count only if no entry has the word as typed', async () => {
    const near = await createFinder([
      entry('1', 'lesson', 'Strike'),
      entry('2', 'source', 'Other things', '', 'stripe'),
    ]);
    expect(near('stripe').entries.map(({ id }) => id)).toEqual(['2']);
    expect(near('striqe').total).toBe(2);
  });

  test('a word in a paragraph ranks below the same word in a title', async () => {
    const finder = await createFinder([
      entry('1', 'page', 'Clocks', '', 'herd crowd'),
      entry('2', 'source', 'The herd of hosts', ''),
      entry('3', 'drill', 'Waiting', 'a herd'),
    ]);
    expect(finder('herd').entries.map(({ id }) => id)).toEqual(['2', '3', '1']);
  });

  test('finds a lesson by words from different sections', async () => {
    const lesson = { ...entry('1', 'lesson', 'Clocks'), href: '/lessons/clocks' };
    const one = { ...entry('2', 'heading', 'Jumps', 'Clocks', 'daemon'), href: '/lessons/clocks#jumps' };
    const two = { ...entry('3', 'heading', 'Rates', 'Clocks', 'quartz'), href: '/lessons/clocks#rates' };
    const finder = await createFinder([one, two, lesson]);
    expect(finder('daemon quartz').entries).toEqual([lesson, one, two]);
  });

  test('counts all matches and shows the first 24', async () => {
    const finder = await createFinder(Array.from({ length: 61 }, (_, at) => entry(`${at}`, 'card', `Lease ${at}`)));
    const many = finder('lease');
    expect(many.entries).toHaveLength(24);
    expect(many.total).toBe(61);
  });

  test('accepts any text', async () => {
    await fc.assert(
      fc.property(fc.string(), (query) => {
        expect(find(query).entries.length).toBeLessThanOrEqual(24);
      }),
    );
  });
});
