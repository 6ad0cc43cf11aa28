// Names what a plan cuts, and offers the minutes that would save it. It stands in a form, which its button submits.
import type { ReactNode } from 'react';
import { Button } from '#components/ui/button.tsx';
import type { MinutesOffer, OfferedMinutes } from '#lib/plan/planner/cuts.ts';
import { type Names, practiceInWords, titlesInWords } from '#lib/plan/posts.ts';
import { maxMinutes } from '#lib/plan/settings.ts';
import { type Cuts, hasCuts } from '#lib/plan/types.ts';

/** They speak of the evenings to come, since the learner may have begun a chapter, or answered before reading it. */
const kinds: readonly (readonly [keyof Cuts, string])[] = [
  ['lessons', 'No time to teach'],
  ['shortened', 'Shortened to the core'],
  ['questions', 'No answer planned'],
  ['askedOnce', 'No second answer planned'],
];

const promises: Readonly<Record<MinutesOffer['saves'], string>> = {
  cores: 'you read the core of every chapter',
  chapters: 'every chapter is whole and its question is asked',
  returns: 'these questions are asked a second time',
  practice: 'nothing is left out',
};

export type LeftOutProps = {
  readonly leftOut: Cuts;
  readonly offer: OfferedMinutes;
  readonly names: Names;
  /** Whether the plan has only one evening left. */
  readonly isLast: boolean;
  /** The end of a longer list is only counted. */
  readonly maxNamed?: number;
};

/** Follows the sentence about the worst cut, since the list is below a phone's first screen. */
export function LinkToLeftOut({ leftOut }: Pick<LeftOutProps, 'leftOut'>): ReactNode {
  return (
    hasCuts(leftOut) && (
      <a href="#left-out" className="whitespace-nowrap">
        What is cut?
      </a>
    )
  );
}

export function LeftOut({ leftOut, offer, names, isLast, maxNamed = 4 }: LeftOutProps): ReactNode {
  if (!hasCuts(leftOut)) return null;
  const unit = isLast ? 'minutes' : 'minutes an evening';
  return (
    <section aria-labelledby="left-out" className="mt-8 gap-x-8 text-[0.9375rem] sm:flex">
      <h2 id="left-out" className="font-medium whitespace-nowrap">
        Left out
      </h2>
      <div className="space-y-2">
        {kinds
          .filter(([kind]) => leftOut[kind].length > 0)
          .map(([kind, label]) => (
            <p key={kind}>
              {label}: <span className="text-muted">{titlesInWords(leftOut[kind], names, maxNamed)}.</span>
            </p>
          ))}
        {leftOut.practice.length > 0 && (
          <p>
            No time for: <span className="text-muted">{practiceInWords(leftOut)}.</span>
          </p>
        )}
        {offer === null && (
          <p className="text-muted">
            Even {maxMinutes} {unit} would not be enough for all of it.
          </p>
        )}
        {offer && (
          <>
            <p>
              With {offer.minutes} minutes, {promises[offer.saves]}.
            </p>
            <Button type="submit" name="offer" value={offer.minutes}>
              Plan {offer.minutes} {unit}
            </Button>
          </>
        )}
      </div>
    </section>
  );
}
