// Every system to repair breaks with its opening settings and can be repaired. The cost of the best repair comes from
// trying all settings.
import { describe, expect, test, vi } from 'vitest';
import { allPicks, arePicks, choicesWith } from '#lib/levels/repair.ts';
import { bestRepair, costOf, judge } from '#lib/levels/repair-judgement.ts';
import { propertyById } from '#lib/lock/index.ts';
import { breakLevels, repairLevels } from './index.ts';

vi.setConfig({ testTimeout: 240_000 });

test('no repair has the same name as a level to break, since one table stores both', () => {
  const ids = [...breakLevels, ...repairLevels].map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  for (const { id } of repairLevels) expect(id).toMatch(/^fix-[a-z-]+$/);
});

describe.each(repairLevels)('$id', (level) => {
  test('opens with settings that a schedule breaks, and that do not conflict', () => {
    expect(arePicks(level, level.broken)).toBe(true);
    const judged = judge(level, level.broken);
    expect(judged.kind).toBe('fails');
    if (judged.kind === 'fails') {
      expect(judged.verdict.kind).toBe('violated');
      expect(level.promises).toContain(judged.promise);
    }
    expect(costOf(level, level.broken)).not.toBeNull();
    for (const promise of level.promises) expect(propertyById(promise)?.kind).toBe('always');
  });

  test('can be repaired, and no setting that holds is cheaper than the best repair', () => {
    const best = bestRepair(level);
    if (!best) throw new Error('there is no repair');
    expect(judge(level, best.picks).kind).toBe('holds');
    expect(best.cost.total).toBe(best.cost.messages + best.cost.quietMs + best.cost.deadMs);
    for (const picks of allPicks(level)) {
      const cost = costOf(level, picks);
      if (cost && cost.total < best.cost.total) expect(judge(level, picks).kind, `${picks}`).not.toBe('holds');
    }
  });

  test('has a time limit for the lock if a property needs one', () => {
    if (level.promises.includes('nobody-stuck')) expect(level.story).toContain(`within ${level.base.within} ms`);
  });

  test('has some knobs that do not help, so turning any knob is not enough', () => {
    const helps = allPicks(level).filter((picks) => costOf(level, picks) !== null);
    expect(helps.length).toBeGreaterThan(4);
    expect(allPicks(level).length).toBeLessThanOrEqual(64);
  });

  test('accepts only its own settings', () => {
    const none = level.knobs.map(() => 99);
    expect(arePicks(level, none)).toBe(false);
    expect(arePicks(level, [])).toBe(false);
    expect(arePicks(level, [...level.broken, 0])).toBe(false);
    expect(arePicks(level, [-1, ...level.broken.slice(1)])).toBe(false);
    expect(choicesWith(level, level.broken)).toMatchObject({ clients: level.base.clients });
  });
});

test('the search confirms the lessons of the campaign: check tokens, and on reads too if there can be two pauses', () => {
  const settings = (id: string) => {
    const level = repairLevels.find((one) => one.id === id);
    const best = level && bestRepair(level);
    return level?.knobs.map(({ settings: all }, at) => all[best?.picks[at] ?? -1]?.label);
  };
  expect(settings('fix-paused-holder')).toContain('The token of each write');
  expect(settings('fix-hung-worker')).toContain('The token of each read and write');
  expect(settings('fix-dead-holder')).toContain('After each third of the lease');
  expect(settings('fix-double-job')).toContain('A unique row for the night');
});
