// Walks every path through the wizard to its end. fast-check adds combinations of answers that the questions never lead
// to.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { askKey, parseAddress, wizardHref } from '#lib/wizard/address.ts';
import { flipOf } from '#lib/wizard/flip.ts';
import { choicesOn, meets } from '#lib/wizard/given.ts';
import type { Answers, Condition, Simpler } from '#lib/wizard/tree.ts';
import { mostQuestionsAhead, verdictOn, walk } from '#lib/wizard/walk.ts';
import { sources } from './sources.ts';
import { designsOf } from './wizard/designs.fixture.ts';
import { type End, ends, outcomeOf } from './wizard/ends.fixture.ts';
import { wizard } from './wizard.ts';

const all = ends();
const general = all.filter(({ answers }) => answers.need === 'other');
const describeEnd = (end: End) => new URLSearchParams(end.answers).toString();

const recommended = (query: string) => outcomeOf(query).candidate.id;
const rejection = (query: string, id: string) =>
  outcomeOf(query).rejections.find((one) => one.candidate.id === id)?.why ?? '';
const recommendable = wizard.candidates.filter((one) => one.never !== true);

/** Any mixture of answers in any order, including answers to questions that never come up. */
const mixed: fc.Arbitrary<Answers> = fc
  .tuple(...wizard.questions.map((one) => fc.option(fc.constantFrom(...one.choices.map((choice) => choice.id)))))
  .map((picked) =>
    Object.fromEntries(
      wizard.questions.flatMap((one, at) => {
        const choice = picked[at];
        return choice === null || choice === undefined ? [] : [[one.id, choice]];
      }),
    ),
  )
  .map((answers) => ({ need: 'other', ...answers }));

describe('every path through the wizard', () => {
  it('ends after at most seven general questions, or eight if an answer was corrected', () => {
    expect(general.length).toBeGreaterThan(50);
    for (const end of general) {
      const kept = end.outcome.path.slice(1).filter(({ source }) => source !== 'corrected');
      expect(kept.length, describeEnd(end)).toBeLessThanOrEqual(7);
    }
    expect(mostQuestionsAhead(wizard, { need: 'other' })).toBeLessThanOrEqual(8);
  });

  it('lets a duplicate call, row or job through only after asking whether it is really harmless', () => {
    const tolerant = ['do-nothing', 'cron-job', 'redis', 'best-effort-lease'];
    for (const end of all.filter(({ outcome }) => tolerant.includes(outcome.candidate.id))) {
      if (meets(choicesOn(end.outcome.path), { guarded: ['file', 'role'] })) continue;
      expect(end.answers.twice ?? end.answers.rerun, describeEnd(end)).toBe('same');
    }
  });

  it('reaches every recommendation, and never one that is only listed to be rejected', () => {
    const reached = new Set(all.map((end) => end.outcome.candidate.id));
    expect([...reached].sort()).toEqual(recommendable.map((one) => one.id).sort());
    expect(reached.size).toBe(43);
    expect(reached.has('redlock')).toBe(false);
  });

  it('rejects every other candidate once, with a reason', { tags: 'slow' }, () => {
    for (const end of all) {
      const rejected = end.outcome.rejections.map((one) => one.candidate.id);
      const others = wizard.candidates.filter((one) => one.id !== end.outcome.candidate.id).map((one) => one.id);
      expect(rejected, describeEnd(end)).toEqual(others);
      for (const one of end.outcome.rejections) expect(one.why.length, one.candidate.id).toBeGreaterThan(15);
    }
  });

  it('gives a reason from the answers for the three rejections in view', () => {
    for (const end of all) {
      expect(
        end.outcome.askedAbout.filter((one) => one.given !== null),
        describeEnd(end),
      ).toHaveLength(3);
    }
  });

  it('uses every general answer: for the recommendation, or against another candidate', () => {
    for (const end of general) {
      const { path, candidate, rejections } = end.outcome;
      for (const given of path.slice(1)) {
        const isUsed =
          verdictOn(candidate, given) ?? given.choice.means ?? rejections.find((one) => one.given === given);
        expect.soft(isUsed, `${describeEnd(end)}: ${given.question.id}`).toBeDefined();
      }
    }
  });

  it('names at least one answer that supports the recommendation, and none that speaks against it', () => {
    for (const end of all) {
      const verdicts = end.outcome.path.map((one) => verdictOn(end.outcome.candidate, one));
      expect(
        verdicts.some((one) => one?.grade === 'yes'),
        describeEnd(end),
      ).toBe(true);
      expect(
        verdicts.every((one) => one === undefined || one.grade === 'yes'),
        describeEnd(end),
      ).toBe(true);
    }
  });

  it('offers an alternative that the answers do not rule out', () => {
    for (const end of all) {
      const { alternative, candidate } = end.outcome;
      expect(alternative.candidate.id, describeEnd(end)).not.toBe(candidate.id);
      const rejected = end.outcome.rejections.find((one) => one.candidate.id === alternative.candidate.id);
      expect(rejected?.grade, describeEnd(end)).not.toBe('no');
    }
  });

  it('asks no useless question: each one can change the advice', () => {
    const check = (before: Answers): string => {
      const step = walk(wizard, before);
      if (step.kind === 'outcome') return step.candidate.say;
      const { id, choices } = step.question;
      const after = choices.map((one) => check({ ...before, [id]: one.id }));
      expect(new Set(after).size, `${new URLSearchParams(before)}: ${id}`).toBeGreaterThan(1);
      return after.join();
    };
    check({});
  });

  it('has simpler questions that lead to every general choice, and to nothing else', () => {
    const leaves = (from: Simpler | string): string[] =>
      typeof from === 'string' ? [from] : [...leaves(from.yes), ...leaves(from.no)];
    for (const { id, choices, unsure } of wizard.questions) {
      if (!unsure) continue;
      // Released addresses hold the replies, so a choice for one special problem may have no simpler question.
      const plain = choices.filter((one) => one.rulesOut === undefined && one.corrects?.harm !== 'local');
      const expected = ['claims', 'cause'].includes(id) ? choices : plain;
      expect(new Set(leaves(unsure)), id).toEqual(new Set(expected.map((one) => one.id)));
    }
  });

  it('offers no more choices than there are number keys', () => {
    const asked = all.flatMap(({ outcome }) => outcome.path);
    expect(Math.max(...asked.map(({ question }) => question.choices.length))).toBeLessThanOrEqual(10);
  });

  it('has no unused case', () => {
    const facts = all.flatMap(({ answers, outcome }) => [answers, choicesOn(outcome.path)]);
    for (const { when } of wizard.candidates.flatMap((one) => one.cases ?? [])) {
      expect(
        facts.some((one) => meets(one, when)),
        JSON.stringify(when),
      ).toBe(true);
    }
  });

  it('has no unused choice: each one occurs on a path, and each question comes up', () => {
    for (const question of wizard.questions) {
      for (const choice of question.choices) {
        const used = all.some((end) => end.answers[question.id] === choice.id);
        expect(used, `${question.id}=${choice.id}`).toBe(true);
      }
    }
  });
});

it('every outcome has one answer that changes it, however the following questions are answered', {
  tags: 'slow',
}, () => {
  for (const end of all) {
    const flip = flipOf(wizard, end.answers, end.outcome);
    const there = ends({ ...end.answers, [flip.question.id]: flip.choice.id }).map((one) => one.outcome.candidate.id);
    expect(there, describeEnd(end)).not.toContain(end.outcome.candidate.id);
    expect(flip.candidate.id).toBe(there[0]);
    expect(flip.isUsual).toBe(new Set(there).size > 1);
    expect(outcomeOf(new URLSearchParams(flip.answers).toString()).candidate.id).toBe(flip.candidate.id);
  }
});

describe('answers in the address', () => {
  it('come back unchanged, whatever they are', async () => {
    await fc.assert(
      fc.property(mixed, (answers) => {
        const url = new URL(wizardHref(wizard, answers), 'http://localhost');
        expect(parseAddress(wizard, url.searchParams)).toEqual({ answers, ask: null, notices: [] });
      }),
    );
  });

  it('mean the same in any order', async () => {
    await fc.assert(
      fc.property(
        mixed.chain((answers) =>
          fc.tuple(
            fc.constant(answers),
            fc.shuffledSubarray(Object.entries(answers), { minLength: Object.keys(answers).length }),
          ),
        ),
        ([answers, shuffled]) => {
          const parsed = parseAddress(wizard, new URLSearchParams(shuffled));
          expect(walk(wizard, parsed.answers)).toEqual(walk(wizard, answers));
        },
      ),
    );
  });

  it('keep every other answer when one is changed', async () => {
    await fc.assert(
      fc.property(mixed, fc.constantFrom(...wizard.questions), (answers, question) => {
        for (const choice of question.choices) {
          const url = new URL(wizardHref(wizard, { ...answers, [question.id]: choice.id }), 'http://localhost');
          expect(parseAddress(wizard, url.searchParams).answers).toEqual({ ...answers, [question.id]: choice.id });
        }
      }),
    );
  });

  it('accept any text', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.oneof(fc.string(), fc.constantFrom('refuse', 'harm', askKey)), fc.string())),
        (pairs) => {
          const parsed = parseAddress(wizard, new URLSearchParams(pairs.map(([key, value]) => [key, value])));
          expect(walk(wizard, parsed.answers).kind).toBeDefined();
        },
      ),
    );
  });
});

describe('the recommendations for typical use cases', () => {
  it('fast, best-effort: Redis when a duplicate only costs work, with SET NX PX and not SETNX', () => {
    const query = 'guarded=job&harm=waste&twice=same&run=redis';
    expect(recommended(query)).toBe('redis');
    expect(outcomeOf(query).candidate.say).toMatch(/SET with NX, PX/);
    expect(outcomeOf(query).candidate.watch).toMatch(/not the old SETNX/);
  });

  it('deduplication and cron where a duplicate hurts: a record or a key, and no lock', () => {
    expect(recommended('harm=wrong&guarded=job')).toBe('unique-run');
    expect(recommended('guarded=rows&harm=wrong&conflict=repeat')).toBe('idempotency-key');
  });

  it('correctness-critical payments: an idempotency key, and never ZooKeeper or etcd', () => {
    expect(recommended('guarded=external&harm=wrong&key=yes')).toBe('idempotency-key');
    expect(recommended('guarded=external&harm=wrong&key=no&wait=now')).toBe('state-machine');
    for (const end of all.filter((one) => one.answers.guarded === 'external' && one.answers.harm !== 'waste')) {
      expect(['etcd', 'zookeeper', 'redis', 'redlock'], describeEnd(end)).not.toContain(end.outcome.candidate.id);
    }
    expect(rejection('guarded=external&harm=wrong&key=no&wait=now', 'etcd')).toMatch(/cannot take back a call/);
  });

  it('correctness-critical resource that can check: ZooKeeper or etcd and a fencing token', () => {
    for (const run of ['etcd', 'zookeeper'] as const) {
      const found = outcomeOf(`guarded=file&harm=wrong&effects=none&store=service&run=${run}`).candidate;
      expect(found.id).toBe(run);
      expect(found.say).toMatch(/fencing token/);
      expect(found.detail).toMatch(/before it reads/);
    }
  });

  it('correctness-critical resource that cannot check: no lease is called enough', () => {
    expect(recommended('guarded=file&harm=wrong&effects=none&store=share')).toBe('proxy');
    expect(recommended('harm=wrong&guarded=role&check=no')).toBe('cut-off');
  });

  it('a database already there: a condition first, else the row lock in the transaction that writes', () => {
    expect(recommended('guarded=rows&harm=wrong&conflict=condition&hold=moment&regions=one&crowd=few')).toBe(
      'conditional-update',
    );
    expect(recommended('guarded=rows&harm=wrong&conflict=unique&hold=moment&regions=one')).toBe('unique-constraint');
    const locked = 'guarded=rows&harm=wrong&conflict=no&scope=one&regions=one&hold=moment';
    expect(recommended(`${locked}&row=one`)).toBe('select-for-update');
    expect(outcomeOf(`${locked}&row=one`).candidate.because).toMatch(/scale with the number of rows/);
    expect(recommended(`${locked}&row=several`)).toBe('serializable');
    expect(recommended(`${locked}&row=none`)).toBe('advisory-lock');
  });

  it('multi-region: transactions in a database that commits across regions, or a home for each row', () => {
    const several = 'guarded=rows&harm=wrong&conflict=no&scope=one&hold=moment';
    expect(recommended(`${several}&regions=global`)).toBe('spanner');
    expect(recommended(`${several}&regions=many`)).toBe('home-region');
  });

  it('Kubernetes: a Lease and epochs, not the etcd of the control plane', () => {
    const query = 'harm=wrong&guarded=role&check=yes&run=kubernetes&writes=store';
    expect(recommended(query)).toBe('kubernetes-lease');
    expect(outcomeOf(query).candidate.say).toMatch(/Kubernetes Lease.*doesn’t fence.*epoch/);
    expect(outcomeOf(query).candidate.detail).toMatch(/not with the control plane’s etcd/);
    expect(outcomeOf(query).objection?.answer).toMatch(/belongs to the API server/);
    expect(rejection(query, 'etcd')).toMatch(/belongs to the API server/);
  });

  it('a lock that only saves work speaks of no token, whatever it is kept in', () => {
    for (const end of all.filter((one) => one.answers.harm === 'waste' && one.answers.twice !== 'again')) {
      // A device that obeys two clients is never fine.
      if (end.answers.guarded === 'device') continue;
      const { say, detail } = end.outcome.candidate;
      expect(say + detail, describeEnd(end)).not.toMatch(/token|epoch/);
      // A claimed job has an attempt number anyway, and its practice question needs it.
      if (end.outcome.candidate.id === 'job-claim') continue;
      expect(
        designsOf(end.outcome.candidate.id).map(({ check }) => check),
        describeEnd(end),
      ).not.toContain('token');
    }
  });

  it('rate limiting: an atomic counter and no lock', () => {
    expect(recommended('guarded=counter&count=window')).toBe('atomic-counter');
  });
});

describe('what the wizard says', () => {
  const variants = wizard.candidates.flatMap((one) => [one, ...(one.cases ?? []).map((it) => ({ ...one, ...it }))]);
  const texts = variants.flatMap((one) => [
    one.title,
    one.name,
    one.say,
    one.detail,
    one.because,
    one.watch,
    one.cost,
    ...one.alternatives.map((it) => it.when),
    ...Object.values(one.verdicts).flatMap((of) => Object.values(of).map((it) => it.why)),
  ]);

  it('has one sentence of at most 40 words to say, for one case', () => {
    for (const { say } of [...variants, ...all.map(({ outcome }) => outcome.candidate)]) {
      expect.soft(say).toMatch(/^[A-Z][^.;?!]+\.$/);
      expect.soft(say).toMatch(/\bI(’d| wouldn’t) /);
      expect.soft(say).not.toMatch(/^If |otherwise/i);
      expect.soft(say.split(' ').length, say).toBeLessThanOrEqual(40);
    }
  });

  it('has its own sentence wherever a case has its own title or longer answer', () => {
    for (const one of wizard.candidates.flatMap(({ cases = [] }) => cases).filter((it) => it.title ?? it.detail))
      expect(one.say, JSON.stringify(one.when)).toBeDefined();
  });

  it('keeps every answer short enough for the drawn path', () => {
    for (const { short } of wizard.questions.flatMap(({ choices }) => choices))
      expect(short.length, short).toBeLessThanOrEqual(36);
  });

  it('speaks of a TrueTime lock only to say that there is none', () => {
    expect(texts.filter((one) => /TrueTime lock/i.test(one))).toEqual([]);
    expect(outcomeOf('need=regions&action=update&commit=global').objection).toMatchObject({
      question: expect.stringMatching(/TrueTime lock/),
      answer: expect.stringMatching(/^There is no such lock/),
    });
  });

  it('implies, assumes and turns on choices that exist', () => {
    const ofChoices = wizard.questions.flatMap(({ choices }) => choices.flatMap((one) => [one.implies, one.assumes]));
    const ofRules = [
      ...wizard.turningPoints.flatMap(({ when, to }) => [when, to]),
      ...wizard.objections.map(({ when }) => when),
    ];
    for (const [id, named] of [wizard.opening.assumes, ...ofChoices, ...ofRules].flatMap((one) =>
      Object.entries(one ?? {}),
    )) {
      const known = wizard.questions.find((one) => one.id === id)?.choices.map((one) => one.id);
      expect(known, id).toEqual(expect.arrayContaining([named].flat()));
    }
  });

  it('ends its sentences, and does not shout', () => {
    for (const text of texts) expect(text).not.toMatch(/!|\s$|\.\.$/);
    for (const one of variants) {
      for (const text of [one.say, one.detail, one.because, one.watch, one.cost]) expect(text).toMatch(/[.?]$/);
    }
  });

  it('judges only choices that exist', () => {
    for (const one of variants) {
      for (const [id, verdicts] of Object.entries(one.verdicts)) {
        const question = wizard.questions.find((it) => it.id === id);
        const known = question ? [...question.choices.map((it) => it.id), 'otherwise'] : [];
        for (const choice of Object.keys(verdicts)) expect(known, `${one.id}: ${id}=${choice}`).toContain(choice);
      }
      for (const other of one.alternatives) expect(wizard.candidates.map((it) => it.id)).toContain(other.id);
    }
  });

  it('asks in an order in which each condition looks back', () => {
    const conditions = (list: readonly Condition[] = []) => list.flatMap((one) => Object.entries(one));
    wizard.questions.forEach((question, at) => {
      const earlier = wizard.questions.slice(0, at);
      for (const [id, choices] of conditions(question.when)) {
        const known = earlier.find((one) => one.id === id)?.choices.map((one) => one.id) ?? [];
        for (const choice of choices) expect(known, `${question.id}: ${id}=${choice}`).toContain(choice);
      }
      expect(question.id).not.toBe(askKey);
    });
    const ids = [...wizard.questions.map((one) => one.id), ...wizard.candidates.map((one) => one.id)];
    expect(new Set(ids).size).toBe(ids.length);
  });

  it('names sources that are in the bibliography', () => {
    const keys = sources.map((one) => one.key);
    for (const one of variants) {
      expect(one.cites.length).toBeGreaterThan(0);
      for (const key of one.cites) expect(keys, one.id).toContain(key);
    }
  });
});
