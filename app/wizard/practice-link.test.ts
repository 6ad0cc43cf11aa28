// Checks the wizard's advice with the rules of answer practice. The filled-in blanks must arrive in the form, and the rules must not call
// them weak. The test is in this folder because wizard and practice do not import each other.

import { describe, expect, it } from 'vitest';
import { wizard } from '#content/wizard.ts';
import { lessonBySlug } from '#lib/node/content/lessons.ts';
import { questionById } from '#lib/node/content/questions.ts';
import { parseBlanks } from '#lib/practice/blanks-url.ts';
import { check, givenOf } from '#lib/practice/rules.ts';
import { assemble, gap, type LockId, lockWords } from '#lib/practice/template.ts';
import { practiceHref } from '#lib/wizard/address.ts';
import type { Answers } from '#lib/wizard/tree.ts';
import { type Outcome, walk } from '#lib/wizard/walk.ts';

function outcomes(answers: Answers = {}): readonly Outcome[] {
  const step = walk(wizard, answers);
  if (step.kind === 'outcome') return [step];
  return step.question.choices.flatMap((one) => outcomes({ ...answers, [step.question.id]: one.id }));
}

const links = new Map(
  outcomes().map((one) => [practiceHref(one.practice, one.blanks), `${one.candidate.id} on ${one.practice.question}`]),
);

describe.each([...links])('%s', (href, name) => {
  const url = new URL(href, 'http://localhost');
  const question = questionById(url.pathname.split('/').at(-1) ?? '');

  it(`arrives whole: ${name}`, () => {
    const blanks = parseBlanks(url.searchParams);
    const sent = Object.fromEntries(url.searchParams);
    expect(question).toBeDefined();
    expect({
      useCase: blanks.useCase,
      lock: blanks.lock,
      reason: blanks.reason,
      notes: blanks.notes || undefined,
      fencing: blanks.fencing ?? undefined,
      ttl: blanks.ttlSeconds?.toString(),
      heartbeat: blanks.heartbeatSeconds?.toString(),
    }).toEqual({ notes: undefined, fencing: undefined, ttl: undefined, heartbeat: undefined, ...sent });
  });

  it(`has no open blank, and is not called weak or wrong: ${name}`, () => {
    if (question === undefined) throw new Error('no such question');
    const found = check(parseBlanks(url.searchParams), question.facts, question.words);
    expect(found.filter((one) => one.severity !== 'good').map((one) => one.finding)).toEqual([]);
    expect(assemble(parseBlanks(url.searchParams), question.words)).not.toContain(gap);
  });
});

/** The template's name for the recommendation, and the word by which a reader recognises it in the form. */
const named: Readonly<Record<string, readonly (readonly [LockId, RegExp])[]>> = {
  'do-nothing': [['none', /nothing/i]],
  'unique-run': [['unique-constraint', /unique/i]],
  'conditional-update': [['conditional-update', /conditional write/i]],
  escrow: [['conditional-update', /conditional write/i]],
  'unique-constraint': [['unique-constraint', /unique constraint/i]],
  'atomic-counter': [['atomic-counter', /atomic counter/i]],
  'idempotency-key': [['idempotency-key', /idempotency key/i]],
  'conditional-put': [['conditional-update', /ETag/]],
  reservation: [['conditional-update', /conditional write/i]],
  'select-for-update': [['sql', /SELECT FOR UPDATE/]],
  serializable: [['serializable', /serializable transaction/i]],
  spanner: [['spanner', /Spanner transaction/]],
  'home-region': [['sql', /row lock/i]],
  'advisory-lock': [['advisory', /advisory lock/i]],
  'state-machine': [['conditional-update', /conditional write/i]],
  queue: [['queue', /queue, one consumer per key/i]],
  'best-effort-lease': [
    ['etcd', /etcd/],
    ['kubernetes-lease', /Kubernetes Lease/],
    ['zookeeper', /ZooKeeper/],
    ['lease-row', /lease row/i],
  ],
  redis: [['redis', /SET NX PX/]],
  'kubernetes-lease': [['kubernetes-lease', /Kubernetes Lease/]],
  etcd: [['etcd', /etcd/]],
  zookeeper: [['zookeeper', /ZooKeeper/]],
  'lease-row': [['lease-row', /lease row/i]],
  'cron-job': [['none', /nothing/i]],
  'import-once': [['unique-constraint', /unique/i]],
  'exclusion-constraint': [['unique-constraint', /constraint/i]],
  'single-flight': [['redis', /Redis/i]],
  'job-claim': [['lease-row', /lease row/i]],
  'store-lease': [['lease-row', /lease row/i]],
  'versioned-entry': [['conditional-update', /conditional write/i]],
  'shared-refresh': [['conditional-update', /conditional write/i]],
  'lock-object': [['conditional-update', /conditional write/i]],
  proxy: [['etcd', /etcd/]],
  'cut-off': [['etcd', /etcd/]],
};

const ends = outcomes().map((outcome) => {
  const { candidate, practice, blanks, path } = outcome;
  const question = questionById(practice.question);
  if (question === undefined) throw new Error(`no question ${practice.question}`);
  const sent = parseBlanks(new URL(practiceHref(practice, blanks), 'http://localhost').searchParams);
  const answers: Answers = Object.fromEntries(path.map((one) => [one.question.id, one.choice.id]));
  return { query: new URLSearchParams(answers).toString(), candidate, answers, question, sent };
});

describe('at every outcome of the wizard', () => {
  it('the filled-in lock is the recommended one, by name and in the paragraph', () => {
    for (const { query, candidate, question, sent } of ends) {
      const match = named[candidate.id]?.find(([lock]) => lock === sent.lock);
      expect(match, `${candidate.id} fills in ${sent.lock}: ${query}`).toBeDefined();
      if (match === undefined) continue;
      expect(lockWords[match[0]].label, query).toMatch(match[1]);
      expect(assemble(sent, question.words), query).toContain(`I’d use ${lockWords[match[0]].spoken} because`);
    }
  });

  it('the reason names no other kind of database lock than the one filled in', () => {
    for (const { query, sent } of ends) {
      for (const [lock, words] of [
        ['advisory', /advisory/i],
        ['serializable', /serializable transaction/i],
        ['lease-row', /lease row/i],
        ['sql', /row lock/i],
      ] as const) {
        if (lock !== sent.lock) expect(sent.reason, query).not.toMatch(words);
      }
    }
  });

  it('the practice question agrees that a second run does no harm, if the learner said so', () => {
    for (const { query, answers, question, sent } of ends) {
      if (answers.harm !== 'waste' && answers.harm !== 'nothing') continue;
      const harmless = !question.facts.correctness || givenOf(sent, question.facts, question.words).backstop;
      expect(harmless, `${query} leads to ${question.id}`).toBe(true);
    }
  });
});

describe('the links of an outcome', () => {
  it.each(
    wizard.candidates.flatMap((one) =>
      [one, ...(one.cases ?? [])].flatMap(({ lesson }) => (lesson ? [[one.id, lesson]] : [])),
    ),
  )('%s has its lesson, %s', (_, slug) => {
    expect(lessonBySlug(slug)?.slug).toBe(slug);
  });
});
