// Whatever is chosen, the diagram, the sentence and the attacked design say the same.
// @module-tag slow
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { targetOf, targets } from '#content/attacks.ts';
import { answerWithLock } from '#content/cheat-sheet.ts';
import { describe } from '#lib/diagram/describe.ts';
import { svgOf } from '#lib/diagram/svg.ts';
import { shortDuration } from '#lib/units.ts';
import {
  checks,
  type Design,
  emptyDesign,
  isCacheRefresh,
  isLeased,
  lacksLock,
  lockNames,
  locks,
} from '../attack/design.ts';
import { expectAgreement } from './agreement.fixture.ts';
import { diagramOfDesign } from './diagram.ts';
import { sentenceOfDesign } from './sentence.ts';
import { storeCheckOf } from './store-check.ts';

const words = targetOf('booking');
const lengths = [1, 5, 10, 15, 30, 60, 300, 600, 1800, 3600];
const choices = fc.record({
  lock: fc.constantFrom(...locks.filter((lock) => !isCacheRefresh(lock))),
  check: fc.constantFrom(...checks),
  leaseSeconds: fc.constantFrom(null, 'forever', ...lengths),
  renews: fc.boolean(),
  renewSeconds: fc.constantFrom(undefined, ...lengths),
});
const seeded = { seed: 48, numRuns: 200 };

function expectDrawn(design: Design): void {
  const diagram = diagramOfDesign(design, words);
  expect(svgOf(diagram, 'whole')).not.toMatch(/NaN|undefined/);
  expect(diagram.boxes.store.check).toBe(storeCheckOf(design, words));
  if (lacksLock(design)) return;
  expect(diagram.boxes.lock.name.toLowerCase()).toContain(lockNames[design.lock].toLowerCase());
  if (design.lock === 'none') expect(diagram.arrows.map(({ to }) => to)).toEqual(['store', 'store']);
}

test('a chosen design is the one that is drawn and said', async () => {
  const property = fc.property(choices, (chosen) => {
    const design = { ...emptyDesign, ...chosen };
    const sentence = sentenceOfDesign(design, words);
    expectDrawn(design);
    if (!lacksLock(design)) expect(sentence).toContain(lockNames[design.lock]);
    expect(sentence).toContain(storeCheckOf(design, words) ?? 'checks nothing');
    expect(/TTL|never expires/.test(sentence)).toBe(isLeased(design.lock));
    if (isLeased(design.lock) && typeof design.leaseSeconds === 'number')
      expect(sentence).toContain(`TTL of ${shortDuration(design.leaseSeconds)}`);
  });
  await fc.assert(property, seeded);
});

test('every lock and check has a diagram and a sentence of its own', () => {
  const designs = locks.flatMap((lock) => checks.map((check) => ({ ...emptyDesign, lock, check })));
  const drawn = designs.map((design) => describe({ ...diagramOfDesign(design, words), title: '' }, 'whole'));
  expect(new Set(drawn).size).toBe(designs.length);
  expect(new Set(designs.map((design) => sentenceOfDesign(design, words))).size).toBe(designs.length);
});

test('a design with a lock reads as the answer template, with its numbers', () => {
  const design = {
    ...emptyDesign,
    lock: 'etcd',
    leaseSeconds: 30,
    renews: true,
    renewSeconds: 10,
    check: 'token',
  } as const;
  const said = { store: 'the protected resource' };
  const sentence = sentenceOfDesign(design, said);
  expect(sentence).toBe(
    'I’d use an etcd lock. ' +
      'The lock would have a TTL of 30 s with heartbeat renewal every 10 s. ' +
      'For safety against GC pauses and clock drift, I’d use fencing tokens. ' +
      'The protected resource rejects operations with stale tokens. A new holder stores its token before it reads.',
  );
  const afterTool = answerWithLock.slice(answerWithLock.indexOf('. '));
  expect(sentence).toMatch(new RegExp(`${afterTool.replace(/\[.+?\]/g, '.+')}$`));
});

test('a conditional write is not said back as a comparison of versions', () => {
  expect(sentenceOfDesign({ ...emptyDesign, check: 'conditional' }, targetOf('flash-sale'))).toBe(
    'I’d use no lock. The stock row checks a condition as it writes.',
  );
});

const modelled = Object.keys(targets).filter((id) => targetOf(id).isModelled);

test.each(modelled)('in %s, the sentence, the diagram and the run agree for every lock and check', (question) => {
  for (const lock of locks) for (const check of checks) expectAgreement(question, { ...emptyDesign, lock, check });
});
