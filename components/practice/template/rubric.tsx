'use client';
// The points of a strong answer, ticked where they were heard; the learner can correct them.
// A missing point links to its lesson. Each tick is saved at once.
import Link from 'next/link';
import { useState } from 'react';
import { MissButton } from '#components/sync/miss-button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { save } from '#lib/browser/save.ts';
import type { LessonTitles } from './findings.tsx';

export function Rubric({
  attempt,
  questionId,
  points,
  ticked: kept,
  titles,
  post,
}: {
  attempt: string;
  questionId: string;
  points: readonly { readonly id: string; readonly label: string; readonly text: string; readonly lesson: string }[];
  ticked: readonly number[];
  titles: LessonTitles;
  post: (form: FormData) => Promise<void>;
}) {
  const [ticked, setTicked] = useState<ReadonlySet<number>>(new Set(kept));

  function press(at: number) {
    const next = new Set(ticked);
    if (!next.delete(at)) next.add(at);
    setTicked(next);
    void save({ kind: 'ticks', input: { id: attempt, questionId, ticked: [...next] } });
  }

  return (
    <form action={post} aria-labelledby="rubric">
      <input type="hidden" name="id" value={attempt} />
      <input type="hidden" name="questionId" value={questionId} />
      <h2 id="rubric" className="mb-1 text-lg font-[600]">
        Check yourself
      </h2>
      <p className="mb-3 text-sm text-muted">
        Correct the ticks to match what you said. The main points that you miss become review cards.
      </p>
      <ul>
        {points.map((point, at) => {
          const has = ticked.has(at);
          const title = titles[point.lesson];
          return (
            <li key={at} className="border-t border-line py-2.5">
              <label className="grid cursor-pointer grid-cols-[1.75rem_1fr] pointer-coarse:py-1.5">
                <input
                  type="checkbox"
                  name="ticked"
                  value={at}
                  checked={has}
                  onChange={() => press(at)}
                  className="mt-1 size-4 accent-(--accent)"
                />
                <span>
                  <InlineCode text={point.text} />
                </span>
              </label>
              {title && (
                <p className="ml-7 text-sm text-muted">
                  {has ? 'More in' : 'Missed it?'}{' '}
                  <Link
                    href={`/lessons/${point.lesson}`}
                    prefetch={false}
                    className="text-muted underline hover:text-ink"
                  >
                    {title}
                  </Link>
                </p>
              )}
              <p className={has ? 'invisible' : 'ml-7'}>
                <MissButton miss={{ kind: 'point', id: point.id, of: questionId }} label={point.label} />
              </p>
            </li>
          );
        })}
      </ul>
      <p role="status" className="mt-2 border-t border-line pt-3">
        {ticked.size} of {points.length} points
      </p>
      <noscript>
        <button type="submit" className="field mt-3">
          Save my ticks
        </button>
      </noscript>
    </form>
  );
}
