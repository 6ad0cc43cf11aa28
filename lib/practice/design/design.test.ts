// Whatever is chosen, the diagram, the sentence and the attacked design say the same.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { targetOf } from '#content/attacks.ts';
import { describe } from '#lib/diagram/describe.ts';
import { svgOf } from '#lib/diagram/svg.ts';
import { shortDuration } from '#lib/units.ts';
import { attacked } from '../attack/attack.fixture.ts';
import { checks, type Design, describeDesign, emptyDesign, isLeased, lockNames, locks } from '../attack/design.ts';
import { parseBlanks, typedOf } from '../template/blanks-url.ts';
import { choicesOfTemplate, designOfState, type TemplateState, withStoreCheck } from '../template/design.ts';
import { assemble, emptyBlanks, lockIds, lockWords } from '../template/template.ts';
import { choicesOfDesign, type DesignChoice, obstacleOf } from './choices.ts';
import { diagramOfDesign, storeChecks } from './diagram.ts';
import { sentenceOfDesign } from './sentence.ts';

const words = targetOf('booking');
const presses = fc.array(fc.tuple(fc.nat(), fc.nat()), { minLength: 1, maxLength: 8 });
const seeded = { seed: 48, numRuns: 200 };
const emptyState: TemplateState = { typed: typedOf(emptyBlanks), beside: 'none' };

/** Each press must leave its own option chosen. */
function after<State>(
  first: State,
  choicesOf: (state: State) => readonly DesignChoice<State>[],
  pressed: readonly (readonly [number, number])[],
): State {
  return pressed.reduce((state, [choice, option]) => {
    const choices = choicesOf(state);
    const { name, options } = choices[choice % choices.length];
    const { value, leadsTo } = options[option % options.length];
    expect(choicesOf(leadsTo).find((one) => one.name === name)?.value).toBe(value);
    return leadsTo;
  }, first);
}

function expectDrawn(design: Design): void {
  const diagram = diagramOfDesign(design, words);
  expect(svgOf(diagram, 'whole')).not.toMatch(/NaN|undefined/);
  expect(diagram.boxes.store.check).toBe(storeChecks[design.check]);
  if (obstacleOf(design)) return;
  expect(diagram.boxes.lock.name.toLowerCase()).toContain(lockNames[design.lock].toLowerCase());
  if (design.lock === 'none') expect(diagram.arrows.map(({ to }) => to)).toEqual(['store', 'store']);
}

test('a chosen design is the one that is drawn and said', () => {
  const property = fc.property(presses, (pressed) => {
    const design = after(emptyDesign, (one) => choicesOfDesign(one, words), pressed);
    const sentence = sentenceOfDesign(design, words.store);
    expectDrawn(design);
    if (!obstacleOf(design)) expect(sentence).toContain(lockNames[design.lock]);
    expect(sentence).toContain(storeChecks[design.check] ?? 'checks nothing');
    expect(/TTL|never expires/.test(sentence)).toBe(isLeased(design.lock));
    if (isLeased(design.lock) && typeof design.leaseSeconds === 'number')
      expect(sentence).toContain(`TTL of ${shortDuration(design.leaseSeconds)}`);
  });
  fc.assert(property, seeded);
});

test('every lock and check has a diagram and a sentence of its own', () => {
  const designs = locks.flatMap((lock) => checks.map((check) => ({ ...emptyDesign, lock, check })));
  const drawn = designs.map((design) => describe({ ...diagramOfDesign(design, words), title: '' }, 'whole'));
  expect(new Set(drawn).size).toBe(designs.length);
  expect(new Set(designs.map((design) => sentenceOfDesign(design, words.store))).size).toBe(designs.length);
});

test('the template’s paragraph says the design that is drawn and attacked', () => {
  const property = fc.property(presses, (pressed) => {
    const state = after(emptyState, (one) => choicesOfTemplate(one, words), pressed);
    const design = designOfState(state);
    const paragraph = assemble(parseBlanks(state.typed));
    expectDrawn(design);
    expect(/no lock at all|instead of a lock/.test(paragraph) || design.lock !== 'none').toBe(true);
    const lock = lockIds.find((id) => id === design.lock && id !== 'none');
    if (lock) expect(paragraph).toContain(lockWords[lock].spoken);
    expect(paragraph.includes('rejects any write with a lower token')).toBe(design.check === 'token');
    expect(paragraph.includes('heartbeat')).toBe(isLeased(design.lock));
    if (isLeased(design.lock) && design.check !== 'token')
      expect(paragraph.includes('refuses a late write by itself')).toBe(design.check in storeChecks);
  });
  fc.assert(property, seeded);
});

test('the choices reach every lock of the template', () => {
  const reached = choicesOfTemplate(emptyState, words).flatMap(({ options }) => options);
  expect(new Set(reached.map(({ leadsTo }) => leadsTo.typed.lock))).toEqual(new Set(lockIds));
});

test('a lease’s numbers go with the lease', () => {
  const leased: TemplateState = { ...emptyState, typed: { ...emptyState.typed, lock: 'redis', ttl: '15' } };
  const [{ options }] = choicesOfTemplate(leased, words);
  const ttlAfter = (lock: string) => options.find(({ value }) => value === lock)?.leadsTo.typed.ttl;
  expect([ttlAfter('etcd'), ttlAfter('none')]).toEqual(['15', '']);
});

test('a form without script can choose the check', () => {
  const posted = (lock: string, store: string) =>
    describeDesign(designOfState({ typed: withStoreCheck({ ...emptyState.typed, lock }, store), beside: 'none' }));
  expect(posted('none', 'unique')).toBe('no lock, unique key');
  expect(posted('etcd', 'token')).toBe('etcd lock, fencing token');
  expect(posted('etcd', '<script>')).toBe('etcd lock, no check');
});

test('a token without a lock is not attacked, because the attack would lend it a lock', () => {
  const design = { ...emptyDesign, check: 'token' } as const;
  expect(attacked('booking', design).kind).toBe('holds');
  expect(obstacleOf(design)).toMatch(/Choose a lock/);
});
