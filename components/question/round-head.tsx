// What stands above the questions of a round: what this is, where you are, and a strip with a piece for each question.
// An evening's bar has a strip and a way out already, so those two go there.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';

/** `done` is answered, but not judged. */
export type Piece = 'open' | 'now' | 'done' | 'right' | 'wrong';

/** More would be thinner than their gaps. A longer round shows the stretch around the current question. */
const maxPieces = 60;

export function Strip({ pieces }: { readonly pieces: readonly Piece[] }): ReactNode {
  const from = Math.max(0, Math.min(pieces.indexOf('now') - maxPieces / 2, pieces.length - maxPieces));
  return (
    <span aria-hidden="true" className="strip in-data-tonight:hidden">
      {pieces.slice(from, from + maxPieces).map((piece, at) => (
        <span key={from + at} data-piece={piece} />
      ))}
    </span>
  );
}

type Props = {
  /** “Quiz”. It is the page's heading. */
  readonly name: string;
  /** “The essentials”. */
  readonly about?: string | undefined;
  /** A control that takes the place of `about`. */
  readonly choice?: ReactNode;
  /** A phone has no room for `about` on one line, and leaves it out. */
  readonly isAboutLong?: boolean;
  /** “5 of 10”. */
  readonly place?: ReactNode;
  readonly pieces?: readonly Piece[];
  /** Where “Leave” leads. */
  readonly leave?: string;
  /** An answer was given before the first piece. */
  readonly isUnderWay?: boolean;
  /** The result shows, so a phone has its tabs again. */
  readonly isOver?: boolean;
  /** False if each screen below it has the page's heading. */
  readonly isHeading?: boolean;
};

export function RoundHead({
  name,
  about,
  isAboutLong = false,
  choice,
  place,
  pieces = [],
  leave = '/',
  isUnderWay = false,
  isOver = false,
  isHeading = true,
}: Props): ReactNode {
  const Name = isHeading ? 'h1' : 'p';
  const isRound = pieces.length > 0;
  const isBegun = !isOver && (isUnderWay || pieces.some((piece) => piece !== 'open' && piece !== 'now'));
  const clamp = pieces.length === 1 ? 'line-clamp-1' : 'line-clamp-2';
  return (
    <header
      data-round={isRound ? (isBegun ? 'begun' : '') : undefined}
      className={`font-sans ${pieces.length > 1 ? 'mb-3.5 in-data-tonight:mb-0 sm:mb-6' : ''}`}
    >
      <div className="flex min-h-11 items-center gap-x-3 text-sm/tight text-muted">
        <div className={`mr-auto min-w-0 ${choice ? 'flex items-center gap-x-2.5' : clamp}`}>
          <Name className="inline font-[600] text-ink outline-none">{name}</Name>
          {choice ?? (about && <span className={isAboutLong ? 'max-sm:sr-only' : undefined}>{` · ${about}`}</span>)}
        </div>
        <div data-place="" className="shrink-0 tabular-nums">
          {place}
        </div>
        {isRound && (
          <Anchor
            href={leave}
            data-leads-away=""
            className="inline-flex min-h-11 min-w-11 shrink-0 items-center justify-end no-underline hover:underline"
          >
            Leave
          </Anchor>
        )}
      </div>
      {pieces.length > 1 && <Strip pieces={pieces} />}
    </header>
  );
}
