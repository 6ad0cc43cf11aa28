// @module-tag slow
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { comparedHeading } from '#lib/demo/live/compared-heading.ts';
import { afterPress, designOf, play, runOf } from '#lib/demo/live/play.ts';
import { withResult } from '#lib/demo/live/results.ts';
import { pressOf, queryOf, readSetting, withSwitch } from '#lib/demo/live/setting.ts';
import { chronicle } from '#lib/lock/index.ts';
import { framesOf } from '#lib/story/clock/frame.ts';
import { frameSizes } from '#lib/story/clock/grid.ts';
import { layoutFaults } from '#lib/story/story.fixture.ts';
import { fiveLocks } from './five-locks.ts';

const runAt = (on, presses) => play(fiveLocks, readSetting(fiveLocks, on, presses));
const both = '€170 Both saved';
const retry = '€150 €170 after a retry';
const down = '€100 Safe, but down';

test.each([
  ['', '', [both, both, both, both, both]],
  ['', 'freeze@8', [...Array(4).fill('€120 €50 erased'), retry]],
  ['token', 'freeze@8', [retry, '€120 €50 erased', retry, retry, retry]],
  ['', 'kill@6', ['€150 €20 erased', both, both, both, down]],
  ['token', 'kill@6', ['€150 €20 erased', both, both, both, down]],
  ['', 'crash@8', Array(5).fill(retry)],
  ['token', 'crash@8', Array(5).fill(retry)],
])('on=%s do=%s ends as the chapter says', (on, presses, results) => {
  const { rows } = runAt(on, presses).timeline;
  expect(rows.map(({ totals, verdict }) => `${totals.at(-1).labels[0]} ${verdict.text}`)).toEqual(results);
});

function tableAfter(...cases) {
  const results = cases.reduce((sofar, one) => withResult(fiveLocks, sofar, runAt(...one).setting), {});
  return Object.entries(results).map(([key, cells]) => `${key}: ${cells.map(({ text }) => text).join(', ')}`);
}

test('a phone shows both tokens in each row that refuses A', () => {
  const { timeline } = runAt('token', 'freeze@8');
  const texts = framesOf(timeline, frameSizes.narrow)(timeline.end).labels.map(({ text }) => text);
  expect([/34$/, /35$/, /^refused$/].map((words) => texts.filter((text) => words.test(text)).length)).toEqual([
    3, 3, 3,
  ]);
});

test.each(['crash', 'freeze'])('a phone loses no label of the five rows, at whatever moment A may %s', (id) => {
  const button = fiveLocks.buttons.find((one) => one.id === id);
  for (const on of [[], ['token']])
    for (let at = 500; at < 20_000; at += 1000) {
      const { setting, timeline } = play(fiveLocks, { on, presses: [pressOf(button, at)] });
      expect(framesOf(timeline, frameSizes.narrow)(timeline.end).lost, queryOf(setting)).toEqual([]);
    }
});

test('the table keeps each case that was tried, also with a row open', () => {
  expect(tableAfter(['', ''], ['', 'freeze@8'], ['token,etcd', 'freeze@8'], ['', 'crash@8'])).toEqual([
    'freeze: €50 lost, €50 lost, €50 lost, €50 lost, safe',
    'freeze,token: safe, €50 lost, safe, safe, safe',
    'crash: 22 s wait, 22 s wait, 22 s wait, 22 s wait, no wait',
  ]);
});

test('the table leaves out a lucky run', () => {
  const lucky = ['', 'kill@17'];
  expect(tableAfter(lucky)).toEqual([]);
  expect(tableAfter(lucky, ['', 'kill@6'], lucky)).toEqual(['kill: €20 lost, safe, safe, safe, down']);
});

test('a link names one fault and one row at most', () => {
  expect(readSetting(fiveLocks, 'etcd,token', 'kill@6').on).toEqual(['token', 'etcd']);
  expect(readSetting(fiveLocks, '', 'kill@6,crash@8')).toBeNull();
  expect(readSetting(fiveLocks, 'etcd,sql', '')).toBeNull();
  expect(readSetting(fiveLocks, '', 'freeze@8-9')).toBeNull();
});

/** From the engine alone: each worker saves what it has read, plus its payment. */
function factsOf(id, { on, presses }) {
  const { trace } = runOf(fiveLocks, { on: [...on, id], presses });
  const events = chronicle(trace, designOf(fiveLocks, [...on, id]).system);
  const inHand = {};
  let total = 100;
  let owed = 100;
  for (const { who, what } of events.accesses.filter(({ accepted }) => accepted)) {
    const payment = who === 'A' ? 20 : 50;
    if (what === 'read') inHand[who] = total;
    else {
      total = inHand[who] + payment;
      owed += payment;
    }
  }
  const grantOf = (who) => events.beliefs.find((one) => one.who === who);
  return {
    id,
    total,
    erased: owed - total,
    isRefused: events.accesses.some(({ accepted }) => !accepted),
    hasOneToken: grantOf('A').fence === grantOf('B')?.fence,
    waited: Math.round((grantOf('B')?.from - presses[0]?.at - 99) / 1000),
  };
}

const losers = (facts) => facts.flatMap(({ id, erased }) => (erased ? id : [])).join();

/** Every ending, with what makes it true. */
const endings = [
  [/all five end on €170/, (facts) => facts.every(({ total }) => total === 170)],
  [
    /^B waits for a timer, except/,
    (facts) => facts.every(({ id, waited }) => (id === 'sql' ? waited === 0 : waited > 9)),
  ],
  [/lucky/, (facts) => losers(facts) === ''],
  [/^Only Redis/, (facts) => losers(facts) === 'redis'],
  [/^Redis loses €20 even/, (facts) => losers(facts) === 'redis' && facts[0].erased === 20 && facts[0].hasOneToken],
  [/^The store refuses/, (facts) => losers(facts) === 'redlock' && [0, 2, 3].every((at) => facts[at].isRefused)],
  [/^Four locks lose the same €50/, (facts) => facts.map(({ erased }) => erased).join() === '50,50,50,50,0'],
  [/^Four locks lose a payment/, (facts) => losers(facts) === 'redis,redlock,zookeeper,etcd'],
];

function expectTruth(run) {
  const { setting, timeline } = run;
  const fault = setting.presses[0]?.id;
  const address = queryOf(setting);
  const facts = fiveLocks.rows.map(({ id }) => factsOf(id, setting));
  for (const [at, { id, total, erased, isRefused, waited }] of facts.entries()) {
    const { verdict, totals, reason, brief } = timeline.rows[at];
    const isDown = id === 'sql' && fault === 'kill';
    const unharmed = isDown ? 'Safe, but down' : { 170: 'Both saved', 150: '€170 after a retry' }[total];
    expect(verdict.text, address).toBe(erased ? `€${erased} erased` : unharmed);
    expect(totals.at(-1).labels, address).toEqual([`€${total}`]);
    expect(brief.text, address).toMatch(erased ? `€${erased} lost` : isDown ? 'down' : /safe|lucky|wait/);
    if (/refused/.test(reason[0])) expect(isRefused, address).toBe(true);
    if (/waited/.test(reason[0])) expect(reason[0], address).toBe(`B waited ${waited} s`);
    const opened = play(fiveLocks, { ...setting, on: withSwitch(fiveLocks, setting.on, id, true) });
    expect(opened.timeline.sentences.at(-1).text.includes(`€${erased} is gone`), address).toBe(erased > 0);
    expect(comparedHeading(opened)).toBe(`${erased ? 'A' : 'No'} payment is erased.`);
    expect(
      [timeline, opened.timeline].flatMap(({ sentences }) => sentences.filter(({ text }) => text.length > 80)),
    ).toEqual([]);
  }
  const { text } = timeline.sentences.at(-1);
  expect(endings.find(([words]) => words.test(text))?.[1](facts), `${address}: ${text}`).toBe(true);
  const count = ['No payment', 'One', 'Two', 'Three', 'Four'][facts.filter(({ erased }) => erased).length];
  expect(comparedHeading(run), address).toContain(count);
  for (const size of [frameSizes.narrow, frameSizes.wide]) {
    const frames = timeline.sentences.map(({ at }) => at).map(framesOf(timeline, size));
    expect(
      frames.flatMap((frame) => layoutFaults(frame, size.width)),
      address,
    ).toEqual([]);
    const labels = frames.at(-1).labels.map((label) => label.text);
    expect(
      labels.filter((label) => /^(Safe|Both|€170 \w|€\d+ erased)/.test(label)),
      address,
    ).toHaveLength(5);
  }
}

test('after any presses and switches, each row, the sentence and the heading agree with the engine', async () => {
  const step = fc.tuple(fc.constantFrom('freeze', 'kill', 'crash', 'token'), fc.noBias(fc.nat(240)));
  const property = fc.property(fc.array(step, { minLength: 1, maxLength: 4 }), (steps) => {
    let run = runAt('', '');
    for (const [id, tenths] of steps) {
      const { on, presses } = run.setting;
      if (id === 'token') run = play(fiveLocks, { on: withSwitch(fiveLocks, on, id, on.length === 0), presses });
      else run = afterPress(fiveLocks, run, id, 100 * tenths, true).run;
      expect(run.setting.presses).toMatchObject(id === 'token' ? presses : [{ id }]);
      expectTruth(run);
    }
  });
  await fc.assert(property, { seed: 5, numRuns: 25 });
});

test.each(['freeze@0', 'freeze@15', 'kill@0.1', 'kill@9.9'])('%s, which a hint suggests, does harm', (press) => {
  expect(runAt('', press).outcome).toBe('harmed');
  expectTruth(runAt('token', press));
});

test('an open row takes no press that closing it would lose', () => {
  expect(afterPress(fiveLocks, runAt('zookeeper', ''), 'crash', 18_500, true).now).toBe(8000);
});

test('an unlock that died with the primary lets B in only at the expiry', () => {
  const { text } = runAt('token,redis', 'kill@19.7').timeline.sentences.find(({ at }) => at === 30_000);
  expect(text).toBe('The replica’s copy of A’s lock has expired, so B gets the lock and token 35.');
});
