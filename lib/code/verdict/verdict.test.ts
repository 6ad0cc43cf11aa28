import { expect, test } from 'vitest';
import { causeWords } from './causes.ts';
import { verdictOf } from './verdict.ts';

const cursors = [{ who: 'A', line: 43 }];
const run = { frames: ['A runs DEL.', 'A has deleted it.'].map((words) => ({ words, cursors })) };
const goal = (text) => ({ guarantee: text.split(' ')[0], trouble: text.split(' ')[1] });
const broken = (text, cause, line) => ({ ...goal(text), kind: 'violated', run, blame: { cause, line } });
const limit = { ...broken('one-believer pause', 'other', 3), isUnavoidable: true };
const held = { ...goal('nobody-stuck crash'), kind: 'holds' };
const verdict = (findings, more = {}) => verdictOf({ findings, warnings: [], ...more });

test('one mistake is one bug, whatever it breaks', () => {
  const { headline, bugs } = verdict([
    broken('only-owner-releases pause', 'checked-release', 37),
    broken('only-owner-releases delay', 'checked-release', 37),
    broken('no-lost-update pause', 'other', 12),
    limit,
  ]);
  expect(headline).toBe('1 bug, line 37: A deletes B’s lock');
  expect(bugs[0]).toMatchObject({
    repair: causeWords['checked-release'].repair,
    effects: ['A client frees another’s lock, with a pause or a late message.', 'An update is lost, with a pause.'],
  });
});

test('a flaw with a cause is a bug, or part of the bug that has its cause', () => {
  const warnings = [
    { cause: 'wrong-unit', line: 9, words: 'It lasts 8 h.' },
    { cause: 'other', line: 2, words: 'The work is done twice. Call it once.' },
    { line: 4, words: 'A timer goes on.' },
  ];
  expect(verdict([broken('nobody-stuck crash', 'wrong-unit', 9)], { warnings })).toMatchObject({
    headline: '2 bugs, line 2: the work is done twice; line 9: the lease is in the wrong unit',
    remarks: ['Line 4: A timer goes on.'],
  });
});

test('an expiry that only makes another’s lease longer is a remark', () => {
  expect(verdict([broken('only-owner-renews pause', 'stray-expiry', 12)])).toMatchObject({
    headline: 'No bug found',
    remarks: [expect.stringMatching(/^Line 12: after a long pause, A’s expiry can reach B’s lock/)],
  });
});

test('a run without a known cause is a bug too', () => {
  expect(verdict([broken('nobody-stuck crash', 'other', null)]).headline).toBe('1 bug: the lock stays taken');
});

test('“No bug found” needs every search to have ended, and a limit of every lease is no bug', () => {
  expect(verdict([held, limit])).toMatchObject({ kind: 'no-bug', headline: 'No bug found', limits: [limit] });
  expect(verdict([limit, { ...held, kind: 'unknown' }]).headline).toBe('No verdict: the search reached its limit');
  expect(verdict([held], { isPartial: true }).headline).toBe('No verdict: the search has not ended');
});

test('a line of an imported file is named with its file', () => {
  const reading = { files: [{ path: 'store.ts', firstLine: 41 }] };
  const { headline, bugs } = verdict([broken('only-owner-releases pause', 'blind-release', 43)], { reading });
  expect(headline).toBe('1 bug, store.ts:3: A deletes B’s lock');
  expect(bugs[0].steps.map(({ place }) => place)).toEqual(['store.ts:3', '']);
});
