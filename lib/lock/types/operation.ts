// Operations on the lock and on the data, and their results.
import type { Instant, Ms } from './time.ts';
import type { Fence } from './value.ts';

export type LockOp =
  | {
      readonly op: 'acquire';
      readonly key: string;
      /** Length of the lease or session; FOREVER for a lock that only a release ends. */
      readonly ttl: Ms;
      /** How long the client keeps trying while another client holds the lock; FOREVER is allowed. */
      readonly patience: Ms;
      /** The period of renewals or keep-alives. Default: none. */
      readonly renew?: Ms;
      /** Another lock that the client needs too, and whether it takes that one first (two-locks.ts). */
      readonly other?: { readonly key: string; readonly first: boolean };
      /** Set in the acquisition of each of two locks. The main one protects the data. */
      readonly ofTwo?: 'main' | 'other';
    }
  | { readonly op: 'extend'; readonly ttl: Ms }
  /** With `keep`, the lock stays taken for so long, and then expires (`LockClient.keeps`). */
  | { readonly op: 'release'; readonly keep?: Ms };

/** An access to data that the lock server itself holds. `known` is the value that the client read last. */
export type DataOp = { readonly op: 'read' | 'write' | 'compareAndWrite'; readonly known: number };

export type LockResult =
  /** `validUntil` is a time on the holder's monotonic clock; null means that the lock does not expire. */
  | { readonly ok: true; readonly fence: Fence; readonly validUntil: Instant | null }
  /** `definite: false` means that the client cannot know: after a timeout, the operation may have been carried out. */
  | {
      readonly ok: false;
      readonly why: 'held' | 'lost' | 'timeout' | 'deadlock' | 'taken';
      readonly definite: boolean;
    };

export type DataResult =
  | { readonly ok: true; readonly value: number }
  | { readonly ok: false; readonly why: 'refused' | 'conflict' | 'lost' | 'timeout' };

/** What a lock client tells its program outside of a call. */
export type News =
  | { readonly kind: 'renewed'; readonly validUntil: Instant | null }
  /** The client cannot tell whether it holds the lock. The program stops until 'renewed' or 'lost' (Chubby). */
  | { readonly kind: 'jeopardy' }
  /** The client no longer holds the lock, or must assume so. */
  | { readonly kind: 'lost' };
