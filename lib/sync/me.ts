// The bodies of /api/me, /api/guest and /api/sign-out.

import type { Depth } from '#lib/cards/card.ts';
import type { ExerciseResult } from '#lib/practice/code/result.ts';
import type { QuizResponse } from '#lib/quiz/quiz.ts';

export type Me = {
  readonly who: { readonly name: string | null; readonly guest: boolean } | null;
  /** Absent for a visitor. */
  readonly viewerId?: string;
  /** The user of this browser's cookie, if they have signed it out or deleted their data. */
  readonly signedOutId?: string;
  /** Whether that user's data is deleted. */
  readonly isDeleted?: boolean;
  /** At this sign-in or sign-up, the account has said that the browser's progress is somebody else's. */
  readonly hasDeclinedGuest?: boolean;
  /** The guest whom a sign-up has declined, in case this browser has not stored their proof. */
  readonly declinedGuest?: { readonly id: string; readonly proof: string } | undefined;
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
 * `signed-in`: the browser has an account, which now has the guest's work. `signed-up`: the guest's work is in an
 * account that this browser is not signed in to. `left-behind`: the browser has an account, which has declined the
 * guest or has no proof that they are its own.
 */
export type GuestReply = {
  readonly kind: 'found' | 'signed-in' | 'signed-up' | 'left-behind' | 'lost';
  /** For a guest who was found. */
  readonly proof?: string;
  /** The user whom the guest was merged into. An account has no proof. */
  readonly next?: { readonly id: string; readonly proof?: string };
  /** The learner has signed this device out, or deleted their data. */
  readonly isSignedOut?: boolean;
};

/** What a sign-in or a sign-up does with the progress of the browser's guest. */
export const guestChoices = ['add', 'leave'] as const;
export type GuestChoice = (typeof guestChoices)[number];

/** Whether the server knows another device of a guest. It cannot know whether that one still has its cookie. */
export type GuestWarning = 'last-device' | 'other-device';

export type SignOutReply = { readonly kind: 'signed-out' | GuestWarning };
