// How a page names a wrong answer, and the names of its card.
import { questionPrefix } from './card.ts';

/** Something that a learner got wrong. The page only names it, and the server finds its card. */
export type Miss =
  /** `seed` names the generated history or the numbers of the drill. */
  | { readonly kind: 'drill'; readonly id: string; readonly seed?: number | undefined }
  /** Without `isShared`, as released pages send it, the question is written on an own card. */
  | {
      readonly kind: 'quiz';
      readonly id: string;
      readonly seed?: number | undefined;
      readonly isShared?: boolean | undefined;
    }
  | { readonly kind: 'level' | 'exercise'; readonly id: string }
  /**
   * `of` is the demo or practice question. A mistake is asked by its follow-up, and an attack is named by its threat.
   */
  | {
      readonly kind: 'prediction' | 'point' | 'blank' | 'follow-up' | 'rule' | 'attack';
      readonly id: string;
      readonly of: string;
    };

/** Names the own card that is written for a miss, whatever its numbers. Stored guids end with a colon. */
export const guidOfMiss = (miss: Miss): string => `miss:${miss.kind}:${'of' in miss ? miss.of : ''}:${miss.id}:`;

/** The miss that an own card was written for. Undefined for any other guid. */
export function missOfGuid(guid: string): Miss | undefined {
  const [prefix, kind, of, id] = guid.split(':');
  return prefix === 'miss' && id ? ({ kind, id, ...(of && { of }) } as Miss) : undefined;
}

/** Names the card that asks a missed question again. Logs are stored under it. */
export const questionCardId = (miss: Miss): string =>
  `${questionPrefix}${miss.kind}-${'of' in miss ? `${miss.of}-` : ''}${miss.id}`;
