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
