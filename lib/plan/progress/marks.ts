// A chapter's marks for reading, cards, quiz and answer. The list of chapters and the fence both draw these.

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

export const readInWords = (chapters: readonly MarkedChapter[]): string =>
  `${chapters.filter(({ marks }) => marks[0]?.fill === 1).length} of ${chapters.length} chapters read`;
