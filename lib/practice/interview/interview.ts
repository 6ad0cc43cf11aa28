// One attempt at a question, from the first answer to the one that is kept. Attempts store it as JSON, so these names
// are permanent.
import type { Target } from '../attack/target.ts';
import type { Heard, Hearing, Level, Point, Rubric } from '../rubric.ts';
import { type FormerInterviewParts, type FormerTurnParts, formerStages } from './former-format.ts';
import type { Mock } from './mock.ts';

/** `missing`: the learner did not say the point. `no-lock`: it is about a lock, and their design has none. */
export const checkResults = ['yes', 'no', 'unsure', 'missing', 'no-lock'] as const;
export type CheckResult = (typeof checkResults)[number];

/** The learner's result for one point's test, and the sentences that it rests on. */
export type SelfCheck = {
  readonly result: CheckResult;
  readonly words: readonly string[];
  /** The quotation of the flaw that the learner had in view, and so can overrule. Empty for a doubt without one. */
  readonly seenFlaw?: string | undefined;
};

export const readResults = ['right', 'flawed', 'missing', 'unsure'] as const;

/** `quote` is in the learner's words, or empty. */
export type ReadPoint = {
  readonly result: (typeof readResults)[number];
  readonly quote: string;
  /** Of a flaw. An unsure point has one if the flaw is suspected or misquoted, or a second reader did not find it. */
  readonly breakingCase?: string | undefined;
  /** The run that has made a “right” unsure. */
  readonly engineCase?: string | undefined;
};

/** What a language model said about some words, after validation. */
export type ModelReading = {
  /** See `answerIdOf`. */
  readonly answerId: string;
  /** Null for the learner's own chat. */
  readonly model: string | null;
  readonly points: Readonly<Record<string, ReadPoint>>;
  readonly usesLock?: boolean | undefined;
  readonly whatIf?: string | undefined;
  /** Why there are no points. It is stored so that a reload does not ask again. */
  readonly failure?: string | undefined;
};

/** An answer, a reply or a repair. Its hearing is stored, so it reads the same after the grader changes. */
export type Turn = FormerTurnParts & {
  readonly text: string;
  readonly hearing: Hearing;
  /** By point. Those of the first answer also cover its replies. */
  readonly checks?: Readonly<Record<string, SelfCheck>>;
  /** Only in a repair, by a fault's gap: why the learner thinks that it was misread. */
  readonly objections?: Readonly<Record<string, string>> | undefined;
};

/** The gap of a question that a language model proposed. */
export const ownDesignGap = 'own-design';

/** `gap` is the id of a point or a mistake, or `ownDesignGap`. `reply` is null until there is one, and after a skip. */
export type FollowUp = { readonly gap: string; readonly question?: string; readonly reply: Turn | null };

export const stages = ['follow-up', 'findings', 'repair', 'end', ...formerStages] as const;
export type InterviewStage = (typeof stages)[number];

export type Interview = FormerInterviewParts & {
  /** Without it, the site judged this attempt alone: see former-format.ts. */
  readonly format?: 2;
  /** The number of moves so far. */
  readonly version: number;
  /** The ids of the latest moves, so that a repeated one is known. Older attempts have none. */
  readonly moveIds?: readonly string[];
  readonly stage: InterviewStage;
  /** The learner's level when they answered. */
  readonly level: Level;
  /** The ids of the points that the learner had not been taught then. They do not count. */
  readonly untaught?: readonly string[];
  readonly answer: Turn;
  readonly followUps: readonly FollowUp[];
  /** The whole answer that the learner keeps. */
  readonly repair?: Turn | undefined;
  /** Oldest first. The site's model adds them without a move. */
  readonly readings?: readonly ModelReading[] | undefined;
  /** The ids of the points that became cards; null until the cards are made. */
  readonly cards: readonly string[] | null;
  readonly mock?: Mock;
};

export type InterviewVerdict = {
  readonly level: Level;
  readonly isMet: boolean;
  readonly isUnchecked: boolean;
  /** It is met only thanks to the repair. */
  readonly isRepaired: boolean;
  readonly expected: readonly Point[];
  readonly earned: readonly Point[];
  /** The points of the level that the learner had not been taught, and did not make. */
  readonly unlearnt: readonly Point[];
  /** The faults that rules have read, and the flaws that a language model has found. */
  readonly mistakes: number;
  readonly heading: string;
  /** Who checked. */
  readonly basis: string;
};

/** What the attack needs to know about a question. */
export type Subject = { readonly rubric: Rubric; readonly target: Target };
export const subjectOf = (rubric: Rubric, target: Target): Subject => ({ rubric, target });

export const isFormer = ({ format }: Pick<Interview, 'format'>): boolean => format === undefined;

export const turnOf = (text: string, hearing: Hearing): Turn => ({ text, hearing, corrections: {} });

export type HeardIds = { readonly points: readonly string[]; readonly mistakes: readonly string[] };

/** What the grader is sure that a turn addresses. That does not make it right. */
export function saidIn(rubric: Rubric, { hearing, corrections }: Turn): HeardIds {
  const among = (entries: readonly { id: string }[], heard: readonly Heard[]): string[] =>
    entries.map(({ id }) => id).filter((id) => corrections[id] ?? heard.some((one) => one.id === id && one.sure));
  return { points: among(rubric.points, hearing.points), mistakes: among(rubric.mistakes, hearing.mistakes) };
}

export function repliesOf({ followUps }: Pick<Interview, 'followUps'>): readonly Turn[] {
  return followUps.flatMap(({ reply }) => reply ?? []);
}

/** The words that count now: the repaired answer, or before it the first one with its replies. */
export function turnsOf(interview: Pick<Interview, 'answer' | 'followUps' | 'repair'>): readonly Turn[] {
  return interview.repair ? [interview.repair] : [interview.answer, ...repliesOf(interview)];
}

export const latestAnswerOf = ({ repair, answer }: Interview): Turn => repair ?? answer;

export const beforeRepair = (interview: Interview): Interview => ({ ...interview, repair: undefined });

/** The finished part, from 0 to 1. */
export function progressOf({ stage, followUps, repair }: Interview): number {
  if (stage === 'follow-up') return 0.15 + 0.15 * followUps.length;
  if (stage === 'findings' && !repair) return 0.6;
  return stage === 'end' ? 0.95 : 0.8;
}
