import { targetOf } from '#content/attacks.ts';
import { check, type Verdict } from '#lib/lock/index.ts';
import { attack } from './attack.ts';
import { type Design, emptyDesign } from './design.ts';
import type { AttackResult } from './result.ts';

// Many designs and questions lead to the same search.
const verdicts = new Map<string, Verdict>();

export function attacked(questionId: string, design: Partial<Design>): AttackResult {
  const searches = attack(targetOf(questionId), { ...emptyDesign, ...design });
  let next = searches.next();
  while (!next.done) {
    const key = JSON.stringify(next.value);
    const verdict = verdicts.get(key) ?? check(next.value.scenario, next.value.property);
    verdicts.set(key, verdict);
    next = searches.next(verdict);
  }
  return next.value;
}
