// The pictures of the chapters, as the learner meets them.
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { mainLessons } from '#content/path.ts';
import { storyOf } from '#lib/demo/story.ts';
import { compile, replay } from '#lib/lock/index.ts';
import { lastStateOf, layoutFaults } from '#lib/story/story.fixture.ts';
import { read } from '#lib/testing/sources.fixture.ts';
import { scenarioById } from '../index.ts';
import { asToldIn, replayScenes, scenes } from './scenes.ts';

function demosOf(slug) {
  const file = readdirSync('content/lessons').find((name) => name.slice(4) === `${slug}.mdx`);
  const text = read(`content/lessons/${file}`);
  return [...new Set([...text.matchAll(/<Demo id="([\w-]+)"/g)].map(([, id]) => id))];
}

function shown(slug, id) {
  const scenario = asToldIn(slug, scenarioById(id));
  const { picture, isBroken } = storyOf(scenario);
  const labels = picture.labels.toSorted((a, b) => a.x - b.x).map(({ text }) => text);
  const moves = picture.labels.filter(
    ({ x, y, text }) => x > 0 && y !== picture.states[0]?.y && !text.startsWith('both think'),
  );
  const all = [scenario.title, scenario.point, ...picture.lanes.map(({ name }) => name), ...labels];
  return { picture, isBroken, labels, moves, text: all.join('\n') };
}

/** Each with the chapter that introduces it. */
const terms = [
  [/idempoten/i, 'idempotency'],
  [/\b(lease|TTL)/i, 'redis'],
  [/token|fencing|ZooKeeper|etcd/i, 'fencing'],
  [/Redlock|replica|failover/i, 'redlock-debate'],
  [/epoch/i, 'use-cases'],
] as const;

test.each(mainLessons.flatMap((slug) => demosOf(slug).map((id) => [slug, id])))(
  'in %s, %s fits a phone, shows no bare counter and uses no later term',
  (slug, id) => {
    const { picture, moves, text } = shown(slug, id);
    expect(layoutFaults(picture)).toEqual([]);
    expect(moves.length).toBeLessThanOrEqual(10);
    expect(text).not.toMatch(/^counter$|value:|\br\d/m);
    for (const [term, chapter] of terms) {
      if (mainLessons.indexOf(slug) < mainLessons.indexOf(chapter)) expect(text).not.toMatch(term);
    }
    expect(picture.ending.isBroken).toBe(storyOf(scenarioById(id)).isBroken);
  },
);

test.each([scenes, replayScenes].flatMap(Object.entries))('%s has scenes only for demos that exist', (_, own) => {
  expect(Object.keys(own).filter((id) => !scenarioById(id))).toEqual([]);
});

test.each([
  ['seat-14a', 'seat-14a-two', true, '2 tickets: €360', ['sells']],
  ['seat-14a', 'seat-14a-conditional', false, '1 ticket: €180', ['sells', 'refused: 0 rows changed']],
  ['sql', 'wallet-race', true, '€20', ['€100', 'reads', 'writes', '€160 spent']],
  ['sql', 'wallet-locked', false, '€20', ['waits', 'writes', 'reads', 'too little: refused']],
  ['sql', 'wallet-deadlock', true, undefined, ['waits for Ann', 'waits for Ben', 'both are stuck']],
  ['idempotency', 'charge-without-key', true, 'Ann paid €120', ['reply lost', 'charged twice']],
  ['idempotency', 'charge-with-key', false, 'Ann paid €60', ['reply lost', 'charged only once']],
  ['fencing', 'pause-no-fence', true, '€120', ['€150', 'saves', 'B’s €50 is lost']],
  ['redlock-debate', 'failover-forgets', true, '2 invoices: €180', ['sends it', 'sent twice']],
  ['leader-election', 'two-leaders', true, '€8,000', ['approves', 'paid twice']],
  ['leader-election', 'leader-epoch', false, '€4,000', ['approves, epoch 1', 'refused: 1 < 2']],
])('in %s, %s (broken: %s) ends with %s', (slug, id, isBroken, state, labels) => {
  const story = shown(slug, id);
  expect([story.isBroken, lastStateOf(story.picture)]).toEqual([isBroken, state]);
  expect(story.labels).toEqual(expect.arrayContaining(labels));
});

test('on five servers, A gets 1, 2 and 3, and B gets 3, 4 and 5', () => {
  const scenario = scenarioById('redlock-five-servers');
  expect(replay(compile(scenario), scenario.script).stuck).toBeUndefined();
  const { lanes, bars, ending } = shown('redlock-debate', scenario.id).picture;
  const serversOf = (hue) =>
    lanes.flatMap(({ y }, at) =>
      bars.some((bar) => bar.kind === 'held' && bar.hue === hue && bar.y === y) ? at + 1 : [],
    );
  expect([serversOf(0), serversOf(1), ending.isBroken]).toEqual([[1, 2, 3], [3, 4, 5], true]);
});

test('both transfers still wait where the deadlock is marked', () => {
  const { bars, ending } = shown('sql', 'wallet-deadlock').picture;
  expect(bars.filter(({ kind, to }) => kind === 'waiting' && to >= ending.x)).toHaveLength(2);
});
