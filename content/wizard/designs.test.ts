// The design at each end of the wizard, against its advice and its attack.
import { expect, test } from 'vitest';
import { targetOf } from '#content/attacks.ts';
import { attacked } from '#lib/practice/attack/attack.fixture.ts';
import { expectAgreement } from '#lib/practice/design/agreement.fixture.ts';
import { designOfAdvice } from './designs.fixture.ts';
import { ends } from './ends.fixture.ts';

const advice = ends().map(({ outcome }) => {
  const design = designOfAdvice(outcome);
  return { ...outcome, example: design && { questionId: outcome.practice.question, design } };
});
const examples = [
  ...new Map(advice.flatMap(({ example }) => (example ? [[JSON.stringify(example), example]] : []))).values(),
];

test('every design that is attacked holds, and its sentence, diagram and run agree', { tags: 'slow' }, () => {
  for (const { questionId, design } of examples.filter(({ questionId }) => targetOf(questionId).isModelled)) {
    expect.soft(attacked(questionId, design)).toMatchObject({ kind: 'holds' });
    expectAgreement(questionId, design);
  }
});

test('only a harmless duplicate goes unchecked', () => {
  for (const { candidate, example } of advice.filter(({ example }) => example))
    expect(example.design.check === 'owner', candidate.id).toBe(candidate.id === 'redis');
});

test.each([
  ['owner', /I release it with compare-and-delete/],
  ['idempotency-key', /Calls outside the cluster get an idempotency key/],
  ['unique', /under a unique key/],
  ['conditional', /I save any result with a conditional write|Its write stays conditional/],
  ['token', /stores (it|its \w+) before it reads/],
])('the design has the check “%s” where the advice says so', (check, words) => {
  const saying = advice.filter(({ candidate, example }) => example && words.test(candidate.detail));
  expect(new Set(saying.map(({ example }) => example.design.check))).toEqual(new Set([check]));
});

test('advice that no design describes is not tested as something else', () => {
  const ids = advice.flatMap(({ candidate, practice, example }) => (practice && !example ? candidate.id : []));
  expect([...new Set(ids)].sort().join(' ')).toBe(
    'cut-off escrow exclusion-constraint home-region job-claim lock-object proxy reservation sharded-counter single-flight versioned-entry',
  );
});
