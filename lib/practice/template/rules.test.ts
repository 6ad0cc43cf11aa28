// For every rule, an answer that it catches and one that it accepts, and laws about all rules together.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { allIdeas } from '#lib/node/course/practice/ideas.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { saidIn, type Turn } from '../interview/interview.ts';
import { parse } from '../language/stance.ts';
import { namesIn } from '../reading/names.ts';
import { isFault, judge, rules } from './rules.ts';
import { type Blanks, costIds, emptyBlanks, fencingIds, lockIds, outageIds } from './template.ts';

const questions = allQuestions();
const ideas = allIdeas();

/** `heard` and `doubted` stand in for the grader, so that these tests do not depend on its accuracy. */
type Said = Partial<Blanks> & { readonly heard?: readonly string[]; readonly doubted?: readonly string[] };
type Answer = Said & { readonly about: string };

function judged({ about, heard = [], doubted = [], ...blanks }: Answer): Turn {
  const question = questions.find(({ id }) => id === about)!;
  return judge({ ...emptyBlanks, ...blanks }, question, (text) => {
    const among = (entries: readonly { id: string }[]) =>
      entries
        .filter(({ id }) => heard.includes(id) || doubted.includes(id))
        .map(({ id }) => ({ id, sure: heard.includes(id), evidence: [{ start: 0, end: text.length, text }] }));
    const claims = namesIn(parse(text), ideas);
    return {
      score: 0,
      points: among(question.points),
      mistakes: among(question.mistakes),
      tooLittle: text === 'asdf',
      claims,
    };
  });
}

const idsOf = (answer: Answer): string[] => judged(answer).notes.map(({ id }) => id);

const lease = {
  lock: 'etcd',
  reason: 'a crash must not stop us',
  ttlSeconds: 30,
  heartbeatSeconds: 10,
  fencing: 'seal',
} as const;
const leader = (more: Said = {}): Answer => ({ about: 'leader', heard: ['split-brain'], ...lease, ...more });
const service = (more: Said = {}): Answer => ({
  about: 'lock-service',
  heard: ['lease-api'],
  ...lease,
  lock: 'raft-log',
  ...more,
});

/** For each rule: answers that it catches, and similar ones that it accepts. */
const examples: Readonly<Record<string, { readonly fires: readonly Answer[]; readonly silent: readonly Answer[] }>> = {
  'cost-blank': { fires: [leader()], silent: [leader({ cost: 'harm' })] },
  'cost-understated': {
    fires: [leader({ cost: 'waste' })],
    silent: [
      { about: 'redis-lock', cost: 'waste' },
      { about: 'file', ...lease, cost: 'waste', heard: ['conditional-put'] },
    ],
  },
  'cost-overstated': { fires: [{ about: 'redis-lock', cost: 'harm' }], silent: [leader({ cost: 'harm' })] },
  'check-blank': { fires: [leader()], silent: [leader({ check: 'it checks the epoch' }), { about: 'redis-lock' }] },
  'check-too-little': { fires: [leader({ check: 'asdf' })], silent: [leader()] },
  'reason-too-little': { fires: [leader({ reason: 'asdf' })], silent: [leader()] },
  'outage-blank': { fires: [leader()], silent: [leader({ outage: 'stop' }), leader({ lock: 'sql' })] },
  'outage-unprotected': {
    fires: [leader({ outage: 'continue' })],
    silent: [{ about: 'file', ...lease, outage: 'continue', heard: ['conditional-put'] }],
  },
  'lock-blank': { fires: [leader({ lock: null })], silent: [leader()] },
  'reason-blank': { fires: [leader({ reason: '  ' })], silent: [leader()] },
  'ttl-blank': { fires: [leader({ ttlSeconds: null })], silent: [leader(), leader({ lock: 'sql', ttlSeconds: null })] },
  'heartbeat-blank': {
    fires: [leader({ heartbeatSeconds: null })],
    silent: [leader({ heartbeatSeconds: 0 }), leader({ lock: 'queue', heartbeatSeconds: null })],
  },
  'fencing-blank': {
    fires: [leader({ fencing: null }), { about: 'cron', lock: 'queue' }, { about: 'file', lock: 'advisory' }],
    silent: [leader(), { about: 'cron', lock: 'unique-constraint' }, { about: 'booking', lock: 'advisory' }],
  },
  'wrong-tool': {
    fires: [
      { about: 'booking', lock: 'idempotency-key' },
      { about: 'payments', lock: 'none', reason: 'we are careful' },
      { about: 'leader', lock: 'atomic-counter' },
      { about: 'cron', lock: 'atomic-counter' },
      { about: 'rate-limit', lock: 'unique-constraint' },
      { about: 'file', lock: 'none' },
      service({ lock: 'none' }),
      { about: 'rate-limit', lock: 'serializable', heard: ['atomic-count'] },
      { about: 'cron', ...lease },
      { about: 'payments', ...lease, doubted: ['same-key'] },
      service({ lock: 'redis' }),
    ],
    silent: [
      { about: 'booking', lock: 'unique-constraint' },
      { about: 'payments', lock: 'none', heard: ['same-key'] },
      { about: 'cron', lock: 'idempotency-key' },
      { about: 'cron', ...lease, heard: ['run-key'] },
    ],
  },
  'half-tool': {
    fires: [
      { about: 'payments', lock: 'unique-constraint', reason: 'one row for each order' },
      { about: 'cron', lock: 'queue' },
      { about: 'rate-limit', lock: 'none', reason: 'locks are slow' },
      { about: 'leader', lock: 'conditional-update' },
      service({ lock: 'lease-row', notes: 'Replication is asynchronous.' }),
      { about: 'booking', lock: 'advisory', reason: 'the database is there' },
    ],
    silent: [
      { about: 'payments', lock: 'unique-constraint', heard: ['same-key'] },
      { about: 'rate-limit', lock: 'none', heard: ['atomic-count'] },
      { about: 'cron', lock: 'none', heard: ['each-mail'] },
      service({ lock: 'lease-row', heard: ['majority-log'] }),
    ],
  },
  'redis-for-correctness': {
    fires: [leader({ lock: 'redis', fencing: 'none' }), { about: 'payments', lock: 'redis', fencing: 'writes' }],
    silent: [
      leader({ lock: 'redis' }),
      { about: 'booking', lock: 'redis', heard: ['conditional-update'] },
      { about: 'rate-limit', lock: 'redis' },
    ],
  },
  'redlock-for-correctness': {
    fires: [leader({ lock: 'redlock', fencing: 'not-needed' })],
    silent: [leader({ lock: 'redis', fencing: 'not-needed' }), leader({ lock: 'redlock' })],
  },
  'lock-by-reflex': {
    fires: [
      { about: 'booking', ...lease },
      { about: 'file', lock: 'sql' },
    ],
    silent: [
      leader(),
      { about: 'booking', lock: 'sql' },
      { about: 'booking', ...lease, heard: ['conditional-update'] },
    ],
  },
  'row-lock-elsewhere': {
    fires: [
      leader({ lock: 'sql' }),
      leader({ lock: 'advisory' }),
      leader({ lock: 'serializable' }),
      { about: 'file', lock: 'spanner' },
    ],
    silent: [{ about: 'booking', lock: 'sql' }, leader()],
  },
  'own-check': {
    fires: [
      { about: 'booking', lock: 'conditional-update', heard: ['expiring-hold'] },
      { about: 'rate-limit', lock: 'none', heard: ['atomic-count'] },
    ],
    silent: [
      { about: 'booking', lock: 'redis' },
      { about: 'booking', lock: 'idempotency-key' },
    ],
  },
  'advisory-scope': {
    fires: [{ about: 'booking', lock: 'advisory', reason: 'the database is there' }],
    silent: [
      { about: 'booking', lock: 'advisory', reason: 'it ends with the transaction' },
      { about: 'booking', lock: 'sql' },
    ],
  },
  'serializable-retry': {
    fires: [{ about: 'booking', lock: 'serializable', reason: 'the rule spans many rows' }],
    silent: [
      { about: 'booking', lock: 'serializable', reason: 'one of two is aborted, and I retry it' },
      { about: 'booking', lock: 'sql' },
    ],
  },
  'lease-row-clock': {
    fires: [leader({ lock: 'lease-row' })],
    silent: [leader({ lock: 'lease-row', notes: 'The clock of the database decides.' }), leader()],
  },
  'granted-by-the-row': {
    fires: [leader({ lock: 'lease-row', notes: 'The clock of the database decides.' })],
    silent: [leader({ lock: 'lease-row', fencing: 'none' }), leader()],
  },
  'one-transaction': {
    fires: [{ about: 'booking', lock: 'sql', heard: ['expiring-hold'] }],
    silent: [{ about: 'cron', lock: 'sql' }],
  },
  'lock-saves-work': {
    fires: [{ about: 'file', ...lease, lock: 'redis', heard: ['conditional-put'] }],
    silent: [{ about: 'file', ...lease, lock: 'redis' }],
  },
  'granted-and-checked': {
    fires: [leader(), service()],
    silent: [leader({ fencing: 'none' }), leader({ lock: 'redis' })],
  },
  'service-unneeded': { fires: [leader({ lock: 'raft-log' })], silent: [service(), leader()] },
  'just-setnx': {
    fires: [{ about: 'cron', lock: 'redis', reason: 'Redis is fast and we have it' }],
    silent: [
      { about: 'cron', lock: 'redis', reason: 'Redis is fast', ttlSeconds: 30 },
      { about: 'cron', lock: 'redis', reason: 'a failover may forget it' },
      { about: 'cron', lock: 'redis', reason: '' },
    ],
  },
  'failover-unsaid': {
    fires: [{ about: 'cron', lock: 'redis', reason: 'Redis is fast', ttlSeconds: 30 }],
    silent: [{ about: 'cron', lock: 'redis', reason: 'losing it in a failover costs work', ttlSeconds: 30 }, leader()],
  },
  'setnx-command': {
    fires: [leader({ notes: 'I would call SETNX and then EXPIRE.' })],
    silent: [leader({ notes: 'Not SETNX, but SET with NX and PX.' }), leader()],
  },
  'bare-delete': {
    fires: [leader({ lock: 'redis', notes: 'When done it deletes the key.' })],
    silent: [leader({ lock: 'redis', notes: 'It deletes the key only if the value is its own.' }), leader()],
  },
  'truetime-lock': {
    fires: [
      { about: 'booking', lock: 'spanner', reason: 'TrueTime locks work in many regions' },
      { about: 'booking', lock: 'spanner', reason: 'TrueTime keeps others out' },
    ],
    silent: [
      { about: 'booking', lock: 'spanner', reason: 'there is no TrueTime lock, two-phase locking it is' },
      { about: 'booking', lock: 'spanner', reason: 'TrueTime orders the commit timestamps' },
    ],
  },
  'deadlock-word': {
    fires: [leader({ notes: 'The TTL prevents deadlock.' })],
    silent: [leader({ notes: 'A long TTL is a longer outage, not a deadlock.' }), leader()],
  },
  'heartbeat-lapses': {
    fires: [leader({ heartbeatSeconds: 30 }), leader({ heartbeatSeconds: 45 })],
    silent: [leader(), leader({ lock: 'sql', heartbeatSeconds: 45 })],
  },
  'heartbeat-no-retry': {
    fires: [leader({ heartbeatSeconds: 20 })],
    silent: [leader({ heartbeatSeconds: 15 }), leader({ heartbeatSeconds: 30 })],
  },
  'heartbeat-load': {
    fires: [leader({ heartbeatSeconds: 1 })],
    // client-go tries every 2 s of 15, older Hazelcast every 5 s of 300: neither is a mistake.
    silent: [leader({ ttlSeconds: 15, heartbeatSeconds: 2 }), leader({ ttlSeconds: 300, heartbeatSeconds: 5 })],
  },
  'heartbeat-none': { fires: [leader({ heartbeatSeconds: 0 })], silent: [leader({ heartbeatSeconds: null })] },
  'heartbeat-third': {
    fires: [leader(), leader({ heartbeatSeconds: 6 }), leader({ heartbeatSeconds: 15 })],
    silent: [leader({ heartbeatSeconds: 4 }), leader({ heartbeatSeconds: 16 }), leader({ lock: 'sql' })],
  },
  'ttl-long': {
    fires: [leader({ ttlSeconds: 300 })],
    silent: [leader({ ttlSeconds: 120 }), leader({ lock: 'sql', ttlSeconds: 300 })],
  },
  'ttl-short': { fires: [leader({ ttlSeconds: 2 })], silent: [leader({ ttlSeconds: 5 })] },
  'ttl-idle': {
    fires: [
      { about: 'booking', lock: 'sql', ttlSeconds: 30 },
      { about: 'booking', lock: 'none', heartbeatSeconds: 3 },
    ],
    silent: [{ about: 'booking', lock: 'sql' }, leader(), { about: 'booking', lock: 'queue', ttlSeconds: 30 }],
  },
  'ttl-bounded': { fires: [leader()], silent: [leader({ ttlSeconds: 61 }), leader({ ttlSeconds: 4 })] },
  'no-fencing': {
    fires: [leader({ fencing: 'none' }), { about: 'payments', ...lease, fencing: 'none' }],
    silent: [
      leader(),
      { about: 'booking', lock: 'conditional-update', fencing: 'none' },
      { about: 'rate-limit', ...lease, fencing: 'none' },
    ],
  },
  'lease-alone': {
    fires: [leader({ fencing: 'not-needed' })],
    silent: [{ about: 'file', ...lease, fencing: 'not-needed', heard: ['conditional-put'] }, leader()],
  },
  'fencing-uncheckable': {
    fires: [
      { about: 'payments', ...lease, fencing: 'writes' },
      { about: 'cron', ...lease },
    ],
    silent: [leader(), { about: 'payments', lock: 'idempotency-key', fencing: 'not-possible' }],
  },
  'fencing-possible': {
    fires: [leader({ fencing: 'not-possible' })],
    silent: [{ about: 'payments', lock: 'idempotency-key', fencing: 'not-possible' }],
  },
  'token-without-grant': {
    fires: [{ about: 'booking', lock: 'unique-constraint', fencing: 'writes' }],
    silent: [{ about: 'booking', lock: 'sql', fencing: 'writes' }, leader()],
  },
  'redis-token': {
    fires: [leader({ lock: 'redis' }), leader({ lock: 'redlock', fencing: 'writes' })],
    silent: [leader(), leader({ lock: 'redis', fencing: 'none' })],
  },
  'k8s-token': {
    fires: [leader({ lock: 'kubernetes-lease' })],
    silent: [leader({ lock: 'kubernetes-lease', notes: 'We raise an epoch in the store.' }), leader()],
  },
  'token-gap': {
    fires: [leader({ fencing: 'writes' })],
    silent: [leader(), leader({ fencing: 'writes', notes: 'The new leader seals before it reads.' })],
  },
  fenced: { fires: [leader()], silent: [leader({ fencing: 'none' }), { about: 'payments', ...lease }] },
  'fencing-honest': {
    fires: [{ about: 'payments', heard: ['same-key'], lock: 'idempotency-key', fencing: 'not-possible' }],
    silent: [leader({ fencing: 'not-possible' })],
  },
  'fencing-unneeded': {
    fires: [
      { about: 'booking', lock: 'conditional-update', fencing: 'not-needed', heard: ['expiring-hold'] },
      { about: 'booking', lock: 'sql', fencing: 'not-needed', heard: ['expiring-hold'] },
      { about: 'file', ...lease, fencing: 'not-needed', heard: ['conditional-put'] },
    ],
    silent: [leader({ fencing: 'not-needed' }), { about: 'cron', lock: 'sql', fencing: 'not-needed' }],
  },
};

describe('rules', () => {
  test('have unique ids, and each has examples', () => {
    const ids = rules.map((rule) => rule.id);
    expect(new Set(ids).size).toBe(ids.length);
    expect(Object.keys(examples).sort()).toEqual([...ids, 'wrong-tool', 'half-tool'].sort());
  });

  for (const [id, { fires, silent }] of Object.entries(examples)) {
    test(`${id} catches its mistake and accepts the rest`, () => {
      for (const answer of fires) expect(idsOf(answer), JSON.stringify(answer)).toContain(id);
      for (const answer of silent) expect(idsOf(answer), JSON.stringify(answer)).not.toContain(id);
    });
  }

  test('point at the blank that they are about', () => {
    const { text, notes } = judged(leader({ heartbeatSeconds: 45 }));
    const [{ start, end }] = notes.find(({ id }) => id === 'heartbeat-lapses').evidence;
    expect(text.slice(start, end)).toBe('45 seconds');
  });

  test('give a point for a choice, unless a central mistake undoes it', () => {
    const answer = { about: 'payments', lock: 'idempotency-key' } as const;
    const pointsOf = (given: Answer) =>
      saidIn(
        questions.find(({ id }) => id === given.about),
        judged(given),
      ).points;
    expect(pointsOf(answer)).toEqual(['same-key']);
    expect(pointsOf({ ...answer, heard: ['same-key', 'new-key'] })).toEqual([]);
  });

  const phrase = fc.constantFrom(
    'only one leader at a time',
    'the TTL prevents deadlock',
    'a heartbeat handles GC pauses',
    'a conditional update decides',
    'idempotency key',
    'unique row per scheduled time',
    'SETNX',
    'TrueTime locks',
    'failover loses the key',
    'no lock at all',
    'atomic INCR',
  );
  const anyAnswer = fc.record({
    about: fc.constantFrom(...questions.map(({ id }) => id)),
    lock: fc.constantFrom(null, ...lockIds),
    reason: fc.array(phrase, { maxLength: 3 }).map((list) => list.join('. ')),
    ttlSeconds: fc.option(fc.constantFrom(1, 5, 15, 30, 60, 119, 300)),
    heartbeatSeconds: fc.option(fc.constantFrom(0, 0.5, 1, 5, 10, 20, 60)),
    fencing: fc.constantFrom(null, ...fencingIds),
    notes: fc.array(phrase, { maxLength: 1 }).map((list) => list.join('. ')),
    cost: fc.constantFrom(null, ...costIds),
    outage: fc.constantFrom(null, ...outageIds),
    heard: fc.subarray(
      questions.flatMap(({ points, mistakes }) => [...points, ...mistakes].map(({ id }) => id)),
      { maxLength: 40 },
    ),
  });

  test('never praise and blame the same blank, and never contradict each other about one', () => {
    const opposites = [
      ['ttl-long', 'ttl-short'],
      ['ttl-blank', 'ttl-idle'],
      ['heartbeat-lapses', 'heartbeat-no-retry', 'heartbeat-load', 'heartbeat-none', 'heartbeat-blank'],
      ['fencing-uncheckable', 'fencing-possible', 'no-fencing', 'lease-alone', 'fencing-blank'],
      ['fencing-uncheckable', 'token-without-grant', 'redis-token'],
      ['wrong-tool', 'half-tool', 'lock-by-reflex'],
      ['just-setnx', 'failover-unsaid', 'reason-blank'],
    ];
    fc.assert(
      fc.property(anyAnswer, (answer) => {
        const fieldOf = ({ id }) => rules.find((rule) => rule.id === id)?.field ?? 'lock';
        const found = judged(answer).notes;
        const blamed = new Set(found.filter(isFault).map(fieldOf));
        for (const one of found) {
          if (one.severity === 'good') expect(blamed.has(fieldOf(one)), one.id).toBe(false);
          expect(`${one.finding} ${one.why}`).not.toMatch(/undefined|null|NaN| {2}/);
          expect(one.finding).toMatch(/^[A-Z].*[.?]$/);
        }
        for (const group of opposites) {
          expect(found.filter((one) => group.includes(one.id)).length, `${group}`).toBeLessThanOrEqual(1);
        }
        const ranks = found.map((one) => ['wrong', 'weak', 'good'].indexOf(one.severity));
        expect(ranks).toEqual([...ranks].sort());
      }),
      { numRuns: 500 },
    );
  });
});
