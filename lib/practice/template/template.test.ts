// The spoken paragraph and its address: laws that hold for every combination of blanks.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sayDuration } from '../clock.ts';
import { isEmpty, maxNotes, maxReason, maxUseCase, parseBlanks, serialiseBlanks } from './blanks-url.ts';
import {
  assemble,
  type Blanks,
  costIds,
  emptyBlanks,
  fencingIds,
  gap,
  lockIds,
  lockKind,
  outageIds,
  pieces,
  savedPieces,
  speakingSeconds,
} from './template.ts';

const seconds = (atLeast: number) =>
  fc.integer({ min: atLeast * 100, max: 8_640_000 }).map((hundredths) => hundredths / 100);
const words = (longest: number) =>
  fc
    .string({ unit: 'grapheme', maxLength: 60 })
    .map((text) => text.replace(/\r\n?/g, '\n').trim())
    .filter((text) => text.length <= longest);
const oneLine = (longest: number) => words(longest).map((text) => text.replace(/\s+/g, ' ').trim());

const anyBlanks: fc.Arbitrary<Blanks> = fc.record({
  useCase: oneLine(maxUseCase),
  cost: fc.constantFrom(null, ...costIds),
  check: words(maxReason),
  outage: fc.constantFrom(null, ...outageIds),
  lock: fc.constantFrom(null, ...lockIds),
  reason: words(maxReason),
  ttlSeconds: fc.option(seconds(0.01)),
  heartbeatSeconds: fc.option(seconds(0)),
  fencing: fc.constantFrom(null, ...fencingIds),
  notes: words(maxNotes),
});

const filled: Blanks = {
  useCase: 'electing one coordinator',
  cost: 'harm',
  check: 'The store checks the epoch.',
  outage: 'stop',
  lock: 'etcd',
  reason: 'It has to survive the loss of a node.',
  ttlSeconds: 15,
  heartbeatSeconds: 5,
  fencing: 'seal',
  notes: '',
};

describe('the spoken paragraph', () => {
  test('says the whole template for a lease', () => {
    expect(assemble(filled, { resource: 'the metadata store' })).toBe(
      'For electing one coordinator, two at once would give a wrong result. To refuse the second one, the store checks the epoch. ' +
        'I’d use an etcd lock because it has to survive the loss of a node. ' +
        'The lock would have a TTL of 15 seconds, with a heartbeat every 5 seconds. If renewal fails, the holder stops working. ' +
        'To handle pauses and late packets, each holder gets a fencing token, the revision of its key. The metadata ' +
        'store rejects any write with a lower token than the highest it has seen. A new holder seals first: it writes ' +
        'its token to the metadata store before it reads anything. If the lock service is down, we stop and wait.',
    );
  });

  test('shows the open template with its gaps when nothing is filled in', () => {
    expect(assemble(emptyBlanks)).toBe(
      `For ${gap}, two at once would ${gap}. To refuse the second one, ${gap}. ` +
        `I’d use ${gap} because ${gap}. The lock would have a TTL of ${gap}, with a heartbeat every ${gap}. ` +
        `If renewal fails, the holder stops working. If a holder pauses and wakes up too late, ${gap}. If the lock service is down, we ${gap}.`,
    );
  });

  test('does not mention a TTL if there is no lease', () => {
    for (const lock of lockIds.filter((id) => lockKind(id) !== 'lease')) {
      expect(assemble({ ...filled, lock }), lock).not.toMatch(/TTL|heartbeat|renewal|session timeout/);
    }
  });

  test('says what expires where there is no lock', () => {
    expect(assemble({ ...filled, lock: 'atomic-counter', ttlSeconds: 60 })).toContain(
      'The counter expires after 1 minute.',
    );
  });

  test('needs no check in the store for a harmless duplicate', () => {
    expect(assemble({ ...filled, cost: 'waste', check: '', fencing: 'not-needed' })).not.toMatch(/refuse|…/);
  });

  test('is well-formed for every lock, fencing and time', () => {
    for (const lock of [null, ...lockIds]) {
      for (const fencing of [null, ...fencingIds]) {
        for (const ttlSeconds of [null, 1, 90, 3600]) {
          for (const heartbeatSeconds of [null, 0, 1, 30]) {
            for (const notes of ['', 'and one thing more']) {
              const said = assemble({ ...filled, lock, fencing, ttlSeconds, heartbeatSeconds, notes });
              expect(said).toMatch(/^For .*\.$/);
              expect(said).not.toMatch(/ {2}| [.,;:]|\.\.|,,|\. [a-z]|: \.|undefined|null|NaN| 1 \w+s\b/);
            }
          }
        }
      }
    }
  });

  test('never shows a missing value, a double space or a line break, whatever is typed', () => {
    fc.assert(
      fc.property(anyBlanks, (blanks) => {
        const typed = `${blanks.useCase} ${blanks.check} ${blanks.reason} ${blanks.notes}`;
        const said = assemble(blanks);
        expect(said).not.toMatch(/\s{2}|[\n\t]/);
        expect(said.trim()).toBe(said);
        for (const slip of ['undefined', 'NaN', 'null', '[object']) {
          if (!typed.includes(slip)) expect(said).not.toContain(slip);
        }
      }),
    );
  });

  test('marks each blank, and marks it as open exactly while it is empty', () => {
    const open = (blanks: Blanks) => pieces(blanks).flatMap((piece) => (piece.open ? [piece.blank] : []));
    expect(open(emptyBlanks)).toEqual([
      'useCase',
      'cost',
      'check',
      'lock',
      'reason',
      'ttl',
      'heartbeat',
      'fencing',
      'outage',
    ]);
    expect(open(filled)).toEqual([]);
    expect(open({ ...filled, lock: 'sql', ttlSeconds: null, heartbeatSeconds: null, fencing: null })).toEqual([]);
    expect(open({ ...filled, reason: ' … ' })).toEqual(['reason']);
  });

  test('accepts a reason as people type it', () => {
    const because = (reason: string) => assemble({ ...filled, reason }).split('. ')[2];
    expect(because('Because the row can refuse it.')).toMatch(/because the row can refuse it$/);
    expect(because('Redis is there')).toMatch(/because Redis is there$/);
    expect(assemble({ ...filled, useCase: 'For booking a seat.' })).toMatch(/^For booking a seat, /);
  });

  test('gives durations as people say them, and estimates the speaking time', () => {
    expect([1, 30, 60, 90, 120, 3600, 7200, 0.5].map(sayDuration)).toEqual([
      '1 second',
      '30 seconds',
      '1 minute',
      '90 seconds',
      '2 minutes',
      '1 hour',
      '2 hours',
      '0.5 seconds',
    ]);
    expect(speakingSeconds('one two three four five')).toBe(2);
    expect(speakingSeconds('')).toBe(0);
  });
});

describe('a saved paragraph', () => {
  test('from an older template keeps its wording and its marks', () => {
    const marked =
      "For <electing one coordinator>, I'd use <an etcd lock> because <15 seconds is fine>. The lock would have a TTL of " +
      '<15 seconds>, with a heartbeat every <5 seconds>, and a failed renewal stops the work. Against pauses and late packets, ' +
      'each grant carries a <fencing token>, the revision of its key, and the resource rejects any write with a lower token ' +
      'than the highest it has seen. A new holder <seals first>: it installs its token at the resource, and only then reads, ' +
      'decides and writes.';
    const found = savedPieces(marked.replace(/[<>]/g, ''), { ...filled, reason: '15 seconds is fine' });
    expect(found.map(({ text, blank }) => (blank ? `<${text}>` : text)).join('')).toBe(marked);
  });

  test('from this template looks as it did in the editor', () => {
    fc.assert(
      fc.property(anyBlanks, (blanks) => {
        expect(savedPieces(assemble(blanks), blanks)).toEqual(pieces(blanks));
      }),
    );
  });

  test('is shown whole even if its blanks are not found', () => {
    expect(savedPieces('Other words.', filled)).toEqual([{ text: 'Other words.' }]);
  });
});

describe('blanks in an address', () => {
  test('come back unchanged', () => {
    fc.assert(
      fc.property(anyBlanks, (blanks) => {
        expect(parseBlanks(new URLSearchParams(serialiseBlanks(blanks)))).toEqual(blanks);
      }),
    );
  });

  test('are left empty if a value makes no sense, and never throw', () => {
    const bad = { lock: 'chubby', ttl: '-3', heartbeat: '1e3', fencing: 'maybe', reason: 7, useCase: 'x'.repeat(81) };
    expect(parseBlanks(bad)).toEqual(emptyBlanks);
    expect(parseBlanks({ ttl: '0', heartbeat: '0' })).toEqual({ ...emptyBlanks, heartbeatSeconds: 0 });
    expect(parseBlanks({ ttl: ['30', '40'] }).ttlSeconds).toBe(30);
    expect(parseBlanks({ ttl: '99999' }).ttlSeconds).toBeNull();
    fc.assert(
      fc.property(fc.dictionary(fc.string(), fc.oneof(fc.string(), fc.array(fc.string()))), (params) => {
        expect(assemble(parseBlanks(params))).toMatch(/^For /);
      }),
    );
  });

  test('read what the wizard writes', () => {
    const params = new URLSearchParams(
      'lock=redis&reason=a+duplicate+only+costs+time&ttl=30&heartbeat=10&fencing=none&useCase=a+nightly+job',
    );
    expect(parseBlanks(params)).toEqual({
      ...emptyBlanks,
      useCase: 'a nightly job',
      lock: 'redis',
      reason: 'a duplicate only costs time',
      ttlSeconds: 30,
      heartbeatSeconds: 10,
      fencing: 'none',
      notes: '',
    });
  });

  test('accept the old name of a lock', () => {
    expect(parseBlanks({ lock: 'k8s-lease' }).lock).toBe('kubernetes-lease');
  });

  test('know an empty answer', () => {
    expect(isEmpty(emptyBlanks)).toBe(true);
    expect(isEmpty({ ...emptyBlanks, notes: 'x' })).toBe(false);
  });
});
