// Input and output of the planner. All plain data: dates are text (`2026-12-18`), durations are minutes, and parts of
// the course are named by their permanent ids.
import type { Depth } from '#lib/cards/card.ts';
import type { Memory } from '#lib/cards/schedule/schedule.ts';
import type { Day } from '#lib/day.ts';

/** The settings that a learner chooses once. */
export type Settings = {
  /** The date of the interview; null while there is none. */
  readonly interview: string | null;
  /** For one evening. */
  readonly minutes: number;
  readonly level: Depth;
};

export const defaultMinutes = 25;
export const defaultDays = 21;

/** A section at whose end the learner can stop. */
type Section = {
  /** The anchor of its heading; null for the text before the first heading. */
  readonly from: string | null;
  readonly minutes: number;
};

/** A lesson of the path that is not fully read. */
export type OpenLesson = {
  readonly slug: string;
  /** The unread sections, in order. */
  readonly sections: readonly Section[];
  /** Ids of the cards at the learner's level that enter the deck once the lesson is read. */
  readonly cards: readonly string[];
};

export type Strength = {
  /** The share of the points for the learner's level that an answer had, by weight. */
  readonly share: number;
  readonly hasMistake?: boolean | undefined;
};

export type Said = Strength & {
  readonly on: string;
  /** On how many days the answer was weak since it was last good. */
  readonly weakDays?: number | undefined;
};

/** Why an answer returns early. */
export const weaknesses = ['mistake', 'few-points'] as const;
export type Weakness = (typeof weaknesses)[number];

export type PracticeQuestion = {
  readonly id: string;
  readonly minutes: number;
  /** Not on the path: asked when time is left, and never reported as left out. */
  readonly extra?: boolean | undefined;
  /** The last answer; null before the first. */
  readonly said: Said | null;
};

/** A level of “Break it” that is not won yet. */
export type OpenLevel = { readonly id: string; readonly minutes: number };
export type NamedLevel = OpenLevel & { readonly title: string };

/** A card of the deck: kept, graded, or of a lesson that was read. */
export type PlanCard = {
  readonly id: string;
  /** Null before the first event. */
  readonly memory: Memory | null;
  /** How much it matters in an interview; 1 by default. */
  readonly importance?: number;
  /** Made, kept or missed today, or the learner was certain and wrong: asked before all others. */
  readonly first?: boolean;
};

export type PlanInput = {
  readonly settings: Settings;
  readonly now: number;
  readonly today: Day;
  /** In the order of the path: most asked in interviews first. */
  readonly lessons: readonly OpenLesson[];
  /** Most asked in interviews first. */
  readonly questions: readonly PracticeQuestion[];
  readonly levels: readonly OpenLevel[];
  readonly cards: readonly PlanCard[];
  /** Whether the learner has read any part of the path. */
  readonly hasRead?: boolean | undefined;
  /** How many cards were graded for the first time today. */
  readonly begunToday?: number | undefined;
};

export type Step =
  | { readonly kind: 'cards'; readonly cards: readonly string[]; readonly minutes: number }
  | {
      readonly kind: 'lesson';
      readonly slug: string;
      /** Anchors of the headings where reading starts and stops; null for the beginning and the end. */
      readonly from: string | null;
      readonly until: string | null;
      readonly minutes: number;
    }
  | {
      readonly kind: 'answer';
      readonly question: string;
      readonly minutes: number;
      readonly weakness?: Weakness | undefined;
    }
  | { readonly kind: 'level'; readonly level: string; readonly minutes: number };

export const cardsIn = (steps: readonly Step[]): readonly string[] =>
  steps.flatMap((step) => (step.kind === 'cards' ? step.cards : []));

/** A coming evening, as far as it can be predicted today. */
export type LaterEvening = {
  readonly date: string;
  /** Minutes for each kind of step; 0 where it has none. */
  readonly cards: number;
  readonly lesson: number;
  readonly answer: number;
  /** Slugs of the lessons read, and ids of the questions answered. */
  readonly lessons: readonly string[];
  readonly questions: readonly string[];
};

export type Plan = {
  readonly tonight: readonly Step[];
  /** One for each evening after tonight and before the interview; empty without a date. */
  readonly later: readonly LaterEvening[];
  /** What does not fit before the date. The least asked topics are dropped first. */
  readonly leftOut: {
    readonly lessons: readonly string[];
    readonly questions: readonly string[];
    /** Includes cards of unread lessons. */
    readonly cards: number;
  };
};
