// A sentence that the tests have checked by searching all schedules of a scenario. Its mark shows one of them.
import type { ReactNode } from 'react';
import { ReplayButton } from '#components/demo/replay/replay-below.tsx';
import { replayIn } from '#lib/node/course/lesson-replay.ts';
import type { LessonClaim } from '#lib/node/course/schema.ts';
import type { TitledReplay } from '#lib/story/replay.ts';

export type ClaimProps = Readonly<LessonClaim> & { readonly children?: ReactNode };

export function Claim({ lesson, scenario, shown, children }: ClaimProps & { readonly lesson: string }): ReactNode {
  return (
    <span className="claim">
      {children}
      {!shown && <Mark replay={replayIn(lesson, scenario)} />}
    </span>
  );
}

/** Its target reaches back over the last word, clear of a cite that may follow. U+2060 keeps it on that word's line. */
function Mark({ replay }: { readonly replay: TitledReplay }): ReactNode {
  return (
    <span className="whitespace-nowrap select-none noscript:hidden print:hidden">
      {'\u2060'}
      <ReplayButton
        replay={replay}
        aria-label={`Show the demo: ${replay.title}`}
        title="Show the demo"
        className="group/mark relative -my-3.5 mr-0.5 -ml-5.5 inline-flex size-11 items-center justify-end align-middle text-accent outline-none!"
      >
        <svg
          viewBox="0 0 16 16"
          aria-hidden="true"
          className="mb-0.5 size-[1.0625rem] rounded-full border border-accent/60 outline-offset-2 outline-accent group-hover/mark:border-accent group-focus-visible/mark:outline-2 group-aria-expanded/mark:bg-accent group-aria-expanded/mark:text-paper"
        >
          <path d="M5.8 4.2v7.6L12 8z" fill="currentColor" />
        </svg>
      </ReplayButton>
    </span>
  );
}
