// The cells of the matrix as plain values. The server computes them when the site is built, so the browser can sort and
// filter without the engine or another request.
import type { PropertyId } from '#lib/lock/index.ts';

export type CellMark =
  /** `href` opens the run that breaks it, or the bounds of the search. */
  | { readonly kind: 'holds' | 'broken' | 'unknown'; readonly href: string }
  /** It holds, but the same fault can leave a client stuck. `href` opens that run. */
  | { readonly kind: 'stuck'; readonly href: string }
  /** The question makes no sense here, and `why` is a sentence. */
  | { readonly kind: 'senseless'; readonly why: string };

/** A lock with its marks, one for each trouble, without and with fencing. */
export type MatrixLine = {
  readonly lock: string;
  readonly title: string;
  readonly off: readonly CellMark[];
  readonly on: readonly CellMark[];
};

type MatrixQuestion = {
  readonly id: PropertyId;
  /** The guarantee that a tick stands for. */
  readonly name: string;
  readonly asks: string;
  /** What a cross means. */
  readonly failure: string;
  /** What to take from the table. A test checks each against the verdicts. */
  readonly takeaway: string;
};

/** The three questions, in the order of an interview: what clients believe, what they do, how long they wait. */
export const questions: readonly MatrixQuestion[] = [
  {
    id: 'one-believer',
    name: 'One holder at a time',
    asks: 'Can two clients believe they hold the lock at the same time?',
    failure: 'two clients both think they hold the lock',
    takeaway: 'A pause breaks every lock that can expire, and fencing does not change that.',
  },
  {
    id: 'no-lost-update',
    name: 'No write is lost',
    asks: 'Can an accepted update be lost?',
    failure: 'one client overwrites another’s write',
    takeaway:
      'Where a lock has tokens, fencing prevents lost writes, unless a Redis failover gives out a token twice. A single Redis can do that after a restart, which no column tries.',
  },
  {
    id: 'nobody-stuck',
    name: 'No client is stuck',
    asks: 'Can a client wait longer than the lock promises?',
    failure: 'a client waits longer than the lock promises',
    takeaway:
      'When the holder crashes, a lock that expires frees itself, but a mutex or a key without expiry does not.',
  },
];

/** The property at /demos/matrix itself: the only one that fencing changes. */
export const first: PropertyId = 'no-lost-update';

export function addressOf(property: PropertyId): string {
  return property === first ? '/demos/matrix' : `/demos/matrix/${property}`;
}
