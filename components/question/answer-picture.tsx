'use client';
// The picture that explains an answer. Mount it with the question, so that it can load ahead.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { diagramWidth, type PictureRef } from '#lib/cards/answer-picture.ts';
import { useDrawing } from './use-drawing.ts';

type Props = {
  readonly picture: PictureRef | undefined;
  readonly isShown: boolean;
  /** Loads nothing until it is shown: for a page with many questions. */
  readonly isLazy?: boolean;
};

export function AnswerPicture({ picture, isShown, isLazy = false }: Props): ReactNode {
  const drawing = useDrawing(isShown || !isLazy ? picture?.id : undefined);
  if (!picture || !isShown || drawing === null) return null;
  const { id, says, height, href } = picture;
  // Lanes stretch and keep their height. A diagram keeps its shape.
  const room = href ? { height } : { maxWidth: diagramWidth, aspectRatio: `${diagramWidth} / ${height}` };
  return (
    // Labels cover the lines behind them with the colour of the paper.
    <figure data-picture={id} className="mt-4 max-w-[32rem] font-sans in-[.raised-sheet]:[--paper:var(--sheet)]">
      <div style={room} className="rounded-md empty:bg-line/30">
        {drawing}
      </div>
      <figcaption className="mt-2 text-sm font-normal text-muted">
        {says}{' '}
        {href && (
          <Anchor href={href} className="py-3.5 whitespace-nowrap text-accent underline underline-offset-4">
            Open this demo
          </Anchor>
        )}
      </figcaption>
    </figure>
  );
}
