// All that keeps the learner's code from running, and the wrapper that would help.
import type { ReactNode } from 'react';
import { Heading } from '#components/ui/screen.tsx';
import type { Rejected } from '#lib/code/question.ts';
import { asSentence, obstaclesOf, rejectedHeadline, verdictTitles, withLocation } from '#lib/code/verdict/verdict.ts';
import { type OnEntry, Part, Reading, SentenceList } from './parts.tsx';

/** One obstacle alone is shown in the editor, at its line. */
export const needsScreen = (rejected: Rejected): boolean =>
  Boolean(rejected.wrapper || rejected.reading?.otherEntries.length) || obstaclesOf(rejected).length > 1;

export function ObstaclesScreen({ rejected, onEntry }: { rejected: Rejected; onEntry: OnEntry }): ReactNode {
  const { wrapper, reading } = rejected;
  return (
    <>
      <Heading isLong>{rejectedHeadline}</Heading>
      <div className="mt-3">
        <SentenceList lines={obstaclesOf(rejected).map((obstacle) => asSentence(withLocation(obstacle, reading)))} />
      </div>
      {reading && <Reading reading={reading} onEntry={onEntry} />}
      {wrapper && (
        <Part title={verdictTitles.wrapper}>
          <pre
            translate="no"
            className="py-2 font-mono text-sm whitespace-pre-wrap wrap-anywhere [font-variant-ligatures:none]"
          >
            {wrapper.trim()}
          </pre>
        </Part>
      )}
    </>
  );
}
