// The learner picks the wrong line, or says that there is none. The lines are radio buttons, so a pick shows even
// before the page's scripts have arrived.
import { type FormEvent, type ReactNode, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { Actions, mainButtonClass } from '#components/ui/screen.tsx';
import { Line, listingClass } from '../listing/listing.tsx';
import { type Lines, textOf } from '../listing/tokens.ts';

type Props = {
  readonly lines: Lines;
  readonly first: number | null;
  /** Null for “nothing is wrong”. */
  readonly onPick: (line: number | null) => void;
};

const rowClass =
  'relative flex min-h-7 cursor-pointer items-center -outline-offset-2 outline-accent hover:bg-raised pointer-coarse:min-h-11 ' +
  'has-checked:bg-accent-soft has-checked:shadow-[inset_4px_0_var(--accent)] has-focus-visible:outline-2 forced-colors:has-checked:outline-2';

export function PickScreen({ lines, first, onPick }: Props): ReactNode {
  const [line, setLine] = useState(first);
  function submit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault();
    if (line === null) event.currentTarget.querySelector('input')?.focus();
    else onPick(line);
  }
  return (
    <form onSubmit={submit} className="mt-4 max-w-[46rem] lg:mt-2">
      <fieldset className="min-w-0">
        <legend className="mb-2 font-semibold">Which line is wrong, if any?</legend>
        <div className={`${listingClass} border-t border-line pt-1`}>
          {lines.map((tokens, at) =>
            /\w/.test(textOf(tokens)) ? (
              <label key={at} className={rowClass}>
                <input
                  type="radio"
                  name="line"
                  value={at + 1}
                  checked={line === at + 1}
                  onChange={() => setLine(at + 1)}
                  className="absolute inset-0 size-full cursor-pointer opacity-0"
                />
                <Line number={at + 1} tokens={tokens} />
              </label>
            ) : (
              <div key={at} className="flex">
                <Line number={at + 1} tokens={tokens} />
              </div>
            ),
          )}
        </div>
      </fieldset>
      <div data-early-press="" className="contents">
        <Actions>
          <Button type="submit" variant={line === null ? 'quiet' : 'primary'} className={`${mainButtonClass} min-w-40`}>
            {line === null ? 'Pick a line' : `Line ${line} is wrong`}
          </Button>
          <Button className="min-h-13" onClick={() => onPick(null)}>
            Nothing is wrong
          </Button>
        </Actions>
      </div>
    </form>
  );
}
