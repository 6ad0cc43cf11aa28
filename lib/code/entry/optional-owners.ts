// Tries the texts that a caller may pass and the wrapper leaves out, since one of them may be the lock's owner.
// The search leaves such an owner out, so the headline names it, unless it is declared with a default.
import { markOf } from './wrapper/arguments.ts';
import type { OptionalText } from './wrapper/find-arguments.ts';
import { type Harness, runAside } from './wrapper/harness.ts';

export type OptionalOwner = {
  readonly name: string;
  readonly hasDefault: boolean;
  /** Two calls with the same value both get the lock. */
  readonly letsBothIn: boolean;
};

export function findOptionalOwners(harness: Harness, texts: readonly OptionalText[]): readonly OptionalOwner[] {
  return texts.flatMap(({ parameter, wrapper }) => {
    const { lockKey, taking, rival } = runAside(harness, wrapper);
    const hasText = (word: string): boolean => word.toLowerCase().includes(markOf(parameter));
    if (lockKey === null || hasText(lockKey)) return [];
    // With a random part beside the text, the two calls still store different values.
    const isOwner = taking.flat().some((word) => hasText(word) && rival.calls.flat().includes(word));
    const { name, hasDefault } = parameter;
    return isOwner || rival.gotIn ? { name, hasDefault, letsBothIn: rival.gotIn } : [];
  });
}
