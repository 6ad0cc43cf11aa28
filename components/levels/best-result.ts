'use client';
import { useMe } from '#lib/browser/me.ts';

/** This learner's best result in a level: moves or cost, 0 for a level won by proof. Null until it is won. */
export function useBestResult(level: string): number | null {
  return useMe()?.levels.find((won) => won.level === level)?.best ?? null;
}
