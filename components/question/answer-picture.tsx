'use client';
// The picture that explains an answer. Mount it with the question, so that it can load ahead.
import type { ReactNode } from 'react';
import type { PictureRef } from '#lib/cards/picture.ts';

type Props = {
  readonly picture: PictureRef | undefined;
  readonly isShown: boolean;
  /** Loads nothing until it is shown: for a page with many questions. */
  readonly isLazy?: boolean;
};

export function AnswerPicture({ picture, isShown }: Props): ReactNode {
  return picture && isShown && <figure className="mt-4">{picture.says}</figure>;
}
