// What only attempts without a `format` have. The site judged those by menus, number probes and rounds of an attack.
import type { Design } from '../attack/design.ts';
import type { Evidence } from '../claim.ts';

/** What a rule found in the choices of a template. */
export type InterviewNote = {
  readonly id: string;
  readonly severity: 'wrong' | 'weak' | 'good';
  readonly finding: string;
  readonly why: string;
  readonly lesson: string;
  readonly evidence: readonly Evidence[];
};

/** A reply that waited in a browser during the upgrade has only `given`. */
type AnsweredProbe = {
  readonly given: number;
  readonly point?: string;
  readonly question?: string;
  readonly right?: number;
  readonly why?: string;
};

export type FormerTurnParts = {
  /** Whether a point or a mistake counts as said, whatever was heard. */
  readonly corrections: Readonly<Record<string, boolean>>;
  /** The option that the learner picked for a point or a mistake. 0 is the right one. */
  readonly picks?: Readonly<Record<string, number>>;
  readonly notes?: readonly InterviewNote[];
  /** By point: the way that the learner picked. */
  readonly ways?: Readonly<Record<string, string>>;
  readonly probes?: readonly AnsweredProbe[];
};

export const sources = ['heard', 'chosen', 'mended', 'shown', 'unread'] as const;

export type AttackRound = {
  readonly source: (typeof sources)[number];
  readonly design: Design;
  readonly text: string;
  /** The threat that broke the design before this one, if this round answers it. */
  readonly threat: string | null;
};

export const formerStages = ['reply', 'change', 'design', 'attack', 'code'] as const;

export const maxFollowUps = 3;

export type FormerInterviewParts = {
  /** With a seed, the bar needed probes. */
  readonly seed?: number;
  readonly rounds: readonly AttackRound[];
  /** The learner left the attack while it broke their design. */
  readonly isBroken?: boolean;
};
