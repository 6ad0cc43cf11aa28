// The links that support a card.
import type { PictureRef } from './answer-picture.ts';

export type BackingLink = { readonly words: string; readonly href: string };

export type Backing = {
  readonly sources: readonly BackingLink[];
  readonly confused: readonly BackingLink[];
  /** For a card without a run of its own: one from its section, or else from its lesson. */
  readonly run?: BackingLink;
  readonly picture?: PictureRef;
};
