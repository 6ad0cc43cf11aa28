// released-outcomes.txt has every path of the first release with what it recommended. After a blank line come the paths
// that were added later, and after another every path from before the opening question.

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseAddress, wizardHref } from '#lib/wizard/address.ts';
import { pageOf, type WizardPage } from '#lib/wizard/page.ts';
import type { Answers } from '#lib/wizard/tree.ts';
import { walk } from '#lib/wizard/walk.ts';
import { wizard } from '../wizard.ts';

const [first = [], later = [], general = []] = readFileSync(new URL('released-outcomes.txt', import.meta.url), 'utf8')
  .trim()
  .split('\n\n')
  .map((release) =>
    release.split('\n').map((line) => {
      const [query = '', recommended] = line.split(' ');
      return { query, recommended, answers: Object.fromEntries(new URLSearchParams(query)) };
    }),
  );

/** The advice that has been corrected since. */
const corrected: readonly (readonly [RegExp, string])[] = [
  [/(condition|nothing)&guarded=external/, 'idempotency-key'],
  [/^(?!.*waste).*run=(redis|other)/, 'store-lease'],
  [/waste&guarded=(rows|external|file)&run=sql$/, 'best-effort-lease'],
  [/job&run=kubernetes/, 'cron-job'],
  [/wrong&guarded=counter$/, 'conditional-update'],
];

const open = (query: string | Answers): WizardPage => pageOf(wizard, parseAddress(wizard, new URLSearchParams(query)));
const follow = (answers: Answers): WizardPage => open(new URL(wizardHref(wizard, answers), 'http://localhost').search);

it('every released outcome keeps its advice, also in the links on its page', { tags: 'slow' }, () => {
  expect(first).toHaveLength(102);
  expect(later).toHaveLength(182);
  for (const { query, recommended } of [...first, ...later]) {
    const expected = corrected.find(([pattern]) => pattern.test(query))?.[1] ?? recommended;
    const { answers, notices } = parseAddress(wizard, new URLSearchParams(query));
    for (const page of [open(query), open(`${query}&v=2`), follow(answers)])
      expect(page.kind === 'outcome' && page.candidate.id, query).toBe(expected);
    expect(notices, query).toEqual([]);
  }
});

it('every path from before the opening question keeps its advice, and each part of it asks the same next question', {
  tags: 'slow',
}, () => {
  expect(general).toHaveLength(414);
  for (const { query, recommended, answers } of general) {
    expect(open(query), query).toMatchObject({ candidate: { id: recommended } });
    const pairs = Object.entries(answers);
    for (const [at, [id]] of pairs.entries()) {
      const step = walk(wizard, Object.fromEntries(pairs.slice(0, at)));
      expect(step.kind === 'question' && step.question.id, query).toBe(at === 0 ? 'need' : id);
    }
  }
});

it('an address that asks for the first general question still shows it', () => {
  expect(open('ask=guarded')).toMatchObject({ question: { id: 'guarded' } });
});

it('an unfinished address from before the opening question is asked the newer questions', () => {
  const { answers } = parseAddress(wizard, new URLSearchParams('guarded=rows'));
  expect(follow({ ...answers, harm: 'deadlock' })).toMatchObject({ question: { id: 'cause' } });
});

it('answers left over from other paths still lead to an outcome', { tags: 'slow' }, async () => {
  const paths = fc.array(fc.constantFrom(...first.map(({ answers }) => answers)), { minLength: 2, maxLength: 30 });
  await fc.assert(
    fc.property(paths, (visited) => open(Object.assign({}, ...visited)).kind === 'outcome'),
    { numRuns: 1000 },
  );
});

it.each([
  ['refuse=unsure-yes-yes&guarded=unsure-no-yes-no', 'idempotency-key'],
  ['refuse=unsure-unsure-yes-yes&guarded=file&effects=assumed-none', 'conditional-put'],
  ['refuse=condition&guarded=counter&count=unsure-yes', 'atomic-counter'],
  ['refuse=condition&guarded=counter&count=unsure-unsure&regions=one', 'conditional-update'],
  ['refuse=unique&harm=nothing&guarded=job', 'unique-run'],
  ['refuse=no&harm=waste&guarded=cache&entry=token', 'single-flight'],
])('replies to simpler questions and unused answers keep their meaning in %s', (query, id) => {
  expect(open(query)).toMatchObject({ candidate: { id } });
});

it.each([
  ['refuse=no&harm=wrong&guarded=device&hold=work', 'epoch'],
  ['refuse=no&harm=wrong&guarded=input', 'length'],
  ['refuse=no&harm=nothing', 'guarded'],
  ['refuse=no&harm=nothing&guarded=external', 'twice key'],
  ['guarded=task&harm=wrong&hold=work', 'claims'],
  ['guarded=rows&harm=deadlock', 'cause'],
  ['refuse=unique&guarded=rows', 'harm hold regions'],
])('%s marks what it assumes: %s', (query, ids) => {
  const marked = open(query).path.filter(({ source }) => source === 'assumed');
  expect(marked.map(({ question }) => question.id)).toEqual(ids.split(' '));
});

it('"None of these" ends without advice, and its question can be asked again', () => {
  for (const query of ['guarded=unlisted', 'guarded=rows&harm=wrong&conflict=unlisted'])
    expect(open(query).kind).toBe('no-advice');
  expect(open('guarded=rows&harm=unlisted&ask=harm')).toMatchObject({ kind: 'question', question: { id: 'harm' } });
  expect(open('guarded=cache&entry=hot&harm=unlisted').kind).toBe('outcome');
});

it('an answer that is not offered after a change is asked again', () => {
  expect(open('guarded=role&harm=order&events=every')).toMatchObject({ kind: 'question', question: { id: 'harm' } });
});

it('a new walk is asked the new questions', () => {
  expect(open('guarded=device&harm=wrong&hold=work')).toMatchObject({ question: { id: 'epoch' } });
});

it('an unfinished old link asks the next question', () => {
  expect(open('refuse=no')).toMatchObject({ question: { id: 'guarded' } });
  expect(open('refuse=condition&guarded=rows')).toMatchObject({ question: { id: 'hold' } });
});

it('changing one assumption keeps the others', () => {
  const { answers } = parseAddress(wizard, new URLSearchParams('refuse=unique&guarded=rows'));
  const page = follow({ ...answers, hold: 'think' });
  expect(page).toMatchObject({ candidate: { id: 'reservation' } });
  expect(page.path.map(({ source }) => source)).toEqual(['chosen', 'assumed', 'chosen', 'chosen', 'assumed']);
});
