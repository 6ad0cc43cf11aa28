// Presses the buttons of every live demo at random moments, under every setting of its switches.
// @module-tag slow
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { mainLessons } from '#content/path.ts';
import { afterPress, designOf, play, runOf } from '#lib/demo/live/play.ts';
import { searchLive } from '#lib/demo/live/search.ts';
import { queryOf, readSetting } from '#lib/demo/live/setting.ts';
import { traceOf } from '#lib/lock/index.ts';
import { framesOf } from '#lib/story/clock/frame.ts';
import { frameSizes } from '#lib/story/clock/grid.ts';
import { shownTime } from '#lib/story/clock/timeline.ts';
import { layoutFaults } from '#lib/story/story.fixture.ts';
import { demoOfChapter, liveDemos } from './index.ts';
import { designsOf } from './live.fixture.ts';

/** What a sentence says of each demo's harm, and of nothing else. */
const harmWords = {
  'seat-14a': /both pay/,
  sql: /€\d+ is gone|aborts [AB]/,
  idempotency: /pays €120/,
  redis: /ever free|deletes B’s/,
  fencing: /€\d+ is gone/,
  'nightly-job': /two invoices/,
  'leader-election': /€8,000/,
  sagas: /for nothing|stays reserved/,
  scale: /time out/,
  'token-twice': /€\d+ is gone/,
};

/** Two lines on a phone. */
const maxLetters = 80;

/** `wait` is the share of the rest of the run that passes before the press. */
const taps = fc.array(fc.record({ button: fc.nat(5), wait: fc.noBias(fc.nat(110)) }), { minLength: 1, maxLength: 5 });

function tapped(demo, on, some) {
  let shown = { run: play(demo, { on, presses: [] }), now: 0 };
  for (const { button, wait } of some) {
    const { timeline } = shown.run;
    const now = shownTime(shown.now + (timeline.end - shown.now) * Math.min(1, wait / 100));
    const { id, usualAt } = demo.buttons[button % demo.buttons.length];
    shown = afterPress(demo, shown.run, id, now);
    const saidBefore = ({ sentences }) => sentences.filter(({ at }) => at < now);
    if (shown.now !== usualAt) expect(saidBefore(shown.run.timeline), 'the past stays').toEqual(saidBefore(timeline));
    expect(
      shown.run.setting.presses.map((press) => press.id),
      'no button is dead',
    ).toContain(id);
  }
  return shown.run;
}

function expectAgreement(demo, run) {
  const { timeline, statuses, setting, outcome } = run;
  const address = queryOf(setting);
  const query = new URL(address, 'http://localhost').searchParams;
  const { start, steps } = runOf(demo, readSetting(demo, query.get('on'), query.get('do'))).trace;
  const [violation] = traceOf(designOf(demo, setting.on).system, start, steps).violations;
  const harms = violation ? [shownTime(steps[violation.step].at.$at)] : [];
  const timesOf = (list) => [...new Set(list.map(({ at }) => at))];
  const frames = [frameSizes.narrow, frameSizes.wide].flatMap((size) => {
    const frameAt = framesOf(timeline, size);
    const moments = timesOf(timeline.sentences).flatMap((at) => [at, Math.max(0, at - 700)]);
    return moments.map((at) => ({ at, story: frameAt(at), width: size.width }));
  });
  expect(
    {
      stop: outcome === 'harmed' ? [timeline.end] : [],
      words: timesOf(timeline.sentences.filter(({ text }) => harmWords[demo.id].test(text))),
      tone: timesOf(timeline.sentences.filter(({ tone }) => tone === 'broken')),
      picture: timesOf(frames.filter(({ story }) => story.labels.some(({ tone }) => tone === 'inverse'))),
      stake: timesOf(statuses.filter(({ stake }) => stake.rows.at(-1).tone === 'broken')),
    },
    address,
  ).toEqual({ stop: harms, words: harms, tone: harms, picture: harms, stake: harms });
  expect(
    frames.flatMap(({ story, width }) => layoutFaults(story, width)),
    address,
  ).toEqual([]);
  const isOdd = ({ text }) => text.length > maxLetters || !/^\S.*\.$/.test(text) || /undefined|NaN/.test(text);
  expect(timeline.sentences.filter(isOdd), address).toEqual([]);
  if (demo.safeWith.every((id) => setting.on.includes(id))) expect(harms, address).toEqual([]);
}

test('each chapter has a live demo, and each is one of those tested here', () => {
  const designs = mainLessons.map((slug) => demoOfChapter(slug).design);
  expect([...new Set(designs)]).toEqual(liveDemos.map(({ design }) => design));
});

describe.each(liveDemos)('$id', (demo) => {
  const designs = designsOf(demo);

  test('every design has at most four short lines of its own, and does no harm if left alone', () => {
    const runs = designs.map((on) => play(demo, { on, presses: [] }));
    expect(new Set(runs.map(({ code }) => code.join())).size).toBe(designs.length);
    for (const { code, outcome } of runs) {
      expect(outcome).toBe('unharmed');
      expect(code.length).toBeLessThanOrEqual(4);
      expect(code.filter((line) => line.replaceAll('*', '').length > 29)).toEqual([]);
    }
  });

  test('after any presses and under every design, sentence, picture and stake agree with the engine', () => {
    const outcomes = new Set();
    const property = fc.property(fc.constantFrom(...designs), taps, (first, some) => {
      const { presses } = tapped(demo, first, some).setting;
      for (const run of designs.map((on) => play(demo, { on, presses }))) {
        expectAgreement(demo, run);
        outcomes.add(run.outcome);
      }
    });
    fc.assert(property, { seed: 9, numRuns: 40 });
    expect([...outcomes]).toEqual(expect.arrayContaining(['harmed', 'unharmed']));
  });

  test('the search breaks every design except the safe ones', () => {
    for (const on of designs) {
      const { kind, presses } = searchLive(demo, on);
      expect(kind, on.join()).toBe(demo.safeWith.every((id) => on.includes(id)) ? 'holds' : 'violated');
      if (presses) expectAgreement(demo, play(demo, { on, presses }));
    }
  });
});
