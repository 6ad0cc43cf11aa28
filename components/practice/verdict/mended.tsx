// What a later try has changed. It shows only points that the learner has confirmed, and says “cover”, never “right”.
import type { ReactNode } from 'react';
import { flawRunOf } from '#content/flaws/flaw-runs.ts';
import type { FlawRun } from '#lib/practice/attack/flaw-run.ts';
import type { Evidence } from '#lib/practice/claim.ts';
import { findQuote } from '#lib/practice/interview/sentences.ts';
import type { JudgedAnswer, JudgedPoint } from '#lib/practice/verdict/needs.ts';
import { FlawPicture } from './flaw-picture.tsx';
import { Press, type VerdictActions } from './parts.tsx';

/** The lower half of the banner. */
export function Pieces({ points }: { points: readonly JudgedPoint[] }): ReactNode {
  return (
    <div aria-hidden="true" className="verdict-won flex! gap-1 rounded-b-[10px] pt-3 pb-4 sm:gap-1.5 sm:pt-5.5 sm:pb-6">
      {points.map(({ id, label }) => (
        <span key={id} className="flex-1 text-sm">
          <span className="block h-2.5 rounded-full bg-white sm:mb-2" />
          <span className="block pr-3 max-sm:hidden">{label.replaceAll('`', '')}</span>
        </span>
      ))}
    </div>
  );
}

type Props = { questionId: string; answer: JudgedAnswer; mended: readonly JudgedPoint[]; actions: VerdictActions };

/** A phone shows only the most important new sentence. A laptop has room for the whole try around them. */
export function MendedCard({ questionId, answer, mended, actions }: Props): ReactNode {
  const { text } = answer;
  const runOf = ({ id, way }: JudgedPoint): FlawRun | undefined => way && flawRunOf(questionId, id, way.id);
  const main = mended.find((point) => runOf(point)?.fix) ?? mended[0]!;
  const run = runOf(main)?.fix && runOf(main);
  const places = [main, ...mended].flatMap(({ said }) => findQuote(text, said || '') ?? []);
  const cuts = [...new Set([0, text.length, ...places.flatMap(({ start, end }) => [start, end])])].sort(
    (one, two) => one - two,
  );
  const isIn = (end: number, place: Evidence): boolean => place.start < end && end <= place.end;
  return (
    <div
      className={`verdict-card mt-2.5 sm:mt-4 ${run ? 'lg:grid lg:grid-cols-2 lg:*:last:border-t-0 lg:*:last:border-l' : ''}`}
    >
      <div>
        <p className="verdict-label">
          Your words, which we did not judge
          <Press on={() => actions.reply(main, '')}>Check again</Press>
        </p>
        <p data-own-words="" className="verdict-quote leading-normal! text-muted">
          {cuts.slice(1).map((end, at) =>
            places.some((place) => isIn(end, place)) ? (
              <mark
                key={end}
                className={`rounded-[3px] bg-accent-soft px-0.5 font-[600] text-ink ${isIn(end, places[0]!) ? '' : 'max-sm:hidden'}`}
              >
                {text.slice(cuts[at], end)}
              </mark>
            ) : (
              <span key={end} className="max-sm:hidden">
                {text.slice(cuts[at], end)}
              </span>
            ),
          )}
        </p>
      </div>
      {run && (
        <div className="not-has-[[data-story],[aria-busy=true]]:hidden">
          <p className="verdict-label">With our fix</p>
          <FlawPicture questionId={questionId} run={run} isFixed />
        </div>
      )}
    </div>
  );
}
