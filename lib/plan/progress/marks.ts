// A chapter's marks for reading, cards, quiz and answer. The list of chapters and the fence both draw these.
import { counted, listInWords } from '#lib/in-words.ts';
import type { ChapterReading } from './readiness.ts';

export type Mark = {
  readonly kind: 'read' | 'cards' | 'quiz' | 'answer';
  /** From 0 to 1. Only 1 is drawn as done. */
  readonly fill: number;
  readonly words: string;
  /** Where the learner can fill it. */
  readonly href: string;
};

export type MarkedChapter = {
  readonly id: string;
  readonly marks: readonly Mark[];
  /** What the chapter needs next, in a few words. Null if it only waits to be read. */
  readonly status: string | null;
};

/** What the page of lessons fetches. `next` is the target of its main button. */
export type CourseMarks = {
  readonly chapters: readonly MarkedChapter[];
  readonly next: { readonly action: string; readonly href: string };
  readonly mistakes: number;
};

export const hasMarks = (chapters: readonly MarkedChapter[]): boolean =>
  chapters.some(({ marks }) => marks.some(({ fill }) => fill > 0));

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
