// The matrix shows the engine's answers, and its links open the experiments of their cells.
// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { choicesFromQuery } from '#lib/demo/choices-url.ts';
import { fromQuery } from '#lib/demo/demo-url.ts';
import { addressOf, type CellMark, first, type MatrixLine, questions } from '#lib/demo/matrix-cell.ts';
import {
  type MatrixView,
  onlyWhy,
  ordersOf,
  searchOf,
  sharedWhy,
  sorted,
  usualView,
  viewFrom,
} from '#lib/demo/matrix-view.ts';
import {
  ASKED,
  answer,
  type Backend,
  backends,
  type Cell,
  cells,
  compile,
  experiment,
  FOREVER,
  MATRIX_FAULTS,
  matrixRows,
  optionsFor,
  replay,
  USUAL,
} from '#lib/lock/index.ts';
import { markOf, rowFor, rowsFor } from '#lib/node/course/matrix/answers.ts';
import { knownAnswer } from '#lib/node/course/matrix/verdicts.ts';

vi.setConfig({ testTimeout: 60_000 });

const queryOf = (href: string) => Object.fromEntries(new URLSearchParams(href.split('?')[1]));

/** A sample with every lock at least once, and each fault, property and fencing many times. */
const sample: readonly Cell[] = cells().filter((_, index) => index % 17 === 0);

describe('a cell says what the engine answers', () => {
  test('the sample has every lock, every fault, every property and both kinds of fencing', () => {
    expect(new Set(sample.map(({ lock }) => lock)).size).toBe(Object.keys(backends).length);
    expect(new Set(sample.map(({ trouble }) => trouble)).size).toBe(MATRIX_FAULTS.length);
    expect(new Set(sample.map(({ property }) => property)).size).toBe(ASKED.length);
    expect(new Set(sample.map(({ fenced }) => fenced)).size).toBe(2);
  });

  test.each(sample)('$lock, $trouble, fenced: $fenced, $property', (cell) => {
    const found = knownAnswer(cell);
    const mark = markOf(found);
    if (found.kind === 'refused') {
      expect(mark).toMatchObject({ kind: 'senseless', why: expect.stringMatching(/^[A-Z“].+\.$/) });
      return;
    }
    if (mark.kind === 'senseless') throw new Error('an answer became a refusal');
    const opened = choicesFromQuery(queryOf(mark.href));
    expect(opened).toEqual({ kind: 'choices', choices: found.choices, property: cell.property });
    expect(mark.href.startsWith('/demos/playground?')).toBe(true);
    const { verdict } = found;
    if (verdict.kind !== 'violated') {
      expect(mark).toMatchObject({ kind: verdict.kind });
      return;
    }
    expect(mark).toMatchObject({ kind: 'broken' });
    const made = experiment(found.choices, cell.property);
    if (made.kind === 'refused') throw new Error(made.why);
    const place = fromQuery(compile(made.scenario), queryOf(mark.href));
    expect(place).toMatchObject({ kind: 'place', cursor: verdict.script.length });
    if (place.kind === 'place') expect(place.trace.broken).toContain(cell.property);
  });

  test('a lock has one mark for each fault, without and with fencing', () => {
    const row = rowFor('mutex', 'nobody-stuck');
    expect(row.title).toBe(backends.mutex?.title);
    expect([row.off.length, row.on.length]).toEqual([MATRIX_FAULTS.length, MATRIX_FAULTS.length]);
    expect(row.off[MATRIX_FAULTS.indexOf('holder crash')]).toMatchObject({ kind: 'broken' });
    expect(row.off[MATRIX_FAULTS.indexOf('failover')]).toMatchObject({
      why: 'This fault does not apply to this lock.',
    });
    expect(row.on[0]).toMatchObject({ why: expect.stringContaining('no tokens') });
  });
});

test('every property that is asked has a page of its own', () => {
  expect(questions.map(({ id }) => id)).toEqual([...ASKED]);
  expect(questions.map(({ id }) => id)).toContain(first);
  expect(new Set(ASKED.map(addressOf)).size).toBe(ASKED.length);
});

describe('the view that the matrix opens on', () => {
  const rows = sorted(rowsFor(first), usualView);
  const rejected = [
    'none',
    'mutex',
    'redis-no-expiry',
    'zookeeper-orphan',
    'sql-pooled',
    'sql-no-detection',
    'semaphore',
  ];
  const rowOf = (id) => rows.find(({ lock }) => lock === id);
  const hasOnlyTicks = (line) => !sharedWhy(line) && line.every(({ kind }) => kind === 'holds' || kind === 'senseless');

  test('has the rejected answers last, and none of them has a line of only ticks', () => {
    expect(rows.slice(-rejected.length).map(({ lock }) => lock)).toEqual(rejected);
    expect(rejected.filter((id) => [rowOf(id).off, rowOf(id).on].some(hasOnlyTicks))).toEqual([]);
    expect([rowOf('sql').off, rowOf('etcd').on, rowOf('zookeeper').on].every(hasOnlyTicks)).toBe(true);
  });

  test('says “stuck” only where no write is lost, and links to the run in which a client is stuck', () => {
    for (const { lock, off } of ['mutex', 'sql-pooled'].map(rowOf)) {
      const kinds = off.map(({ kind }) => (kind === 'stuck' ? 'holds' : kind));
      expect(kinds).toEqual(rowFor(lock, 'no-lost-update').off.map(({ kind }) => kind));
    }
    const crash = MATRIX_FAULTS.indexOf('holder crash');
    expect(rowOf('mutex').off[crash]).toEqual({ ...rowFor('mutex', 'nobody-stuck').off[crash], kind: 'stuck' });
  });
});

const anyMark: fc.Arbitrary<CellMark> = fc.oneof(
  fc.record({ kind: fc.constantFrom('holds' as const, 'broken' as const), href: fc.constant('/demos/playground') }),
  fc.record({ kind: fc.constant('senseless' as const), why: fc.constantFrom('No.', 'Never.') }),
);
const anyLine = fc.array(anyMark, { minLength: 4, maxLength: 4 });
const anyRow: fc.Arbitrary<MatrixLine> = fc.record({
  lock: fc.string(),
  title: fc.string(),
  off: anyLine,
  on: anyLine,
});
const anyView: fc.Arbitrary<MatrixView> = fc.record({
  fencing: fc.constantFrom('both' as const, 'off' as const, 'on' as const),
  order: fc.constantFrom(...ordersOf(4)),
});

describe('the view', () => {
  test('any view can be written to an address and read back', async () => {
    await fc.assert(
      fc.property(anyView, (view) => {
        expect(viewFrom(searchOf(view), 4)).toEqual(view);
      }),
    );
    expect(searchOf(usualView)).toBe('');
  });

  test.each(['?order=by-9', '?order=__proto__', '?fencing=maybe&order=', '?order=by--1', '?fencing', '%%%'])(
    'of the address %s nothing is taken',
    (search) => expect(viewFrom(search, 4)).toEqual(usualView),
  );

  test('an order only rearranges the locks', async () => {
    await fc.assert(
      fc.property(fc.array(anyRow), anyView, (rows, view) => {
        const after = sorted(rows, view);
        expect(after).toHaveLength(rows.length);
        expect(new Set(after)).toEqual(new Set(rows));
      }),
    );
  });

  test('sorted by a column, broken locks come first and those without an answer last', () => {
    const mark = (kind: 'holds' | 'broken'): CellMark => ({ kind, href: '' });
    const no: CellMark = { kind: 'senseless', why: 'No.' };
    const rows: MatrixLine[] = [
      { lock: 'a', title: 'a', off: [no, mark('broken')], on: [no, no] },
      { lock: 'b', title: 'b', off: [mark('holds'), no], on: [mark('holds'), no] },
      { lock: 'c', title: 'c', off: [mark('broken'), no], on: [mark('holds'), no] },
    ];
    const order = (view: Partial<MatrixView>) => sorted(rows, { ...usualView, ...view }).map(({ lock }) => lock);
    expect(order({ order: 'by-0' })).toEqual(['c', 'b', 'a']);
    expect(order({ order: 'by-0', fencing: 'on' })).toEqual(['b', 'c', 'a']);
    expect(order({ order: 'safest' })).toEqual(['b', 'a', 'c']);
    expect(order({ order: 'listed' })).toEqual(['a', 'b', 'c']);
  });
});

describe('a repeated reason is given once', () => {
  test('for a line in which no cell makes sense, but not for a line with answers', () => {
    const { off, on } = rowFor('none', 'no-lost-update');
    expect([sharedWhy(off), sharedWhy(on)]).toEqual([null, 'This lock gives no tokens to check.']);
  });

  test('a solution without a lock has one answer for questions about locks, and more for those about updates', () => {
    for (const lock of Object.keys(backends).filter((id) => backends[id]?.locks === false)) {
      expect(onlyWhy(rowFor(lock, 'one-believer'))).toMatch(/^This approach takes no lock/);
      expect(onlyWhy(rowFor(lock, 'nobody-stuck'))).toMatch(/^This approach takes no lock/);
      expect(onlyWhy(rowFor(lock, 'no-lost-update'))).toBeNull();
    }
    expect(onlyWhy(rowFor('redis', 'one-believer'))).toBeNull();
  });
});

test.each([
  ['redis-no-expiry', 'redis', 'holder crash', 'nobody-stuck'],
  ['zookeeper-orphan', 'zookeeper', 'lost reply', 'nobody-stuck'],
  ['sql-pooled', 'sql', 'no fault', 'no-lost-update'],
  ['sql-no-detection', 'sql-opposite-order', 'no fault', 'nobody-stuck'],
  ['redis-wait-1-of-2', 'zookeeper', 'failover', 'one-believer'],
  ['semaphore', 'redis-no-expiry', 'client pause', 'one-believer'],
] as const)('%s breaks where %s holds: %s, %s', (broken, holding, trouble, property) => {
  const [one, other] = [broken, holding].map((row) => {
    const found = answer({
      row,
      lock: matrixRows().find((known) => known.row === row)?.lock ?? row,
      trouble,
      fenced: false,
      property,
    });
    const mark = markOf(found);
    if (mark.kind !== 'senseless')
      expect(choicesFromQuery(queryOf(mark.href))).toMatchObject({ choices: found.choices });
    return mark.kind;
  });
  expect([one, other]).toEqual(['broken', 'holds']);
});

describe('the guide and the sentence above each table agree with the verdicts', () => {
  const takeaway = (property: string) => questions.find(({ id }) => id === property)?.takeaway;
  /** The selected cells, each with its result. */
  const asked = (fits: (cell: Cell) => boolean) =>
    cells()
      .filter(fits)
      .map((cell) => {
        const found = knownAnswer(cell);
        return { ...cell, is: found.kind === 'refused' ? 'senseless' : found.verdict.kind };
      });
  const locksWhere = (found: ReturnType<typeof asked>, is: string) =>
    found.filter((cell) => cell.is === is).map(({ row }) => row);
  const endsByItself = (row: string) => {
    const { lock, differs } = matrixRows().find((one) => one.row === row) ?? { lock: row };
    const backend = backends[lock] as Backend;
    const choices = { ...USUAL, lock, ...differs };
    return choices.ttl < FOREVER && backend.expires(optionsFor(choices, backend));
  };

  test('two clients that think they hold the lock', () => {
    expect(takeaway('one-believer')).toMatch(/pause breaks every lock that can expire, and fencing does not change/);
    const paused = asked((cell) => cell.property === 'one-believer' && cell.trouble === 'client pause');
    const off = paused.filter(({ fenced }) => !fenced);
    const on = paused.filter(({ fenced }) => fenced);
    expect(locksWhere(off, 'holds').filter(endsByItself)).toEqual([]);
    expect(locksWhere(on, 'holds').filter(endsByItself)).toEqual([]);
    expect(locksWhere(off, 'violated')).toEqual(expect.arrayContaining(locksWhere(on, 'violated')));
    expect(locksWhere(on, 'violated').length).toBeGreaterThan(6);
  });

  test('lost writes', () => {
    expect(takeaway('no-lost-update')).toMatch(/prevents lost writes, unless a Redis failover gives out a token twice/);
    const fenced = asked((cell) => cell.property === 'no-lost-update' && cell.fenced);
    const failed = fenced.filter(({ is }) => is !== 'holds' && is !== 'senseless');
    expect(new Set(failed.map(({ lock, trouble }) => `${lock}, ${trouble}`))).toEqual(
      new Set(['redis-replica, failover']),
    );
    for (const cell of failed) {
      const found = knownAnswer(cell);
      if (found.kind === 'refused' || found.verdict.kind !== 'violated') throw new Error('no run breaks it');
      const made = experiment(found.choices, 'rising-tokens');
      if (made.kind === 'refused') throw new Error(made.why);
      const { violations } = replay(compile(made.scenario), found.verdict.script);
      expect(JSON.stringify(violations)).toMatch(/both have token/);
    }
  });

  test('the rows without a lock hold in every column', () => {
    const lockless = Object.keys(backends).filter((lock) => backends[lock]?.locks === false);
    const found = asked(
      ({ lock, property, fenced }) => property === 'no-lost-update' && !fenced && lockless.includes(lock),
    );
    expect(new Set(found.map(({ is }) => is))).toEqual(new Set(['holds', 'senseless']));
  });

  test('stuck clients', () => {
    expect(takeaway('nobody-stuck')).toMatch(/crashes, a lock that expires frees itself, but a mutex or a key without/);
    const found = asked(
      ({ property, trouble, fenced }) => property === 'nobody-stuck' && trouble === 'holder crash' && !fenced,
    );
    expect(locksWhere(found, 'violated')).toEqual(expect.arrayContaining(['mutex', 'redis-no-expiry']));
    expect(locksWhere(found, 'violated').filter(endsByItself)).toEqual([]);
  });
});
