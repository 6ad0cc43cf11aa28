// Every system to repair breaks with its opening settings and can be repaired. The cost of the best repair comes from
// trying all settings.
import { describe, expect, test, vi } from 'vitest';
import { choicesFromQuery, choicesToQuery } from '#lib/demo/choices-url.ts';
import { svgOf } from '#lib/diagram/svg.ts';
import { propertyById } from '#lib/lock/index.ts';
import { allPicks, arePicks, choicesWith, repaired } from '#lib/puzzles/repair.ts';
import { showRepair } from '#lib/puzzles/repair-design.ts';
import { bestRepair, costOf, judge } from '#lib/puzzles/repair-judgement.ts';
import { msPerSecondOf } from '#lib/story/terms.ts';
import { cheapestRepairs } from './best-results.ts';
import { breakPuzzles, repairPuzzles } from './index.ts';

vi.setConfig({ testTimeout: 240_000 });

test('no repair has the same name as a puzzle to break, since one table stores both', () => {
  const ids = [...breakPuzzles, ...repairPuzzles].map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  for (const { id } of repairPuzzles) expect(id).toMatch(/^fix-[a-z-]+$/);
});

describe.each(repairPuzzles)('$id', (puzzle) => {
  test('opens with settings that a schedule breaks, and that do not conflict', { tags: 'slow' }, () => {
    expect(arePicks(puzzle, puzzle.broken)).toBe(true);
    const judged = judge(puzzle, puzzle.broken);
    expect(judged.kind).toBe('fails');
    if (judged.kind === 'fails') {
      expect(judged.verdict.kind).toBe('violated');
      expect(puzzle.promises).toContain(judged.promise);
    }
    expect(costOf(puzzle, puzzle.broken)).not.toBeNull();
    for (const promise of puzzle.promises) expect(propertyById(promise)?.kind).toBe('always');
  });

  test('can be repaired, and no setting that holds is cheaper than the best repair', { tags: 'slow' }, () => {
    const best = bestRepair(puzzle);
    if (!best) throw new Error('there is no repair');
    expect(judge(puzzle, best.picks).kind).toBe('holds');
    expect(cheapestRepairs[puzzle.id], 'in best-results.ts').toEqual(best.cost);
    expect(best.cost.total).toBe(best.cost.messages + best.cost.quietSeconds + best.cost.deadSeconds);
    for (const picks of allPicks(puzzle)) {
      const cost = costOf(puzzle, picks);
      if (cost && cost.total < best.cost.total) expect(judge(puzzle, picks).kind, `${picks}`).not.toBe('holds');
    }
  });

  test('counts time in seconds with every setting, as its cost says', () => {
    const scales = allPicks(puzzle).flatMap((picks) => {
      const made = repaired(puzzle, picks, puzzle.promises[0]);
      return made.kind === 'refused' ? [] : msPerSecondOf(made.scenario);
    });
    expect(new Set(scales)).toEqual(new Set([1]));
  });

  test('has a time limit for the lock if a property needs one', () => {
    if (puzzle.promises.includes('nobody-stuck')) expect(puzzle.goal).toContain(`within ${puzzle.base.within} s`);
  });

  test('has some knobs that do not help, so turning any knob is not enough', { tags: 'slow' }, () => {
    const helps = allPicks(puzzle).filter((picks) => costOf(puzzle, picks) !== null);
    expect(helps.length).toBeGreaterThan(4);
    expect(allPicks(puzzle).length).toBeLessThanOrEqual(64);
  });

  test('draws and says every setting that the engine searches, and links to its run', { tags: 'slow' }, () => {
    const open = allPicks(puzzle).filter((picks) => showRepair(puzzle, picks).obstacle === null);
    const shown = open.map((picks) => ({ ...showRepair(puzzle, picks), choices: choicesWith(puzzle, picks) }));
    // Without a lock there is no lease to show.
    const searched = shown.map(({ choices, diagram }) =>
      JSON.stringify(diagram.boxes.lock.look === 'lock' ? choices : { ...choices, ttl: 0 }),
    );
    expect(new Set(shown.map(({ sentence }) => sentence)).size).toBe(new Set(searched).size);
    expect(new Set(shown.map(({ diagram }) => svgOf(diagram, 'whole'))).size).toBe(new Set(searched).size);
    for (const { choices, sentence } of shown) {
      expect(sentence.includes('stale tokens')).toBe(choices.fence !== 'none');
      const query = new URLSearchParams(choicesToQuery(choices, puzzle.promises[0]));
      expect(choicesFromQuery(Object.fromEntries(query))).toMatchObject({ choices });
    }
    for (const picks of allPicks(puzzle).filter((one) => showRepair(puzzle, one).obstacle !== null))
      expect(choicesWith(puzzle, picks).fence).not.toBe('none');
  });

  test('accepts only its own settings', () => {
    const none = puzzle.knobs.map(() => 99);
    expect(arePicks(puzzle, none)).toBe(false);
    expect(arePicks(puzzle, [])).toBe(false);
    expect(arePicks(puzzle, [...puzzle.broken, 0])).toBe(false);
    expect(arePicks(puzzle, [-1, ...puzzle.broken.slice(1)])).toBe(false);
    expect(choicesWith(puzzle, puzzle.broken)).toMatchObject({ clients: puzzle.base.clients });
  });
});

test('the search confirms the lessons of the puzzles: check tokens, and on reads too if there can be two pauses', {
  tags: 'slow',
}, () => {
  const settings = (id: string) => {
    const puzzle = repairPuzzles.find((one) => one.id === id);
    const best = puzzle && bestRepair(puzzle);
    return puzzle?.knobs.map(({ settings: all }, at) => all[best?.picks[at] ?? -1]?.label);
  };
  expect(settings('fix-paused-holder')).toContain('Token on writes');
  expect(settings('fix-hung-worker')).toContain('Token on reads too');
  expect(settings('fix-dead-holder')).toContain('Every third of the lease');
  expect(settings('fix-double-job')).toContain('Unique row');
});
