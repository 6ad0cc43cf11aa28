// The run of a flaw, or the same case with its fix, for a card with the sheet's background.
import type { ReactNode } from 'react';
import { useAttack } from '#components/design/use-attack.ts';
import { StoryPicture } from '#components/story/story-picture.tsx';
import type { FlawRun } from '#lib/practice/attack/flaw-run.ts';
import { briefHeight } from '#lib/story/story.ts';
import { withUnits } from '#lib/units.ts';

type Props = {
  readonly questionId: string;
  readonly run: FlawRun;
  /** Only for a run that has a `fix`. */
  readonly isFixed?: boolean;
  /** By default, what happened in the run. */
  readonly caption?: ReactNode;
};

export function FlawPicture({ questionId, run, isFixed = false, caption }: Props): ReactNode {
  const { status, result } = useAttack(
    JSON.stringify([questionId, run, isFixed]),
    async (signal) => (await import('./run-flaw.ts')).runFlaw(questionId, run, isFixed, signal),
    true,
  );
  const hasFailed = status === 'failed';
  return (
    <figure aria-busy={status === 'searching'} className="font-sans [--paper:var(--sheet)]">
      {!hasFailed && (
        <div className="my-0.5 sm:mt-3.5 sm:mb-1" style={{ minHeight: briefHeight }}>
          {result && (
            <div style={{ zoom: briefHeight / result.story.height }}>
              <StoryPicture story={result.story} />
            </div>
          )}
        </div>
      )}
      <figcaption
        className={`text-sm ${hasFailed ? 'mt-3 border-l-[3px] border-broken pl-3' : caption ? '' : 'min-h-[2lh]'}`}
      >
        {caption ?? (result && withUnits(result.happened))}{' '}
        {!hasFailed && (
          // It takes its room from the start, so that no line is added when the run arrives.
          <a
            href={result?.href ?? undefined}
            target="_blank"
            rel="noreferrer"
            aria-label="Open this demo in a new tab"
            className={`whitespace-nowrap text-accent underline underline-offset-4 ${result?.href ? '' : 'invisible'}`}
          >
            Open this demo
          </a>
        )}
      </figcaption>
    </figure>
  );
}
