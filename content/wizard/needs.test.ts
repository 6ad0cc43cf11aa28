// The first screen and its five short ways.
import { describe, expect, it } from 'vitest';
import { parseAddress } from '#lib/wizard/address.ts';
import { flipOf } from '#lib/wizard/flip.ts';
import { choicesOn } from '#lib/wizard/given.ts';
import { pageOf, type WizardPage } from '#lib/wizard/page.ts';
import { mostQuestionsAhead, walk } from '#lib/wizard/walk.ts';
import { wizard } from '../wizard.ts';
import { ends, outcomeOf } from './ends.fixture.ts';

const rows = ['best-effort', 'correctness', 'database', 'regions', 'kubernetes'];
const open = (query: string): WizardPage => pageOf(wizard, parseAddress(wizard, new URLSearchParams(query)));

function labelsAt(query: string): readonly string[] {
  const page = open(query);
  return page.kind === 'question' ? page.question.choices.map(({ label }) => label) : [];
}

it('the first screen has the five rows of the decision framework, and “Something else”', () => {
  expect(labelsAt('')).toEqual([
    'Fast, best-effort',
    'Correctness-critical',
    'Already have a database, low scale',
    'Multi-region',
    'Kubernetes-native',
    'Something else',
  ]);
  expect(open('need=other')).toMatchObject({ question: { id: 'guarded' }, before: { id: 'need' } });
});

describe.each(rows)('the row %s', (need) => {
  const all = ends({ need });

  it('asks at most two more questions, of at most four choices, or six for what regions share', () => {
    expect(mostQuestionsAhead(wizard, { need })).toBe(2);
    for (const { answers, outcome } of all)
      for (const { question } of outcome.path.slice(1).filter(({ question }) => question.id in answers))
        expect(question.choices.length, question.id).toBeLessThanOrEqual(
          need === 'regions' && question.id === 'action' ? 6 : 4,
        );
  });

  it('recommends the design that the general questions recommend for the same facts', () => {
    for (const { outcome } of all) {
      const facts = { ...choicesOn(outcome.path), need: 'other' };
      expect(walk(wizard, facts)).toMatchObject({ candidate: { id: outcome.candidate.id } });
    }
  });

  it('lets the learner change every assumption to any other choice, and go on to a result', () => {
    for (const { answers, outcome } of all) {
      for (const { question } of outcome.path.filter(({ source }) => source === 'assumed')) {
        expect(pageOf(wizard, { answers, ask: question.id, notices: [] })).toMatchObject({ question });
        for (const { id } of question.choices)
          for (const changed of ends({ ...answers, [question.id]: id }))
            expect(choicesOn(changed.outcome.path)[question.id]).toBe(id);
      }
    }
  });
});

it.each([
  ['need=best-effort&work=cron&twice=same', 'redis', 'run=redis', 'twice=again', 'unique-run'],
  ['need=correctness&risk=charge&key=yes', 'idempotency-key', '', 'key=no', 'state-machine'],
  ['need=correctness&risk=leaders&check=yes', 'etcd', 'run=etcd', 'check=no', 'cut-off'],
  [
    'need=database&action=update&steps=none',
    'select-for-update',
    'hold=moment regions=one row=one',
    'steps=call',
    'state-machine',
  ],
  ['need=regions&action=update&commit=global', 'spanner', 'scope=one hold=moment', 'commit=many', 'home-region'],
  ['need=best-effort&work=message&rerun=same', 'redis', 'run=redis', 'rerun=send', 'state-machine'],
  ['need=best-effort&work=message&rerun=rows', 'idempotency-key', '', 'rerun=send', 'state-machine'],
  ['need=best-effort&work=message&rerun=send', 'state-machine', '', 'rerun=key', 'idempotency-key'],
  ['need=best-effort&work=call&rerun=key', 'idempotency-key', '', 'rerun=send', 'state-machine'],
  ['need=database&action=update&steps=message', 'outbox', '', 'steps=none', 'select-for-update'],
  ['need=database&action=create', 'unique-constraint', 'hold=moment regions=one', 'regions=many', 'home-region'],
  [
    'need=regions&action=update&commit=one',
    'select-for-update',
    'scope=one hold=moment row=one',
    'commit=many',
    'home-region',
  ],
  ['need=regions&action=cron&twice=again', 'unique-run', '', 'twice=same', 'redis'],
  ['need=regions&action=lead&check=yes', 'etcd', 'run=etcd', 'check=no', 'cut-off'],
  ['need=kubernetes&workload=operator', 'kubernetes-lease', 'check=yes', 'check=no', 'cut-off'],
  ['need=kubernetes&workload=leader&check=yes', 'kubernetes-lease', '', 'check=no', 'cut-off'],
])('%s recommends %s, assumes “%s”, and %s would lead to %s', (query, id, assumptions, change, other) => {
  const outcome = outcomeOf(query);
  const assumed = outcome.path.filter(({ source }) => source === 'assumed');
  const flip = flipOf(wizard, Object.fromEntries(new URLSearchParams(query)), outcome);
  expect(outcome.candidate.id).toBe(id);
  expect(assumed.map(({ question, choice }) => `${question.id}=${choice.id}`).join(' ')).toBe(assumptions);
  expect([`${flip?.question.id}=${flip?.choice.id}`, flip?.candidate.id]).toEqual([change, other]);
});

it('a row speaks of money only if the learner did', () => {
  for (const { answers, outcome } of rows.flatMap((need) => ends({ need }))) {
    const { candidate, objection, reasons } = outcome;
    const words = [candidate.title, candidate.say, candidate.detail, candidate.because, objection?.answer, ...reasons];
    const money = /(?<!in )\bcharg|\bamount|\bmoney|\bpayment\b(?! or)|\bprovider/;
    if (answers.risk === 'charge') expect(candidate.say).toMatch(/charg/);
    else if (answers.risk !== 'transfer') expect.soft(words.join(' '), JSON.stringify(answers)).not.toMatch(money);
  }
});

it('every multi-region sentence says what the regions do', () => {
  for (const { outcome } of [...ends({ need: 'regions' }), ...ends({ need: 'regions', action: 'take', hold: 'think' })])
    expect.soft(outcome.candidate.say).toMatch(/region/);
});

it.each([
  ['need=best-effort&work=message&rerun=send', /^An e-mail or call can’t join my transaction.*message’s id first/],
  ['need=best-effort&work=message&rerun=rows', /same transaction as its database changes, and acknowledge/],
  ['need=best-effort&work=message&rerun=same', /message’s id with a Redis SET/],
  ['need=database&action=update&steps=message', /FOR UPDATE.*outbox row in the same transaction/],
  ['need=correctness&risk=transfer&steps=call', /reserve the amount/],
  ['need=correctness&risk=sale&hold=work', /claim the item’s row/],
  ['need=regions&action=take&commit=global', /cross-region round trip/],
  ['need=regions&action=create&commit=one', /every insert to the one region that writes/],
])('the sentence for %s is about that case', (query, words) => expect(outcomeOf(query).candidate.say).toMatch(words));

it('a decision that has to search its rows, such as a check for a cycle, gets a serializable transaction', () => {
  for (const row of ['need=database&steps=none', 'need=regions&commit=one'])
    expect(outcomeOf(`${row}&action=update&row=several`).candidate.id).toBe('serializable');
});

it('an answer left over from another row does not replace what this row implies', () => {
  expect(outcomeOf('need=correctness&risk=charge&key=yes&guarded=cache&harm=nothing').candidate.id).toBe(
    'idempotency-key',
  );
});

it('counts and goes back over the questions that were asked, not those that were implied or assumed', () => {
  expect(open('need=database&action=update')).toMatchObject({ number: 3, atMost: 0, before: { id: 'action' } });
});

it('every correctness-critical result, and every payment, says why ZooKeeper alone is not enough', () => {
  const payments = ends({ guarded: 'external', harm: 'wrong' }).filter(({ answers }) => answers.wait !== 'shared');
  const saga = ends({ guarded: 'external', harm: 'half', second: 'refuses' });
  for (const { outcome } of [...ends({ need: 'correctness' }), ...payments, ...saga])
    expect(outcome.objection?.question).toMatch(/^Why is ZooKeeper .*alone not enough/);
  for (const { outcome } of payments)
    expect(outcome.objection?.answer).toMatch(/retry.*charges again.*session expires/);
});

it.each([
  ['guarded=external', /^A double charge/],
  ['guarded=rows', /^A race or a repeat/],
  ['guarded=job', /^It runs twice/],
  ['guarded=task', /^It runs twice/],
  ['guarded=role', /^Two instances/],
  ['guarded=file', /^Two writers/],
  ['guarded=cache', /^Many requests rebuild/],
  ['guarded=job&harm=waste', /^Yes, the result is just as good/],
])('%s offers the usual case first', (query, usual) => expect(labelsAt(query)[0]).toMatch(usual));
