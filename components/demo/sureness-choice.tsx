'use client';
// Asks how sure the reader is before showing the verdict, because afterwards people remember having known.
import type { ReactNode } from 'react';
import { notStated, type Sureness, statedSurenesses, surenessWords } from '#lib/quiz/sureness.ts';

/** What a form with a `SurenessChoice` says. */
export const surenessIn = (entries: FormData): Sureness =>
  statedSurenesses.find((one) => `${one}` === entries.get('sureness')) ?? notStated;

export function SurenessChoice(): ReactNode {
  return (
    <fieldset className="mt-2 flex flex-wrap items-center gap-x-5 text-[0.9375rem] text-muted">
      <legend className="mr-5 flex min-h-8 items-center max-sm:items-end sm:float-left sm:min-h-11">
        How sure are you? (optional)
      </legend>
      {statedSurenesses.map((sureness) => (
        <label key={sureness} className="flex min-h-11 items-center gap-2.5">
          <input type="radio" name="sureness" value={sureness} className="size-4 shrink-0 accent-accent" />
          {surenessWords[sureness]}
        </label>
      ))}
    </fieldset>
  );
}
