import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { scenarioById, scenarios } from '#content/scenarios/index.ts';
import { compile, run, scriptOf } from '#lib/lock/index.ts';
import { isRed, layoutFaults, unlabelledIn } from '#lib/story/story.fixture.ts';
import { storyOf, storyWithWrites } from './story.ts';
import { continueNaturally, firstTrace } from './trace-of.ts';

const story = (id) => storyOf(scenarioById(id));
const labels = ({ picture }) => picture.labels.map(({ text }) => text);
/** Without the names of the lanes, the store's states and the band of two believers, which every picture has. */
const moves = ({ picture }) =>
  picture.labels.filter(
    ({ x, y, pointsTo, text }) => x > 0 && (pointsTo ?? y) !== picture.states[0]?.y && !text.startsWith('both think'),
  );
const verdict = ({ picture }) => picture.labels.find(({ isEnding }) => isEnding).text;
const withLanes = scenarios.filter(({ id }) => !story(id).tickets);

describe('every demo', () => {
  test.each(withLanes.map(({ id }) => id))('%s is told in at most ten labels, without milliseconds', (id) => {
    expect(moves(story(id)).length).toBeLessThanOrEqual(10);
    expect(`${labels(story(id))} ${scenarioById(id).point}`).not.toMatch(/\d\sms|a guarantee breaks/);
    expect([...layoutFaults(story(id).picture), ...unlabelledIn(story(id).picture)]).toEqual([]);
  });

  test('looks like a success only if its run harms nothing', () => {
    const praised = scenarios.filter(({ id }) => !story(id).isBroken);
    const harms = praised.flatMap((scenario) => firstTrace(compile(scenario)).broken);
    expect([...new Set(harms)]).toEqual(['one-believer']);
  });
});

test.each([
  ['cron-two-clocks', true, 'runs twice', ['runs it', 'clock 40 s behind']],
  ['seat-14a-paused', true, 'sold twice', ['frozen 60 s', 'expires after 30 s', 'sells', 'both think they hold it']],
  ['seat-14a-fenced', false, 'refused: 34 < 35', ['sells, token 35', 'sells, token 34']],
  ['pause-fence-writes', false, 'refused: 34 < 35', ['A, token 34', 'writes, token 35']],
  ['pause-fence-seal', false, 'refused: 34 < 35', ['reads, token 35']],
  ['two-pauses-fence-writes', true, 'A’s write is lost', ['writes, token 34']],
  ['database-transaction', false, 'refused', ['idle: aborted', 'commits']],
  ['deadlock-detected', false, 'B has both rows', ['deadlock: aborted']],
  ['blind-delete', true, 'B’s lock is deleted', ['A releases']],
  ['safe-delete', false, 'B keeps its lock', ['A tries to release']],
  ['charge-with-key', false, 'charged only once', ['reply lost', 'retries, same key']],
  ['long-ttl', true, 'blocked for 5 min', ['crashed']],
  ['zookeeper-cut-off', true, 'both think they hold it', ['writes']],
  ['redlock-restart', true, 'both think they hold it', ['crashes and forgets it']],
  ['slow-packet', true, 'B’s write is lost', ['writes, 84 s on the way']],
])('%s, broken: %s, ends with “%s”', (id, isBroken, ending, shown) => {
  expect([story(id).isBroken, verdict(story(id))]).toEqual([isBroken, ending]);
  expect(labels(story(id))).toEqual(expect.arrayContaining(shown));
});

test.each([
  ['zookeeper-failover', 'ZooKeeper elects a new leader.'],
  ['database-holder-crash', 'The database rolls back A’s transaction, which frees its lock.'],
  ['etcd-late-unlock', 'A gets the lock again.'],
  ['slow-worker', 'A gets the message.'],
  ['redlock-restart', 'A gets the key on server 3.'],
  ['zookeeper-orphan', 'B’s request gets the lock, but B never uses it.'],
])('%s is told in its system’s own terms: “%s”', (id, caption) => {
  expect(story(id).picture.captions.map(({ words }) => words)).toContain(caption);
});

test('a story about the lock shows the writes to a reader who was asked about them', () => {
  expect(labels(story('blind-delete'))).not.toContain('writes');
  expect(labels(storyWithWrites(scenarioById('blind-delete')))).toContain('writes');
});

test('the story follows the run: with a check in the store, the same moves end well', () => {
  const fenced = { ...scenarioById('pause-no-fence'), resource: 'writes' };
  expect([verdict(story('pause-no-fence')), verdict(storyOf(fenced))]).toEqual(['B’s write is lost', 'refused: 1 < 2']);
});

test('any run of any demo can be laid out, and a run that harms data never looks like a success', {
  tags: 'slow',
}, async () => {
  const systems = withLanes.map((scenario) => compile(scenario));
  const picks = fc.array(fc.nat(20), { minLength: 1, maxLength: 70, size: 'max' });
  const told = fc.property(fc.constantFrom(...systems.keys()), picks, (index, choices) => {
    const left = [...choices];
    const pick = (moves) => {
      const move = moves[left.pop() % moves.length];
      return move ? { move, at: move.window[0] } : null;
    };
    const { scenario } = systems[index];
    const script = scriptOf(run(systems[index], { pick }, choices.length));
    const trace = continueNaturally(systems[index], script);
    const { picture, isBroken } = storyOf({ ...scenario, script });
    expect(layoutFaults(picture)).toEqual([]);
    if (trace.broken.some((property) => property !== 'one-believer')) expect(isBroken).toBe(true);
    if (trace.broken.length === 0) expect(isBroken).toBe(false);
    expect(isRed(picture)).toBe(isBroken);
  });
  await fc.assert(told, { numRuns: 400 });
});
