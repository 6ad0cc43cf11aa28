'use client';
// Attacks a design for a practice question. The engine is fetched for the first attack.
import type { Design } from '#lib/practice/attack/design.ts';
import type { AttackReport } from './attack-report.tsx';
import { type AttackControl, useAttack } from './use-attack.ts';

export function useDesignAttack(questionId: string, design: Design, startsAtOnce = false): AttackControl<AttackReport> {
  return useAttack(
    JSON.stringify([questionId, design]),
    async (signal) => (await import('./run-attack.ts')).runAttack(questionId, design, signal),
    startsAtOnce,
  );
}
