// What an answer to one question is judged against, and the result of judging it.

export const levels = ['mid', 'senior', 'staff'] as const;
export type Level = (typeof levels)[number];

type Entry = {
  /** Permanent, because attempts and cards are stored under it. */
  readonly id: string;
  readonly label: string;
  readonly lesson: string;
  /** The interviewer's follow-up, and a strong reply to it. */
  readonly ask: string;
  readonly reply: string;
};

export type Point = Entry & {
  readonly text: string;
  /** What to add to an answer that lacks the point. */
  readonly advice: string;
  /** The lowest level at which an interviewer expects it. */
  readonly level: Level;
  /** 3 for the mechanism that solves the problem, 1 for a detail. */
  readonly weight: number;
  readonly card: { readonly q: string; readonly a: string };
};

export type Mistake = Entry & {
  readonly correction: string;
  /** The design fails because of it. */
  readonly central: boolean;
  /** The points that replace it in a right answer. */
  readonly fixedBy: readonly string[];
};

export const isMistake = (entry: Point | Mistake): entry is Mistake => 'fixedBy' in entry;

export type Rubric = { readonly points: readonly Point[]; readonly mistakes: readonly Mistake[] };

/** The learner's own words: `text` is `answer.slice(start, end)`. */
export type Evidence = { readonly start: number; readonly end: number; readonly text: string };

/** A point or a mistake in an answer. If the grader is not `sure`, the learner is asked. */
export type Heard = { readonly id: string; readonly sure: boolean; readonly evidence: readonly Evidence[] };

export type Hearing = {
  /** From 0 to 1. */
  readonly score: number;
  readonly points: readonly Heard[];
  readonly mistakes: readonly Heard[];
  /** The text has no statement: a few letters, or a list of keywords. */
  readonly tooLittle: boolean;
};

export const maxAnswer = 6000;
