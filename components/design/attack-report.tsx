// What an attack found: its run as a story, and what the search assumed.
import type { ReactNode } from 'react';
import { moreClass, StoryFigure } from '#components/story/story-figure.tsx';
import { StoryPicture } from '#components/story/story-picture.tsx';
import type { AttackResult } from '#lib/practice/attack/result.ts';
import type { Story } from '#lib/story/story.ts';
import { withUnits } from '#lib/units.ts';

/** `href` is the address of the full run, if it has one. */
type ReportedRun = { readonly story: Story; readonly happened: string; readonly href: string | null };

export type AttackReport = {
  readonly verdict: AttackResult['kind'];
  readonly title: string;
  /** The design that the verdict is about. */
  readonly ran: string;
  readonly run: ReportedRun | null;
  readonly conclusion: string;
  /** What the lock is worth in a design that holds. */
  readonly withoutLock?: string | null;
  readonly notes: readonly string[];
};

export function RunFigure({ run: { story, happened, href } }: { run: ReportedRun }): ReactNode {
  const more = href && (
    <a href={href} target="_blank" rel="noreferrer" className={moreClass}>
      Open it in the playground<span className="sr-only"> (opens in a new tab)</span>
    </a>
  );
  return (
    <StoryFigure happened={happened} isBroken={story.ending.isBroken} isVerdictSaid more={more}>
      <StoryPicture story={story} />
    </StoryFigure>
  );
}

/** Everything below the title, which each screen shows as a heading of its own rank. */
export function ReportBody({
  report: { ran, run, conclusion, withoutLock, notes },
}: {
  report: AttackReport;
}): ReactNode {
  return (
    <div className="mt-1">
      <p className="mb-3 max-w-[46rem]">Design: {withUnits(ran)}</p>
      {run && <RunFigure run={run} />}
      {conclusion && <p className="font-medium">{conclusion}</p>}
      {withoutLock && <p className="mt-2 max-w-[46rem]">{withoutLock}</p>}
      {notes.length > 0 && <p className="mt-2 max-w-[46rem] text-sm text-muted">{notes.join(' ')}</p>}
    </div>
  );
}
