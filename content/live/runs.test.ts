// Pinned runs of the live demos, and their addresses.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { afterPress, play } from '#lib/demo/live/play.ts';
import { readSetting, withSwitch } from '#lib/demo/live/setting.ts';
import { framesOf } from '#lib/story/clock/frame.ts';
import { frameSizes } from '#lib/story/clock/grid.ts';
import { liveDemoOf, liveDemos } from './index.ts';
import { rushRuns } from './rush.ts';

const runOf = (chapter, on, presses) => play(liveDemoOf(chapter), readSetting(liveDemoOf(chapter), on, presses));
const lastFrame = ({ timeline }) => framesOf(timeline, frameSizes.narrow)(timeline.end);
const fencing = liveDemoOf('fencing');

test.each([
  ['fencing', '', 'freeze@8-62', '€120', 'A saves its €120 over B’s €150. The payment of €50 is gone.'],
  ['fencing', '', 'freeze@8-35', '€150', 'B saves its €150 over A’s €120. The payment of €20 is gone.'],
  ['fencing', 'token', 'freeze@8-35', '€170', 'old token was refused'],
  ['fencing', 'heartbeat,token', 'freeze@8-62', '€170', 'A retried'],
  ['fencing', 'token', 'slow@8', '€170', 'A retried'],
  ['fencing', 'heartbeat', 'slow@8', '€170', 'A kept its lock'],
  ['seat-14a', 'lock,condition', 'freeze@4-21', '€180', 'the second sale is refused'],
  ['redlock-debate', 'check', 'jump@11', '€180', 'one clock jump'],
  ['redlock-debate', 'monotonic', 'jump@5,restart@11', '€180', 'one empty restart'],
  ['redlock-debate', '', 'freeze@2-40', '€180', 'replies that were too old'],
  ['redlock-debate', 'check', 'freeze@2-40', '€90', 'time check catches'],
  ['redlock-debate', 'monotonic,delay,check', 'freeze@8-40', '€180', 'Antirez: no inbox can check it'],
  ['long-ttl', '', 'slow@5', '€4', 'rendered twice'],
  ['long-ttl', 'long', 'crash@5', '120 s', 'blocks B for 115 s'],
  ['long-ttl', 'heartbeat', 'crash@5', '€2', 'for only 25 s'],
  ['fencing', 'heartbeat', 'freeze@12-35', '€170', 'No harm this time.'],
  ['fencing', 'check', 'freeze@8-62', '€170', 'A noticed in time'],
  ['sql', 'lock', 'start@3', '€100', 'The database aborts B.'],
  ['sql', 'lock', 'start@7', '€50', 'only after A’s commit'],
  ['redis', 'expiry,owner', 'freeze@8-28', 'yes', 'may delete only its own'],
  ['nightly-job', '', 'kill@12', '€90', 'before A’s lock is copied'],
  ['nightly-job', '', 'freeze@1-25', '€180', 'outlast its lock'],
  ['seat-14a', 'lock', 'freeze@4-9.3', '€180', 'That was luck.'],
  ['fencing', '', 'freeze@17-62', '€170', 'Freeze it sooner.'],
  ['nightly-job', 'redlock', 'kill@6', '€90', 'The two other servers'],
  ['sagas', '', 'drop@7', '€600', 'Ann paid once'],
  ['sagas', 'undo', 'fail@3,crash@11', '€600', 'has forgotten the order'],
  ['sagas', 'undo,saved', 'fail@3,crash@13', '€0', 'her €600 back'],
  ['scale', 'split', 'crowd@3', 'up', 'which is enough'],
  ['scale', 'split', 'rush@3', 'down', 'time out'],
  ['token-twice', 'token', 'kill@6', '€150', 'token 34 again'],
])('%s with “%s” and %s ends at %s', (chapter, on, presses, total, words) => {
  const { statuses, timeline } = runOf(chapter, on, presses);
  expect(statuses.at(-1).stake.rows.at(-1).value).toBe(total);
  expect(timeline.sentences.at(-1).text).toContain(words);
});

test('a pause and a lease are drawn to one scale', () => {
  for (const seconds of [5, 25, 50]) {
    const { bars } = lastFrame(runOf('fencing', '', `freeze@8-${8 + seconds}`));
    const [frozen, held] = ['frozen', 'held'].map((kind) => bars.find((bar) => bar.kind === kind));
    const heldFor = Math.min(
      30,
      runOf('fencing', '', `freeze@8-${8 + seconds}`).timeline.spans.find(({ kind }) => kind === 'held').to / 1000,
    );
    expect((frozen.to - frozen.from) / (held.to - held.from)).toBeCloseTo(seconds / heldFor);
  }
});

test('a long TTL’s outage is red from the crash until B has the lock, and B then saves the report', () => {
  const run = runOf('long-ttl', 'long', 'crash@5');
  const isRed = ({ kind }) => kind === 'harmed';
  expect(run.timeline.spans.filter(isRed)).toMatchObject([{ lane: 'B', from: 5000, to: 120_000 }]);
  expect(run.timeline.states.at(-1)).toMatchObject({ labels: ['ready'], isHarmed: false });
  expect(lastFrame(run).labels.map(({ text }) => text)).toContain('outage: blocked for 115 s');
});

test('a crash comes at the chosen moment, and not at the move before it', () => {
  expect(runOf('fencing', '', 'crash@13.3').timeline.spans.find(({ kind }) => kind === 'down').from).toBe(13_300);
});

test('a run with a frozen worker waits for the reader, and the same button wakes it', () => {
  const frozen = runOf('fencing', '', 'freeze@8');
  expect(frozen).toMatchObject({ outcome: 'waiting', timeline: { end: 62_000 } });
  expect(afterPress(fencing, frozen, 'freeze', 62_000, false).run).toEqual(runOf('fencing', '', 'freeze@8-62'));
});

test('a press that shares its moment with a sentence goes on from its own', () => {
  const { run, now } = afterPress(fencing, runOf('fencing', '', ''), 'freeze', 2000, true);
  expect(run.timeline.sentences.find(({ at }) => at === now).text).toContain('A freezes');
});

test('a failover names the grant that it loses, and a repeated token shows twice', () => {
  const { sentences } = runOf('token-twice', 'token', 'kill@24.5').timeline;
  expect(sentences.find(({ at }) => at === 24_500).text).toContain('before the replica has a copy of B’s lock');
  expect(
    lastFrame(runOf('token-twice', 'token', 'kill@6')).labels.filter(({ text }) => text === 'token 34'),
  ).toHaveLength(2);
});

test.each([
  ['seat-14a', 'lock', 'send@5.2', 'unharmed', 10.3, '€180'],
  ['seat-14a', 'lock', 'freeze@0.1-17.9', 'harmed', 25, '€360'],
  ['sql', 'lock,order', 'start@7.4', 'unharmed', 20, '€50'],
  ['sql', 'lock', 'start@5', 'harmed', 12.1, '€100'],
  ['idempotency', 'lock,key', 'drop@3.2', 'unharmed', 19, '€60'],
  ['idempotency', 'lock', 'drop@6.5', 'harmed', 15, '€120'],
  ['redis', 'expiry', 'freeze@0-6.8', 'unharmed', 28, 'yes'],
  ['redis', 'owner', 'freeze@7.1-33.7,crash@12', 'harmed', 70, 'stuck'],
  ['fencing', 'heartbeat,check', 'crash@3.3', 'unharmed', 49.7, '€150'],
  ['fencing', 'heartbeat', 'freeze@13.7-47.7', 'harmed', 58.2, '€150'],
  ['nightly-job', 'redlock,row', 'freeze@7.9-26.1', 'unharmed', 32, '€90'],
  ['nightly-job', 'redlock', 'freeze@10.1-36.9,kill@12.7', 'harmed', 48, '€180'],
  ['leader-election', 'long,epoch', 'freeze@9.2-45.6', 'unharmed', 54, '€4,000'],
  ['leader-election', 'long', 'freeze@0.6-7.9,freeze@10.1-44.4', 'harmed', 52.5, '€8,000'],
  ['sagas', 'undo,saved', 'fail@13.7', 'unharmed', 12, '€600'],
  ['sagas', 'saved', 'fail@2', 'harmed', 12, '€600'],
  ['scale', 'lock', 'rush@0.4,crowd@6.3', 'harmed', 5, 'down'],
  ['scale', 'room', 'rush@5.4,crowd@1.9', 'unharmed', 13, 'up'],
  ['token-twice', 'etcd', 'freeze@18-40.3', 'unharmed', 59.5, '€170'],
  ['token-twice', 'token', 'freeze@11.4-34.3,kill@8', 'harmed', 36.3, '€120'],
])('the released link to %s with “%s” and %s still ends %s, at %d s and %s', (id, on, presses, ...ending) => {
  const { outcome, timeline, statuses } = runOf(id, on, presses);
  expect([outcome, timeline.end / 1000, statuses.at(-1).stake.rows.at(-1).value]).toEqual(ending);
});

test.each([
  ['redlock', /session|lease|transaction|replica|leader|heartbeat/],
  ['zookeeper', /lease|transaction|replica|draining/],
  ['etcd', /session|transaction|replica|draining/],
  ['sql', /lease|session|expire|token|has seen|replica|leader|heartbeat|draining|stays taken/],
])('no sentence about %s names a part that it lacks', { tags: 'slow' }, (row, lacks) => {
  for (const press of ['freeze@1', 'freeze@12', 'kill@6', 'kill@25', 'crash@12']) {
    const { sentences } = runOf('five-locks', `token,${row}`, press).timeline;
    expect(
      sentences.filter(({ text }) => lacks.test(text)),
      press,
    ).toEqual([]);
  }
});

test('the home page sells 47 tickets, then one, two and one', () => {
  expect(rushRuns().map(({ statuses }) => statuses.at(-1).stake.tickets)).toEqual([47, 1, 2, 1]);
});

test('a switch brings what it needs, and takes along what needs it', () => {
  expect(withSwitch(liveDemoOf('sql'), [], 'order', true)).toEqual(['lock', 'order']);
  expect(withSwitch(liveDemoOf('sql'), ['lock', 'order'], 'lock', false)).toEqual([]);
  expect(withSwitch(liveDemoOf('sagas'), ['transaction'], 'undo', true)).toEqual(['undo']);
});

test('an address may have other letter case, spaces and order', () => {
  expect(readSetting(fencing, 'Token, heartbeat', ' crash@20,,FREEZE@8-9.5')).toEqual(
    readSetting(fencing, 'heartbeat,token', 'freeze@8-9.5,crash@20'),
  );
});

test.each(['freeze', 'freeze@9-8', 'crash@8-9', 'drop@3', 'freeze@100', 'freeze@1.25', 'crash@1,'.repeat(7)])(
  '%s is no run',
  (presses) => {
    expect(readSetting(fencing, '', presses)).toBeNull();
  },
);

test('any address is refused, or gives a run that ends on its axis', { tags: 'slow' }, async () => {
  const seconds = fc.nat(999).map((tenths) => tenths / 10);
  const addresses = fc.constantFrom(...liveDemos).chain((demo) => {
    const press = fc
      .tuple(fc.constantFrom(...demo.buttons), seconds, fc.option(seconds))
      .map(([{ id, kind }, at, until]) => `${id}@${at}${kind === 'pause' && until ? `-${until}` : ''}`);
    const presses = fc.array(fc.oneof({ arbitrary: press, weight: 15 }, fc.string()), { maxLength: 4 });
    return fc.tuple(fc.constant(demo), fc.subarray(demo.switches.map(({ id }) => id)), presses);
  });
  const property = fc.property(addresses, ([demo, on, presses]) => {
    const setting = readSetting(demo, on.join(), presses.join());
    fc.pre(setting !== null);
    const { timeline, statuses } = play(demo, setting);
    expect(timeline.end).toBeLessThan(timeline.length);
    expect(timeline.length).toBeLessThan(200_000);
    if (!demo.rows) expect(statuses[0].at).toBe(0);
  });
  await fc.assert(property, { seed: 9, numRuns: 300 });
});

test.each([5000, 15_000])('sending Ben at %i ms keeps A frozen, so the lock is not praised', (now) => {
  const seat = liveDemoOf('seat-14a');
  const frozen = afterPress(seat, runOf('seat-14a', 'lock', ''), 'freeze', 0, false).run;
  const sent = afterPress(seat, frozen, 'send', now, false).run;
  expect(afterPress(seat, sent, 'freeze', sent.timeline.end, false).run.outcome).toBe('harmed');
});

test('a freeze with the cursor at its left end comes before Redlock’s time check', () => {
  const debate = liveDemoOf('redlock-debate');
  const { run } = afterPress(debate, runOf('redlock-debate', 'check', ''), 'freeze', 0, true);
  expect(afterPress(debate, run, 'freeze', run.timeline.end, false).run.outcome).toBe('unharmed');
});
