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

// What the editor and the server agree on for a picture that a learner adds to a card.
import { maxMegabytes, megabyte } from './import.ts';

export const maxPictureBytes = maxMegabytes.mediaFile * megabyte;

export const pictureRefusals = {
  'too-large': `This picture is larger than ${maxMegabytes.mediaFile} MB. Save a smaller copy.`,
  'no-picture': 'Choose a PNG, JPEG, GIF, WebP or AVIF picture.',
  full: `Your pictures and sounds would pass ${maxMegabytes.allMedia} MB. Delete some cards that have them.`,
  'wrong-user': 'Not added: a different account is now signed in. Reload the page.',
  'bad-input': 'Not added: the request could not be read. Reload the page.',
} as const;

export type PictureResult =
  { readonly kind: 'saved'; readonly address: string } | { readonly kind: keyof typeof pictureRefusals };
