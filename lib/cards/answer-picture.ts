// The picture that explains the answer of a card or question.
import type { Drawing } from '../diagram/diagram.ts';
import type { Story } from '../story/story.ts';

/** All that an answer needs before the drawing has loaded. */
export type PictureRef = {
  readonly id: string;
  /** What happened, in a sentence. */
  readonly says: string;
  /** In pixels. A diagram has this height at `diagramWidth`. */
  readonly height: number;
  /** Opens the run. A diagram has none. */
  readonly href?: string;
};

export const diagramWidth = 352;

export type DrawnPicture = Drawing | { readonly story: Story; readonly text: string };

/** One file has all drawings, by id. */
export const drawnPicturesPath = '/answer-pictures.json';
