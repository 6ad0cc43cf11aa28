// How far a learner is with a chapter. Its post shows the reading, and the other marks decide its next task.
import { counted, listInWords } from '#lib/in-words.ts';
import type { ChapterReading } from './readiness.ts';

export type Mark = {
  readonly kind: 'read' | 'cards' | 'quiz' | 'answer';
  /** From 0 to 1. Only 1 is done. */
  readonly fill: number;
  /** No page shows them. They stay in /api/chapters for the programs that read it. */
  readonly words: string;
  /** Where the learner can fill it. */
  readonly href: string;
};

export type MarkedChapter = {
  readonly id: string;
  readonly marks: readonly Mark[];
  /** What the chapter needs next, in a few words. Null if it only waits to be read. */
  readonly status: string | null;
  /** Where that is done. Null if there is nothing to do today. */
  readonly href: string | null;
};

export const doneStatus = 'Done';

/** A mark that is not done must not look full, and one that is begun must not look empty. */
export const partly = (share: number): number => 0.2 + 0.55 * share;

export const shareReadOf = ({ marks }: MarkedChapter): number => marks.find(({ kind }) => kind === 'read')!.fill;

/** What the page of lessons fetches. `next` is the target of its main button. */
export type CourseMarks = {
  readonly chapters: readonly MarkedChapter[];
  readonly next: { readonly action: string; readonly href: string };
  /** Only for the programs that read /api/chapters. */
  readonly mistakes: number;
  /** Such as `3 of 12 chapters read`. */
  readonly readWords: string;
};

export const isAnyBegun = (chapters: readonly MarkedChapter[]): boolean => chapters.some((one) => shareReadOf(one) > 0);

/** `9 chapters and 3 cores read`. The total is named only if the learner's plan `readsAll`, and never beside a zero. */
export function readInWords(readings: readonly ChapterReading[], readsAll: boolean): string {
  const countOf = (kind: ChapterReading): number => readings.filter((reading) => reading === kind).length;
  const whole = countOf('whole');
  const cores = countOf('core');
  const summaries = countOf('summary');
  const parts = [
    whole > 0 && (readsAll ? `${whole} of ${readings.length} chapters` : counted(whole, 'chapter')),
    cores > 0 && counted(cores, whole > 0 ? 'core' : 'chapter core'),
    summaries > 0 && counted(summaries, 'summary', 'summaries'),
  ].filter((part) => part !== false);
  return parts.length > 0 ? `${listInWords(parts)} read` : '';
}
