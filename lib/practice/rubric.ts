// What an answer to one question is judged against, and the result of judging it.
import type { Claim, Evidence } from './claim.ts';

export const levels = ['mid', 'senior', 'staff'] as const;
export type Level = (typeof levels)[number];

/** A point above the learner's level is an extra. */
export const isAbove = (one: Level, other: Level): boolean => levels.indexOf(one) > levels.indexOf(other);

type Entry = {
  /** Permanent, because attempts and cards are stored under it. */
  readonly id: string;
  /** In content/ideas.yaml. A rubric has each idea once. */
  readonly idea: string;
  readonly label: string;
  /** Where its idea is taught: `lesson#anchor`. */
  readonly section: string;
  /** The interviewer's follow-up, and a strong reply to it. */
  readonly ask: string;
  readonly reply: string;
  /** It is about a lock, so it applies only to a design that has one. */
  readonly onlyWith?: 'lock' | undefined;
};

/** One way to meet a requirement, or with a `flaw`, a usual way to miss it. */
export type Way = {
  /** Permanent, because attempts store it. */
  readonly id: string;
  /** One design in one sentence, as its confident author would reply to the point's `ask`. */
  readonly says: string;
  /** The grader reads it and attempts name it, but a learner is not offered it, since another way covers it. */
  readonly isUnlisted?: boolean | undefined;
  /** Only if the point's `advice` is about another design than this one. */
  readonly advice?: string | undefined;
  /** The case that breaks it. */
  readonly flaw?: string | undefined;
  /** The way as a formula over its point's rows. */
  readonly condition?: string | undefined;
  /** What it makes of the design that is read from the learner's own words. */
  readonly design?: { readonly lock?: string | undefined; readonly check?: string | undefined } | undefined;
  /**
   * It is read from one of `words`, if the text has all of `also` and none of `unless`, and `when` is true. Patterns
   * see words in lower case without punctuation; `~ ` stands for up to 6 words, and `~~ ` for up to 16. A match makes
   * the point heard or is called wrong, so it must show the deciding detail and not only its noun.
   */
  readonly words: readonly string[];
  readonly also: readonly string[];
  readonly unless: readonly string[];
  /** A formula over the stated `lease`, `renewal` and `work` in seconds, `quorum` and `servers`. */
  readonly when?: string | undefined;
  /** The text must also match this as it was typed, where its words lose a difference: `If-None-Match`, `If-Match`. */
  readonly typed?: string | undefined;
};

export type RowValues = Readonly<Record<string, number | boolean | null>>;

/** The rows that a condition is evaluated on. `names` has the patterns of what people call each column and value. */
export type RowTest = {
  /** These patterns see a parameter with a leading `$`, however it was written. */
  readonly names: Readonly<Record<string, string>>;
  readonly constants: RowValues;
  /** The statement has these words. */
  readonly near?: string | undefined;
  /** Every right design must agree on these. */
  readonly rows: readonly { readonly case: string; readonly values: RowValues; readonly passes: boolean }[];
};

/** A requirement: what any design must achieve. */
export type Point = Entry & {
  readonly text: string;
  /** Without one of these patterns, the words do not surely state it. */
  readonly needs: readonly string[];
  /** It completes “There is a flaw in …” and “You left out …”. */
  readonly topic: string;
  /** It decides the numbers of the lease, so a run of the engine can speak against it. */
  readonly setsLease?: boolean | undefined;
  /** The first one is the strong answer's. At least two are wrong, and as long and concrete as the right ones. */
  readonly ways: readonly Way[];
  /** A long list is picked from in two steps: one of these names, and then one of the ways whose ids it has. */
  readonly groups?: Readonly<Record<string, readonly string[]>> | undefined;
  readonly condition?: RowTest | undefined;
  /** The detail that usually breaks it. `fencepost grade` asks the learner to check it. */
  readonly detail: string;
  /** What breaks without it. */
  readonly case: string;
  /** The sentence to say. It stands alone, and names a product only if the question does. */
  readonly advice: string;
  /** The lowest level at which an interviewer expects it. */
  readonly level: Level;
  /** 3 for the mechanism that solves the problem, 1 for a detail. */
  readonly weight: number;
  /** `remember` states the point for a learner who missed it, and makes sense without the question. */
  readonly card: { readonly q: string; readonly a: string; readonly remember: string };
};

export type Mistake = Entry & {
  readonly correction: string;
  /** The design fails because of it. */
  readonly central: boolean;
  /** The points that replace it in a right answer. */
  readonly fixedBy: readonly string[];
  /** The ideas that its idea makes worthless. */
  readonly undoes: readonly string[];
};

export const isMistake = (entry: Point | Mistake): entry is Mistake => 'fixedBy' in entry;

export type Rubric = {
  readonly points: readonly Point[];
  readonly mistakes: readonly Mistake[];
  /** The points that an answer must state to be enough. A return always asks the first. */
  readonly deciding: readonly string[];
  /** The last follow-up, about the nearest rival. */
  readonly whyNot: { readonly ask: string; readonly reply: string };
  /** The question's usual trap. `fencepost grade` asks it, and so did the attempts from before the chain. */
  readonly trap: { readonly point: string; readonly ask: string; readonly reply: string };
};

export type Gap = Point | Mistake;

export const gapsOf = ({ points, mistakes }: Rubric): readonly Gap[] => [...points, ...mistakes];
export const gapById = (rubric: Rubric, id: string): Gap | undefined => gapsOf(rubric).find((gap) => gap.id === id);

/** Any one of these points closes the gap. */
export const closersOf = (gap: Gap): readonly string[] => (isMistake(gap) ? gap.fixedBy : [gap.id]);

/** A point or a mistake in an answer. A mistake is named only if the grader is `sure`. */
export type Heard = { readonly id: string; readonly sure: boolean; readonly evidence: readonly Evidence[] };

/** The way that a rule has read for a point. It holds its own words, since it can be the learner's own condition. */
export type HeardWay = Pick<Way, 'id' | 'says' | 'flaw' | 'condition'> & {
  readonly point: string;
  readonly evidence: readonly Evidence[];
};

export type Hearing = {
  /** From 0 to 1. */
  readonly score: number;
  readonly points: readonly Heard[];
  readonly mistakes: readonly Heard[];
  /** The text is empty, or has nothing to do with the question. */
  readonly tooLittle: boolean;
  /** The reading that all of this comes from. Older attempts have none. */
  readonly claims?: readonly Claim[];
  readonly ways?: readonly HeardWay[];
  /** Whether the text's design has a lock. Unknown if it has no design, or neither a lock nor a safeguard. */
  readonly hasLock?: boolean;
};

export const maxAnswer = 6000;
