// The cells of the matrix as plain values. The server computes them when the site is built, so the browser can sort and
// filter without the engine or another request.
import type { PropertyId } from '#lib/lock/index.ts';

export type Mark =
  | { readonly kind: 'holds'; readonly states: number; readonly href: string }
  /** `faults` is the number of faults in the shortest run that breaks it. It may be 0 although one was allowed. */
  | { readonly kind: 'broken'; readonly faults: number; readonly moves: number; readonly href: string }
  | { readonly kind: 'unknown'; readonly states: number; readonly href: string }
  /** The question makes no sense here, and `why` is a sentence. */
  | { readonly kind: 'senseless'; readonly why: string };

/** A lock with its marks, one for each trouble, without and with fencing. */
export type Row = {
  readonly lock: string;
  readonly title: string;
  readonly off: readonly Mark[];
  readonly on: readonly Mark[];
};

/** The three questions, in the order of an interview: what clients believe, what they do, how long they wait. */
export const questions: readonly { readonly id: PropertyId; readonly name: string; readonly asks: string }[] = [
  { id: 'one-believer', name: 'One believer', asks: 'Can two clients believe they hold the lock at the same time?' },
  { id: 'no-lost-update', name: 'No lost update', asks: 'Can an accepted update be lost?' },
  { id: 'nobody-stuck', name: 'No client stuck', asks: 'Can a client wait longer than the lock promises?' },
];

/** The property at /demos/matrix itself: the only one that fencing changes. */
export const first: PropertyId = 'no-lost-update';

export function addressOf(property: PropertyId): string {
  return property === first ? '/demos/matrix' : `/demos/matrix/${property}`;
}
