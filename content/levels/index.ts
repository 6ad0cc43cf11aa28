// The registry of the campaign, in playing order.
import type { BreakLevel } from '#lib/levels/level.ts';
import type { RepairLevel } from '#lib/levels/repair.ts';
import { fencing } from './fencing.ts';
import { firstLocks } from './first-locks.ts';
import { leases } from './leases.ts';
import { lockServices, redlocks } from './lock-services.ts';
import { releases } from './releases.ts';
import { repairLevels } from './repairs.ts';

type Chapter = { readonly title: string; readonly levels: readonly BreakLevel[] };

export const chapters: readonly Chapter[] = [
  { title: 'A lock, and a pause', levels: firstLocks },
  { title: 'Leases and timing', levels: leases },
  { title: 'Releasing the lock', levels: releases },
  { title: 'The lock service fails, too', levels: lockServices },
  { title: 'Redlock', levels: redlocks },
  { title: 'Protecting the resource', levels: fencing },
];

export const breakLevels: readonly BreakLevel[] = chapters.flatMap(({ levels }) => levels);

export { repairLevels };

export function breakLevelById(id: string): BreakLevel | undefined {
  return breakLevels.find((level) => level.id === id);
}

export function repairLevelById(id: string): RepairLevel | undefined {
  return repairLevels.find((level) => level.id === id);
}
