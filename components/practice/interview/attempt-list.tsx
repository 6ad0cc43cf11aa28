// Attempts at one question, newest first. Each point has a box in the same place, so a column shows that point over
// time.
import { Anchor } from '#components/ui/anchor.tsx';
import { clock } from '#lib/practice/clock.ts';
import { describeScore, type Score } from '#lib/practice/verdict/score.ts';

export type ListedAttempt = Score & {
  /** The positions of the points that counted. */
  readonly expected: readonly number[];
  readonly heading?: string | undefined;
  readonly href: string;
  readonly when: string;
  readonly seconds: number;
  readonly isSpoken: boolean;
};

export function AttemptList({ attempts, points }: { attempts: readonly ListedAttempt[]; points: number }) {
  return (
    <ol>
      {attempts.map((attempt) => (
        <li key={attempt.href} className="border-t border-line">
          <Anchor
            href={attempt.href}
            className="group flex flex-wrap items-center gap-x-4 py-3 text-sm text-ink no-underline"
          >
            {/* A way that was not judged has a tick too, which must not look like praise. */}
            {!attempt.heading && (
              <span aria-hidden="true" className="flex gap-1">
                {Array.from({ length: points }, (_, at) => (
                  <span
                    key={at}
                    className={`size-2.5 ${attempt.ticked.includes(at) ? 'bg-held' : attempt.expected.includes(at) ? 'border border-muted' : 'border border-line'}`}
                  />
                ))}
              </span>
            )}
            <span className="grow group-hover:underline">
              {attempt.heading ?? describeScore(attempt, attempt.expected)}
            </span>{' '}
            <span className="text-muted">
              {attempt.when}
              {attempt.seconds > 0 && ` · took ${clock(attempt.seconds)}`}
              {!attempt.isSpoken && ' · template'}
            </span>
          </Anchor>
        </li>
      ))}
    </ol>
  );
}
