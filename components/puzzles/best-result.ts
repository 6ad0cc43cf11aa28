'use client';
import { useMe } from '#lib/browser/me.ts';

/** This learner's best result in a puzzle: moves or cost, 0 for a puzzle won by proof. Null until it is won. */
export function useBestResult(puzzle: string): number | null {
  return useMe()?.levels.find((won) => won.level === puzzle)?.best ?? null;
}
