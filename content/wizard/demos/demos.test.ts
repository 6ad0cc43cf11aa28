// Every recommendation leads on, and its demo runs the recommended design or says which part of it.
// @module-tag slow
import { describe, expect, test } from 'vitest';
import { liveDemoOf } from '#content/live/index.ts';
import { scenarioById } from '#content/scenarios/index.ts';
import { play } from '#lib/demo/live/play.ts';
import { readSetting } from '#lib/demo/live/setting.ts';
import { storyOf } from '#lib/demo/story.ts';
import { designsOf } from '../designs.fixture.ts';
import { ends, outcomeOf } from '../ends.fixture.ts';
import { demos } from './index.ts';

const outcomes = ends().map(({ outcome }) => outcome);

/** By demo: what the advice must say, and the backend, the store's check and the code that go with it. */
const designs = {
  'seat-14a': [/one conditional update/, 'none', 'compare', /onlyIfFree/],
  sql: [/lock .*rows.* (id|the same) order/, 'sql', 'none', /lowId, highId/],
  idempotency: [/idempotency key/, 'none', 'none', /charge\(.*key/],
  redis: [/Redis SET with NX, PX.*compare-and-delete/, 'redis', 'none', /NX.*EX 30.*renew.*IFEQ/],
  'token-twice': [/etcd.*fencing token/, 'etcd', 'reads-and-writes', /lock\(30, .renew.*save\(.*token/],
  sagas: [/saga that records its progress.*undoes/, 'none', 'none', /save.*undo/i],
  scale: [/split the stock into shares/, 'none', 'none', /oneOfTenRows/],
};

test('every end has a demo or a practice question', () => {
  expect(outcomes.filter(({ demo, practice }) => !demo && !practice).map(({ candidate }) => candidate.say)).toEqual([]);
});

test('the first path shows a Redis key that outlasts its cron job', () => {
  expect(outcomes[0].candidate.say).toMatch(/Redis.*let the key expire instead of deleting it/);
  expect(outcomes[0].demo?.id).toBe('cron-minimum-hold');
});

describe.each(demos.filter(({ on, shows }) => on && !shows))('$candidates with the demo $id', (rule) => {
  const demo = liveDemoOf(rule.id);
  const { on } = rule;

  test('runs the lock and the protection that every such result names', () => {
    const [says, backend, resource, lines] = designs[rule.id];
    const { system, code } = demo.design(Object.fromEntries(on.map((id) => [id, true])));
    const advised = outcomes.filter((outcome) => outcome.demo === rule);
    expect(advised).not.toHaveLength(0);
    for (const { candidate } of advised) {
      expect(candidate.say).toMatch(says);
      for (const { leaseSeconds } of designsOf(candidate.id))
        if (leaseSeconds) expect(code[0]).toContain(String(leaseSeconds));
    }
    expect([system.scenario.backend, system.scenario.resource]).toEqual([backend, resource]);
    expect(code.join(' ')).toMatch(lines);
  });

  // Its story names its limit, which has a test below.
  if (rule.id === 'scale') return;

  test('opens on a safe design, which survives each button', () => {
    expect(readSetting(demo, on.join(), '')?.on).toEqual(on);
    expect(on).toEqual(expect.arrayContaining(demo.safeWith));
    for (const { id, usualAt, wakeBy } of demo.buttons)
      expect(play(demo, { on, presses: [{ id, at: usualAt, until: wakeBy }] }).outcome, id).toBe('unharmed');
  });
});

test('split stock serves 1,000 buyers a second, and 9,000 only behind a waiting room', () => {
  const sale = liveDemoOf('scale');
  const after = (on, press) => play(sale, readSetting(sale, on, press)).outcome;
  expect(after('split', 'crowd@3')).toBe('unharmed');
  expect(after('split', 'rush@3')).toBe('harmed');
  expect(after('split,room', 'rush@3')).toBe('unharmed');
});

/** By scripted run: what the advice must say, and the backend and the store's check that go with it. */
const scripted = {
  'cron-unique-row': [/insert .*job name and scheduled .*unique key/, 'unique-constraint', 'none'],
  'seat-14a-unique': [/unique constraint.* refuses the second record/, 'unique-constraint', 'none'],
  'double-click': [/id under a unique constraint, in the same transaction/, 'idempotency-key', 'none'],
  'file-if-match': [/with If-Match|only if that version still matches/, 'conditional-update', 'none'],
  'zookeeper-fenced': [/ZooKeeper.*fencing token/, 'zookeeper', 'reads-and-writes'],
  'leader-epoch': [/Kubernetes Lease.*every write carries an epoch/, 'kubernetes-lease', 'reads-and-writes'],
  'spanner-aborts': [/one serializable transaction.*Spanner/, 'spanner', 'none'],
  'queue-one-consumer': [/one queue partition, whose consumer/, 'queue', 'none'],
};

test.each(demos.filter(({ on, shows }) => !on && !shows))(
  'the run $id has the design of $candidates, and ends well',
  (rule) => {
    const [says, backend, resource] = scripted[rule.id];
    const advised = outcomes.filter(({ demo }) => demo === rule);
    expect(advised).not.toHaveLength(0);
    for (const { candidate } of advised) expect(candidate.say).toMatch(says);
    expect(scenarioById(rule.id)).toMatchObject({ backend, resource });
    expect(storyOf(scenarioById(rule.id)).isBroken).toBe(false);
  },
);

/** By demo and what it shows: what every advice that leads there must say. */
const related = {
  'cron-minimum-hold step': /Redis.*SET.*(let (the|that) key expire|done for a day)/,
  'redis step': /waste.*renew.*accept/,
  'seat-14a-unique step': /unique (key|constraint)|only if it’s absent|exclusion constraint/,
  'seat-14a-conditional step': /conditional (update|write)|only if it’s still available|stores a reservation/,
  'double-click step': /checksum under a unique key|drop.* repeat/,
  'wallet-locked step': /advisory lock|take turns|lock the batch’s row|home region.*transaction/,
  'spanner-aborts step': /abort protects the data/,
  'database-transaction step': /one atomic rename/,
  'queue-one-consumer step': /queue/,
  'cron-unique-row step': /under a unique id/,
  'pause-fence-seal step': /attempt number|epoch|fencing token|claims and results/,
  'pause-fence-writes step': /version is higher|lower version|commit is newer/,
  'file-if-match step': /check the version/,
  'rate-limit-race problem': /one statement|atomic|one token bucket|database sequence/,
  'wallet-race problem': /local lock|mutex/,
  'two-leaders problem': /two leaders can still overlap|can’t refuse an old leader/,
  'semaphore-one-too-many problem': /returns it only once it’s healthy/,
  'mutex-thread problem': /finally block/,
  'pause-no-fence problem': /expired lease stops no process/,
  'slow-upload problem': /without expiry|a person checks/,
  'charge-under-a-lock problem': /claim|pending/,
  'cron-two-clocks problem': /schedule out of the pods/,
  'semaphore-one-too-many trade-off': /permit comes back after its holder crashes/,
  'crash-holder trade-off': /use no lock/,
};

test.each(demos.filter(({ shows }) => shows))('$id shows the $shows of $candidates', (rule) => {
  const advised = outcomes.filter(({ demo }) => demo === rule);
  expect(advised).not.toHaveLength(0);
  for (const { candidate } of advised) expect(candidate.say).toMatch(related[`${rule.id} ${rule.shows}`]);
  if (rule.on) expect(rule.on).toEqual(expect.arrayContaining(liveDemoOf(rule.id).safeWith));
  else if (rule.shows !== 'trade-off') expect(storyOf(scenarioById(rule.id)).isBroken).toBe(rule.shows === 'problem');
});

test('the nightly job shows its unique row, without a lock', () => {
  expect(outcomeOf('need=best-effort&work=cron&twice=again').demo?.id).toBe('cron-unique-row');
});

test('a payment shows the double charge', () => {
  expect(outcomeOf('need=correctness&risk=charge&key=yes').demo?.id).toBe('idempotency');
});
