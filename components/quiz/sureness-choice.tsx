'use client';
// Asks how sure the reader is before showing the verdict, because afterwards people remember having known.
import type { ReactNode } from 'react';
import { type Sureness, statedSurenesses, surenessWords } from '#lib/quiz/sureness.ts';

type Props = { readonly note: string; readonly sureness: Sureness; readonly choose: (sureness: Sureness) => void };

const segment =
  'relative flex min-h-11 items-center justify-center rounded-full border border-read outline-offset-2 ' +
  'outline-accent has-checked:border-accent has-checked:bg-accent-soft has-checked:font-[600] has-focus-visible:outline-2';

export function SurenessChoice({ note, sureness, choose }: Props): ReactNode {
  return (
    <fieldset className="mt-3 grid max-w-sm grid-cols-3 gap-1.5 text-sm sm:mt-5">
      <legend className="mb-1.5 text-muted">{`How sure are you? ${note}`}</legend>
      {statedSurenesses.map((one) => (
        <label key={one} className={segment}>
          <input
            type="radio"
            name="sureness"
            data-shortcuts=""
            checked={one === sureness}
            onChange={() => choose(one)}
            className="absolute inset-0 size-full cursor-pointer opacity-0"
          />
          {surenessWords[one]}
        </label>
      ))}
    </fieldset>
  );
}
