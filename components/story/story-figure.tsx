// A story with the sentence that says what happened, and a link to its demo.
import type { ReactNode } from 'react';
import { withUnits } from '#lib/units.ts';
import { RunSentence } from './run-sentence.tsx';

type Props = {
  /** The picture. */
  readonly children: ReactNode;
  readonly happened: string;
  readonly isBroken: boolean;
  /** A title above has the verdict with its limits, so a screen reader gets no broader one here. */
  readonly isVerdictSaid?: boolean;
  readonly more?: ReactNode;
};

export const moreClass =
  'inline-flex min-h-11 items-center text-sm text-accent underline underline-offset-4 print:hidden';

export function StoryFigure({ children, more, happened, isBroken, isVerdictSaid }: Props): ReactNode {
  return (
    <figure className="@container max-w-[44rem] break-inside-avoid font-sans text-base leading-normal">
      {children}
      <figcaption className="mt-2">
        <RunSentence tone={isBroken ? 'broken' : 'held'}>
          {!isVerdictSaid && <span className="sr-only">{isBroken ? 'It breaks. ' : 'It works. '}</span>}
          {withUnits(happened)}
        </RunSentence>
        {more}
      </figcaption>
    </figure>
  );
}
