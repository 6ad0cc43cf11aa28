import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { breakLevelById, repairLevels } from '#content/levels/index.ts';
import { allPicks } from '#lib/levels/repair.ts';
import { bestRepair, judge } from '#lib/levels/repair-judgement.ts';
import { isRepaired, isUnbreakable } from './searches.ts';

test('a claim is right only for a level that holds, and other work runs during its search', async () => {
  const claim = isUnbreakable(breakLevelById('sealed')!);
  expect(await Promise.race([claim, setImmediate('other work')])).toBe('other work');
  expect([await claim, await isUnbreakable(breakLevelById('open-seat')!)]).toEqual([true, false]);
});

test('the server accepts the repairs that the page accepts', async () => {
  const level = repairLevels[0]!;
  const tried = [allPicks(level)[0]!, bestRepair(level)!.picks];
  const onPage = tried.map((picks) => judge(level, picks).kind === 'holds');
  expect(onPage).toEqual([false, true]);
  expect(await Promise.all(tried.map((picks) => isRepaired(level, picks)))).toEqual(onPage);
});
