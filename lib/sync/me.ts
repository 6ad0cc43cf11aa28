// The bodies of /api/me and /api/guest.

import type { Depth } from '#lib/cards/card.ts';
import type { ExerciseResult } from '#lib/practice/code/result.ts';
import type { QuizResponse } from '#lib/quiz/quiz.ts';

export type Me = {
  readonly who: { readonly name: string | null; readonly guest: boolean } | null;
  /** Absent for a visitor. */
  readonly viewerId?: string;
  /** The user of this browser's cookie, if they have signed out on another device. */
  readonly signedOutId?: string;
  readonly due: number;
  readonly read: readonly string[];
  /** For each lesson: how many corrections were made since the learner read it. */
  readonly changed: Readonly<Record<string, number>>;
  /** Cards in the deck that are not set aside: all of the lesson asked for, and others that were added singly. */
  readonly kept: readonly string[];
  readonly answers: readonly { readonly quizId: string; readonly given: QuizResponse; readonly correct: boolean }[];
  /** The puzzles that were won, with the best result of each. Released pages read these names. */
  readonly levels: readonly { readonly level: string; readonly best: number }[];
  /** Exercises in code that were reviewed or passed. */
  readonly exercises: readonly ExerciseResult[];
  /** The level of the learner's plan, if there is one. */
  readonly depth?: Depth;
};

/**
 * `signed-in`: the browser has an account, which now has the guest's work. `signed-up`: the guest has become an
 * account, whose session has ended. `left-behind`: the browser has an account, but no proof that the guest is its own.
 */
export type GuestReply =
  | { readonly kind: 'found'; readonly proof: string }
  | { readonly kind: 'signed-in' | 'signed-up' | 'left-behind' | 'lost' };
