// The learner picks the wrong statement, or says that there is none. The statements are radio buttons, so a pick shows
// even before the page's scripts have arrived.
import { type FormEvent, type ReactNode, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { Actions, headingId, mainButtonClass } from '#components/ui/screen.tsx';
import { isInSpan, statementsOf } from '#lib/code/statements.ts';
import { Excerpt, listingClass } from '../listing/listing.tsx';
import type { Lines } from '../listing/tokens.ts';

type Props = {
  readonly source: string;
  readonly lines: Lines;
  readonly first: number | null;
  /** Takes a line of the statement, or null for “nothing is wrong”. */
  readonly onPick: (line: number | null) => void;
};

/** A statement looks like the option of any other question, with a ring that fills once it is picked. */
const rowClass =
  'relative my-1 flex min-h-9 cursor-pointer items-center rounded-lg border border-(--shade) bg-sheet py-0.5 outline-accent hover:border-accent pointer-coarse:min-h-11 max-sm:mx-1.5 max-sm:*:last:-ml-1.75 ' +
  'has-checked:border-accent has-checked:bg-accent-soft has-focus-visible:outline-2 forced-colors:has-checked:outline-2';

export function PickScreen({ source, lines, first, onPick }: Props): ReactNode {
  const [line, setLine] = useState(first);
  const statements = statementsOf(source);

  function row(number: number): ReactNode {
    const span = statements.find((one) => isInSpan(one, number));
    if (!span) return <Excerpt key={number} lines={lines} span={[number, number]} />;
    if (number !== span[0]) return null;
    return (
      <label key={number} className={rowClass}>
        <input
          type="radio"
          name="line"
          value={number}
          checked={line !== null && isInSpan(span, line)}
          onChange={() => setLine(number)}
          className="peer absolute inset-0 size-full cursor-pointer opacity-0"
        />
        <span
          aria-hidden="true"
          className="order-last mr-2 ml-1 size-4 shrink-0 rounded-full border border-read peer-checked:border-5 peer-checked:border-accent"
        />
        <span className="min-w-0 grow">
          <Excerpt lines={lines} span={span} />
        </span>
      </label>
    );
  }

  function submit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault();
    if (line === null) event.currentTarget.querySelector('input')?.focus();
    else onPick(line);
  }
  return (
    <form onSubmit={submit} className="mt-2 max-w-[46rem]">
      <fieldset aria-labelledby={headingId} className="min-w-0">
        <div className={listingClass}>{lines.map((_, at) => row(at + 1))}</div>
      </fieldset>
      <div data-early-press="" className="contents" {...pressOnce}>
        <Actions>
          <Button type="submit" variant={line === null ? 'quiet' : 'primary'} className={`${mainButtonClass} min-w-40`}>
            {line === null ? 'Pick a statement' : 'This one is wrong'}
          </Button>
          <Button className="min-h-13" onClick={() => onPick(null)}>
            Nothing is wrong
          </Button>
        </Actions>
      </div>
    </form>
  );
}
