import { expect, test } from 'vitest';
import { searchFor } from './search.ts';

test.each([
  ['ecoute', 'Écoute'],
  ['écoute', 'E\u0301coute'],
  ['j’ai', "j'ai"],
  ["j'ai", 'J’ai'],
  ['j´ai', 'jʼai'],
  ['strasse', 'STRAẞE'],
  ['coeur', 'Cœur'],
  ['lodz', 'Łódź'],
  ['istanbul', 'İstanbul'],
  ['ΟΔΟΣ', 'οδόστρωμα'],
  ['еж', 'Ёж'],
  ['שלום', 'שָׁלוֹם'],
  ['"lease" 1-2', '“Lease”, 1–2'],
  ['redis', 'Ｒｅｄｉｓ'],
  ['nx set', '`SET` key `NX`'],
  ['a_b', 'a\\_b'],
  ['std::mutex', 'std:\u2060:mutex'],
])('“%s” finds “%s”', (words, text) => {
  expect(searchFor(words)(text)).toBe(true);
});

test.each([
  ['ecoute bien', 'Écoute'],
  ['a%b', 'a and b'],
  ['a.b', 'axb'],
  ['かき', 'かぎ'],
  ['하', '한'],
])('“%s” does not find “%s”', (words, text) => {
  expect(searchFor(words)(text)).toBe(false);
});
