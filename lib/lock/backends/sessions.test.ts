// Sessions that outlive a lock: what they can leave behind, and how libraries prevent that.
import { describe, expect, test } from 'vitest';
import { counterexampleOf, outcomesIn, refusalOf, sentBy, storyOf, verdictOf } from '../questions.fixture.ts';
import { labelsOf } from '../run/run.ts';

const CLEANS_UP = '--option guaranteedDelete=true';
const TWO_BELIEVERS = /^violated: .* both believe they hold the lock/;

describe.each([
  ['zookeeper', /^connect /],
  ['etcd', /^LeaseGrant /],
  ['consul', /^PUT session\/create /],
  ['hazelcast', /^createSession /],
  ['chubby', /^CreateSession /],
])('%s', (lock, opening) => {
  const impatient = `--lock ${lock} --renew third --patience 5 --property nobody-stuck`;
  const twice = `--lock ${lock} --clients 1 --rounds 2`;
  const opened = (sent: readonly string[]) => sent.filter((name) => opening.test(name)).length;

  test('one lost message leaves a lock behind in a session that lives on', { tags: 'slow' }, () => {
    expect(verdictOf(`${impatient} --fault loss:1`)).toMatch(
      /^violated: .* keeps it for [AB], which no longer wants it/,
    );
  });

  test('nothing is left behind if the client cleans up', { tags: 'slow' }, () => {
    expect(verdictOf(`${impatient} --fault loss:1 ${CLEANS_UP}`)).toBe('holds');
  });

  test('nothing is left behind if the session ends with the acquisition', () => {
    expect(verdictOf(`${impatient} --fault loss:1 --option session=per-acquisition`)).toBe('holds');
  });

  test('a client that acquires again uses its session again', () => {
    const story = storyOf(`${twice} --renew third`);
    expect(story.beliefs).toHaveLength(2);
    expect(opened(sentBy('A', story))).toBe(1);
    expect(opened(sentBy('A', storyOf(`${twice} --option session=per-acquisition`)))).toBe(2);
  });

  test('a client whose session has ended in the first round gets the lock in a new session', () => {
    const story = storyOf(`${twice} --hold 10 --renew none --fault pause:1=90`, [[12, 'pause A for 90 ms']]);
    expect(opened(sentBy('A', story))).toBe(2);
    expect(story.beliefs).toHaveLength(2);
    expect(story.accesses.filter(({ what }) => what === 'write')).toHaveLength(1);
  });
});

test('a ZooKeeper client repeats a lost delete only if it cleans up', () => {
  const flags = '--lock zookeeper --renew third --patience 5 --fault loss:1';
  const withdrawal = 'delete /lock/B1-0000000001';
  const sent = (more: string) =>
    sentBy('B', storyOf(more, [[6, `lose B→zookeeper: ${withdrawal}`]])).filter((name) => name !== 'ping B1');
  const queued = ['connect B1 30', 'create /lock/B1- -e -s', 'getChildren /lock'];
  expect(sent(flags)).toEqual([...queued, withdrawal]);
  expect(sent(`${flags} ${CLEANS_UP}`)).toEqual([...queued, withdrawal, withdrawal]);
});

test('a ZooKeeper client does not take the end of its old session for the end of its new one', { tags: 'slow' }, () => {
  const flags = `--lock zookeeper --clients 1 --renew third --property nobody-stuck ${CLEANS_UP}`;
  expect(verdictOf(`${flags} --rounds 2 --fault partition:1=36 --timing corners`)).toBe('holds');
  expect(verdictOf(`${flags} --option reconnect=check-owner --fault loss:2`)).toBe('holds');
});

test('a Consul client can clean up after its session has ended', { tags: 'slow' }, () => {
  const flags = `--lock consul --renew third --patience 5 --property nobody-stuck ${CLEANS_UP}`;
  expect(verdictOf(`${flags} --fault partition:1 --timing corners`)).toBe('holds');
});

test('a Hazelcast client does not leave while the group may still grant its lock', () => {
  const flags = '--lock hazelcast --renew third --option timeout=4 --property nobody-stuck';
  for (const patience of [11, 12, 13, 14]) expect(verdictOf(`${flags} --patience ${patience}`)).toBe('holds');
});

describe('a ZooKeeper client that opens a new session after a lost answer', () => {
  const flags = '--lock zookeeper --fault loss:1@A --renew third --hold 50';

  test('loses the lock unnoticed if it adopts the node of its old session', { tags: 'slow' }, () => {
    const story = [
      'lose zookeeper→A: /lock/A1-0000000000 czxid 1',
      'deliver A→zookeeper: connect A1:2 30',
      'A: work',
      'timer zookeeper: session A1 ends',
      'deliver zookeeper→B: 1 child',
    ];
    const labels = labelsOf(counterexampleOf(`${flags} --option reconnect=adopt-node`));
    expect(labels.filter((label) => story.includes(label))).toEqual(story);
  });

  test('is safe if it checks the owner of the node', { tags: 'slow' }, () => {
    expect(verdictOf(`${flags} --option reconnect=check-owner`)).toBe('holds');
  });
});

test('a late unlock in etcd deletes the key of the next acquisition, unless it compares the revision', {
  tags: 'slow',
}, () => {
  const flags =
    '--lock etcd --rounds 2 --renew third --fault delay:1@A=25 --option timeout=4 --option onTimeout=ask-again --timing earliest';
  expect(verdictOf(flags)).toMatch(TWO_BELIEVERS);
  expect(verdictOf(`${flags} --option release=compare-and-delete`)).toBe('holds');
});

test('giving up ends only one round', () => {
  const story = storyOf('--lock redis --rounds 2 --patience 0 --stagger 10 --hold 4');
  expect(story.failures.map(({ who, why }) => [who, why])).toContainEqual(['B', 'held']);
  expect(outcomesIn(story).B).toBe('done');
});

describe('threads on one session', () => {
  test.each(['etcd', 'consul'])('both get the lock of %s, with no fault', (lock) => {
    expect(verdictOf(`--lock ${lock} --option session=shared`)).toMatch(TWO_BELIEVERS);
    expect(verdictOf(`--lock ${lock} --option session=per-client`)).toBe('holds');
  });

  test.each(['zookeeper', 'hazelcast', 'chubby'])('are refused for %s', (lock) => {
    expect(refusalOf(`--lock ${lock} --option session=shared`)).toContain('use session=per-client');
  });
});
