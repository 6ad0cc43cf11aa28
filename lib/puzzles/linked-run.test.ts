// Every state of a puzzle has an address, its run ends at the break, and a bad address gives a message.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { breakPuzzleById, breakPuzzles } from '#content/puzzles/index.ts';
import { toQuery } from '#lib/demo/demo-url.ts';
import { continueNaturally, firstTrace } from '#lib/demo/trace-of.ts';
import { compile, replay, scriptOf } from '#lib/lock/index.ts';
import { verdictOn } from './judgement.ts';
import { linkedRunOf } from './linked-run.ts';

const paused = breakPuzzleById('paused-holder');
const system = compile(paused.scenario);
const won = replay(system, verdictOn(paused).script);

test('an address of a run that continued past the break opens at the break', () => {
  const further = continueNaturally(system, scriptOf(won));
  expect(further.steps.length).toBeGreaterThan(won.steps.length);
  const opened = linkedRunOf(system, toQuery(system, further, further.steps.length));
  expect([opened.cursor, scriptOf(opened.trace)]).toEqual([won.steps.length, scriptOf(won)]);
});

test.each(breakPuzzles)('each moment of $id has an address that opens the same events', { tags: 'slow' }, (puzzle) => {
  const own = compile(puzzle.scenario);
  const verdict = verdictOn(puzzle);
  for (const trace of [firstTrace(own), ...(verdict.kind === 'violated' ? [replay(own, verdict.script)] : [])]) {
    const last = (trace.violations[0]?.step ?? trace.steps.length - 1) + 1;
    for (const cursor of [0, 1, Math.floor(last / 2), last]) {
      const asked = linkedRunOf(own, toQuery(own, trace, cursor));
      expect([asked.cursor, scriptOf(asked.trace)]).toEqual([cursor, scriptOf(trace).slice(0, cursor)]);
      expect(asked.trace.violations).toEqual(cursor === last ? trace.violations : []);
    }
  }
});

test('an address with unrelated parameters opens the puzzle at its start', () => {
  for (const search of ['', '?', '?utm_source=mail', '?__proto__=1&constructor=2']) {
    expect(linkedRunOf(system, search)).toEqual({ kind: 'nothing' });
  }
});

test('a malformed or hostile address gives a message', async () => {
  const query = toQuery(system, won, won.steps.length);
  const bad = [
    '?moves=999n',
    '?moves=1n&sum=<script>',
    '?at=-1',
    '?at=1e3',
    '?at=99999',
    '?at=1&at=2',
    `${query}&moves=1n`,
    query.replace(/sum=./, 'sum=~'),
    `?moves=${'1n.'.repeat(4000)}`,
    '?moves=%F0%28%8C',
  ];
  for (const search of bad) {
    const asked = linkedRunOf(system, search);
    expect(asked.kind, search).toBe('bad');
    if (asked.kind === 'bad') expect(asked.why).toMatch(/^The .+\.$/);
  }
  await fc.assert(
    fc.property(fc.string(), fc.string(), fc.string(), (list, sum, at) => {
      const params = new URLSearchParams({ moves: list, sum, at });
      expect(['bad', 'place']).toContain(linkedRunOf(system, `?${params}`).kind);
    }),
    { numRuns: 100 },
  );
});
