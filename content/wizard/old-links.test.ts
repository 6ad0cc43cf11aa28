// released-outcomes.txt has every path of the first release, with what it recommended.

import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseAddress, wizardHref } from '#lib/wizard/address.ts';
import { type Page, pageOf } from '#lib/wizard/page.ts';
import type { Answers } from '#lib/wizard/tree.ts';
import { walk } from '#lib/wizard/walk.ts';
import { wizard } from '../wizard.ts';

const released = readFileSync(new URL('released-outcomes.txt', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => {
    const [query = '', recommended] = line.split(' ');
    return { query, recommended, answers: Object.fromEntries(new URLSearchParams(query)) };
  });

/** The advice that has been corrected since. */
const corrected: readonly (readonly [RegExp, string])[] = [
  [/condition&guarded=external/, 'idempotency-key'],
  [/^(?!.*waste).*run=(redis|other)/, 'store-lease'],
  [/waste&guarded=(rows|external|file)&run=sql/, 'best-effort-lease'],
  [/job&run=kubernetes/, 'cron-job'],
  [/wrong&guarded=counter/, 'conditional-update'],
];

const open = (query: string | Answers): Page => pageOf(wizard, parseAddress(wizard, new URLSearchParams(query)));
const follow = (answers: Answers): Page => open(new URL(wizardHref(wizard, answers), 'http://localhost').search);

it('every released outcome is still an outcome, and marks exactly the answers that were assumed', () => {
  expect(released).toHaveLength(102);
  for (const { query, recommended, answers } of released) {
    const page = open(query);
    const expected = corrected.find(([pattern]) => pattern.test(query))?.[1] ?? recommended;
    expect(page.kind === 'outcome' && page.candidate.id, query).toBe(expected);
    expect(parseAddress(wizard, new URLSearchParams(query)).notices, query).toEqual([]);
    for (const { question, source } of page.path)
      expect(source, query).toBe(question.id in answers ? 'chosen' : 'assumed');
  }
});

it('also with answers left over from other paths', () => {
  const paths = fc.array(fc.constantFrom(...released.map(({ answers }) => answers)), { minLength: 2, maxLength: 30 });
  fc.assert(
    fc.property(paths, (visited) => open(Object.assign({}, ...visited)).kind === 'outcome'),
    { numRuns: 1000 },
  );
});

it('a new walk with the same answers gets the new questions', () => {
  for (const { query, answers } of released) expect(follow(answers).kind, query).toBe(walk(wizard, answers).kind);
  expect(follow({ refuse: 'unique', guarded: 'rows' })).toMatchObject({ question: { id: 'hold' } });
});

it('an unfinished old link assumes nothing', () => {
  expect(open('refuse=condition&guarded=rows')).toMatchObject({ question: { id: 'hold' } });
});

it('changing one assumption keeps the others', () => {
  const { answers } = parseAddress(wizard, new URLSearchParams('refuse=unique&guarded=rows'));
  const page = follow({ ...answers, hold: 'think' });
  expect(page).toMatchObject({ candidate: { id: 'reservation' } });
  expect(page.path.map(({ source }) => source)).toEqual(['chosen', 'chosen', 'chosen', 'assumed']);
});
