// One attempt at a question, from the first answer to the strong one. Attempts store it as JSON, so these names are
// permanent.
import type { Design } from '../attack/design.ts';
import type { HeardIds } from '../attack/hear.ts';
import { designIn } from '../attack/hear.ts';
import type { Target } from '../attack/target.ts';
import type { Heard, Hearing, Rubric } from '../rubric.ts';

/** An answer or a reply. Its hearing is stored, so it reads the same after the grader changes. */
export type Turn = {
  readonly text: string;
  readonly hearing: Hearing;
  /** Whether the learner said a point or a mistake, according to the learner. */
  readonly corrections: Readonly<Record<string, boolean>>;
};

/** `gap` is the id of a point or a mistake. `reply` is null until there is one, and after a skip. */
export type FollowUp = { readonly gap: string; readonly reply: Turn | null };

/** A design to attack, and where it came from. */
export type Round = {
  readonly source: 'heard' | 'chosen' | 'mended' | 'shown';
  readonly design: Design;
  readonly text: string;
  /** The threat that broke the design before this one, if this round answers it. */
  readonly threat: string | null;
};

export type Stage = 'findings' | 'follow-up' | 'reply' | 'attack' | 'end';

export type Interview = {
  /** The number of moves so far. */
  readonly version: number;
  /** The ids of the latest moves, so that a repeated one is known. Older attempts have none. */
  readonly moveIds?: readonly string[];
  readonly stage: Stage;
  readonly answer: Turn;
  readonly followUps: readonly FollowUp[];
  readonly rounds: readonly Round[];
  /** The ids of the points that became cards; null until the cards are made. */
  readonly cards: readonly string[] | null;
};

/** What the interview needs to know about its question. */
export type Subject = {
  readonly rubric: Rubric;
  readonly hearDesign: (text: string, heard: HeardIds, before?: Design) => Design;
};

export function beginInterview(text: string, hearing: Hearing): Interview {
  const answer: Turn = { text, hearing, corrections: {} };
  return { version: 0, stage: 'findings', answer, followUps: [], rounds: [], cards: null };
}

/** What counts in a turn: the learner's word, or else what the grader is sure of. */
export function saidIn(rubric: Rubric, { hearing, corrections }: Turn): HeardIds {
  const among = (entries: readonly { id: string }[], heard: readonly Heard[]) =>
    entries.map(({ id }) => id).filter((id) => corrections[id] ?? heard.some((one) => one.id === id && one.sure));
  return { points: among(rubric.points, hearing.points), mistakes: among(rubric.mistakes, hearing.mistakes) };
}

export function repliesOf({ followUps }: Interview): readonly Turn[] {
  return followUps.flatMap(({ reply }) => reply ?? []);
}

/** The finished part, from 0 to 1. */
export function progressOf({ stage, followUps }: Interview): number {
  if (stage === 'end') return 0.95;
  return stage === 'attack' ? 0.8 : 0.4 + 0.1 * followUps.length;
}

export function subjectOf(rubric: Rubric, target: Target): Subject {
  return { rubric, hearDesign: (text, heard, before) => designIn(target, text, heard, before) };
}
