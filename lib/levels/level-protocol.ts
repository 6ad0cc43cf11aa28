// The messages between a level and its worker. A level is plain data, so the worker needs no registry. The answer to a
// wrong claim leaves the schedule out, so that the page cannot give it away.
import type { Progress } from '#lib/lock/index.ts';
import type { Advice } from './judgement.ts';
import type { BreakLevel } from './level.ts';
import type { Picks, RepairLevel } from './repair.ts';
import type { Judged } from './repair-judgement.ts';

export type LevelRequest =
  | { readonly ask: 'holds'; readonly level: BreakLevel }
  | { readonly ask: 'advice'; readonly level: BreakLevel; readonly script: readonly string[] }
  | { readonly ask: 'repair'; readonly level: RepairLevel; readonly picks: Picks };
export type LevelMessage =
  | { readonly kind: 'progress'; readonly progress: Progress }
  | { readonly kind: 'holds'; readonly words: string }
  | { readonly kind: 'breaks' }
  | { readonly kind: 'unknown'; readonly words: string }
  | { readonly kind: 'advice'; readonly advice: Advice }
  | { readonly kind: 'repair'; readonly judged: Judged }
  | { readonly kind: 'failed'; readonly why: string };
/** The message that ends a request. */
export type LevelAnswer = Exclude<LevelMessage, { kind: 'progress' }>;
