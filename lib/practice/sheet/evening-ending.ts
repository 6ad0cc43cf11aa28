// The end of an evening, as the home page shows it.
import type { SheetAnswer } from './sheet-answer.ts';

export type QuestionResult = {
  readonly question: string;
  /** From the start of the question's chapter, tonight or earlier. */
  readonly firstTries: readonly string[];
  /** Null unless an answer was finished tonight. */
  readonly toSay: SheetAnswer | null;
  /** The chapter's own sentence, in place of a whole answer. Absent if the chapter goes on tomorrow. */
  readonly sayThis: string | undefined;
};

export type EveningEnding = {
  readonly results: readonly QuestionResult[];
  /** `isSame`: tomorrow has the first answer on tonight's chapter. Null if tomorrow has no question to announce. */
  readonly tomorrow: { readonly question: string; readonly isSame: boolean } | null;
};
