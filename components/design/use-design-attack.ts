'use client';
// Attacks a design for a practice question. The engine is fetched for the first attack.
import type { Design } from '#lib/practice/attack/design.ts';
import type { Attacked } from './run-attack.ts';
import { type AttackControl, useAttack } from './use-attack.ts';

export function useDesignAttack(questionId: string, design: Design, startsAtOnce = false): AttackControl<Attacked> {
  const attacked = { ...design, said: null };
  return useAttack(
    JSON.stringify([questionId, attacked]),
    async (signal) => (await import('./run-attack.ts')).runAttack(questionId, attacked, signal),
    startsAtOnce,
  );
}
