// How ready a learner is for the interview, measured against all chapters' cards and questions. What the plan has
// time for changes no total. It only decides whether a screen shows that total as a goal.
import { type Memory, retrievability } from '#lib/cards/schedule/schedule.ts';
import { sum } from '#lib/lists.ts';
import type { EpochMs } from '#lib/time.ts';

export type Named = { readonly id: string; readonly title: string };

/** With `hasTemplate`, a first answer begins on the template. */
type ChapterQuestion = Named & { readonly hasTemplate?: boolean };

/** A chapter with the ids of its cards, and its practice question if it has one. */
export type CoreChapter = Named & { readonly cards: readonly string[]; readonly question: ChapterQuestion | null };

export type CardDone = {
  readonly memory: Memory;
  /** Whether the learner knew it at the last review, and it is no open mistake. */
  readonly knew: boolean;
  readonly isAside?: boolean;
};

/** The point of an answer that most needs putting right: the interviewer's question on it, and the sentence to say. */
export type PointToFix = {
  readonly ask: string;
  /** Such as “how a worker releases the lock”. */
  readonly topic: string;
  readonly advice: string;
  /** Undefined for a point that was only left out. */
  readonly flaw?: string | undefined;
  readonly href?: string;
};

/**
 * What an answer lacks for “Ready”. Most are a verdict's `Shortfall`. With `later-day` it lacks nothing but a second
 * day. It is `mended` by a later try, and its flaw is `put-right` by closing the mistake. It is `unread` if a second
 * opinion would come too late, and `former` if it is from before the picks.
 */
export type AnswerNeed =
  | ('flaw' | 'left-out' | 'open' | 'aloud' | 'unconfirmed' | 'unasked' | 'unproven' | 'another-way')
  | ('later-day' | 'mended' | 'put-right' | 'unread' | 'former');

/** Where the learner stands with a practice question. */
export type Answer = {
  readonly question: Named;
  /** `once` and `again` say how often it was answered in own words without being ready. */
  readonly state: 'template' | 'unfinished' | 'once' | 'again' | 'ready';
  /** When the learner last worked on it. */
  readonly at: EpochMs;
  readonly hasFilledTemplate: boolean;
  /** After an attempt today, only a later day can make it ready. */
  readonly isToday: boolean;
  /** Where and when the learner left the question, if they left it in the middle. */
  readonly unfinished: { readonly href: string; readonly at: EpochMs } | null;
  /** The last answer in own words that was judged. */
  readonly last: {
    readonly at: EpochMs;
    readonly isMock: boolean;
    /** What was sound in it: its words and choices, only its choices, or neither as a whole. */
    readonly shows: 'words' | 'choices' | null;
    readonly gap: PointToFix | null;
    readonly need: AnswerNeed;
    /** The first deciding sentence that got the learner's Yes. */
    readonly said: string | null;
    /** Of the points that the level needs, taught yet or not. */
    readonly share: number;
    /** Stays true when the learner closes the mistake, since only a new answer replaces this one. */
    readonly hasFlaw: boolean;
    /** The correction of the gravest mistake that the learner has not put right since. */
    readonly correction: string | null;
    /** The answer's address, if it only lacks a Yes or a second opinion. */
    readonly opinionHref: string | null;
  } | null;
};

/**
 * How much of a chapter was read: nothing, less than its core, that with “In 30 seconds”, its core, or all that an
 * evening deals. A `skipped` core was not read, since the placement test showed that the learner knows it.
 */
export type ChapterReading = 'unread' | 'part' | 'summary' | 'skipped' | 'core' | 'whole';

/** Whether the learner's plan has a date, and whether that is today or tomorrow. */
export type PlanDeadline = 'none' | 'set' | 'imminent';

/** The newest answer to one quiz question. */
export type Quizzed = { readonly id: string; readonly lesson: string; readonly isRight: boolean };
type QuizScore = { readonly answered: number; readonly right: number };

export const quizScoreOf = (quizzed: readonly Quizzed[]): QuizScore => ({
  answered: quizzed.length,
  right: quizzed.filter(({ isRight }) => isRight).length,
});

/** The learner's progress, by the permanent ids of the course. */
export type WorkDone = {
  readonly cards: ReadonlyMap<string, CardDone>;
  readonly read: ReadonlyMap<string, ChapterReading>;
  readonly answers: readonly Answer[];
  readonly quizzed: readonly Quizzed[];
};

export type ChapterRow = Named & {
  readonly question: ChapterQuestion | null;
  readonly answer: Answer | null;
  readonly reading: ChapterReading;
  readonly quiz: QuizScore;
  readonly cards: number;
  readonly aside: number;
  /** Cards that have a grade, and are not set aside. */
  readonly seen: number;
  /** Cards that were known at their last review, without open mistakes. */
  readonly recalled: number;
  /** The share of its cards that the learner will probably know at the given time, from 0 to 1. */
  readonly expected: number;
};

export type Readiness = Pick<ChapterRow, 'cards' | 'seen' | 'recalled' | 'expected'> & {
  readonly rows: readonly ChapterRow[];
  /** How many of the chapters' questions have a verdict on own words, and how many of those are ready. */
  readonly answered: number;
  readonly ready: number;
};

/**
 * The probability that the learner knows a card at a time. After a miss the schedule says nearly 1, since the learner
 * has just read the answer. Here the card counts 0 until they recall it.
 */
const chance = ({ memory, knew }: CardDone, when: EpochMs): number => (knew ? retrievability(memory, when) : 0);

/** `when` is the time for which recall is predicted. A card that was never seen counts as not known. */
export function readiness(core: readonly CoreChapter[], done: WorkDone, when: EpochMs): Readiness {
  const rows = core.map(({ id, title, cards, question }): ChapterRow => {
    const taken = cards.flatMap((card) => done.cards.get(card) ?? []);
    const seen = taken.filter(({ memory, isAside }) => memory.reps > 0 && !isAside);
    return {
      id,
      title,
      question,
      answer: done.answers.find((answer) => answer.question.id === question?.id) ?? null,
      reading: done.read.get(id) ?? 'unread',
      quiz: quizScoreOf(done.quizzed.filter(({ lesson }) => lesson === id)),
      cards: cards.length,
      aside: taken.filter(({ isAside }) => isAside).length,
      seen: seen.length,
      recalled: seen.filter(({ knew }) => knew).length,
      expected: sum(seen.map((card) => chance(card, when))) / Math.max(1, cards.length),
    };
  });
  const cards = sum(rows.map((row) => row.cards));
  return {
    rows,
    cards,
    seen: sum(rows.map(({ seen }) => seen)),
    recalled: sum(rows.map(({ recalled }) => recalled)),
    expected: sum(rows.map((row) => row.expected * row.cards)) / Math.max(1, cards),
    answered: rows.filter(({ answer }) => answer?.last).length,
    ready: rows.filter(({ answer }) => answer?.state === 'ready').length,
  };
}
