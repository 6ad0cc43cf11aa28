// Filters the list of a deck. It is a plain form: the filters are in the address, and it needs no script.
import type { ReactNode } from 'react';
import { Button } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import type { Filter } from '#lib/cards/deck/options.ts';

type Props = {
  readonly words: string;
  readonly maxLetters: number;
  readonly filters: readonly Filter[];
  /** A quick filter already shows what is chosen. */
  readonly isQuick: boolean;
};

export function DeckFilter({ words, maxLetters, filters, isQuick }: Props): ReactNode {
  const inUse = isQuick ? 0 : filters.filter(({ now }) => now !== '').length;
  return (
    // Opens the page at the results.
    <form action="/review/deck#found" aria-label="Find cards" className="mt-2.5 sm:mt-4">
      <p className="flex gap-2">
        <input
          type="search"
          name="q"
          aria-label="Words"
          placeholder="Search your cards"
          defaultValue={words}
          maxLength={maxLetters}
          className="field min-w-0 placeholder:text-muted"
        />
        <Button type="submit">Search</Button>
      </p>
      <Fold
        heading="More filters"
        note={inUse > 0 && `${inUse} in use`}
        open={inUse > 0}
        className="fold mt-0! border-0!"
      >
        <div className="grid grid-cols-2 gap-x-4 gap-y-3 pb-4 md:grid-cols-3">
          {filters.map(({ name, title, any, now, options }) => (
            <div key={name} className="min-w-0">
              <label htmlFor={`deck-${name}`} className="mb-1 block text-sm text-muted">
                {title}
              </label>
              <select id={`deck-${name}`} name={name} defaultValue={now} className="field min-w-0 px-2">
                <option value="">{any}</option>
                {options.map(({ value, text }) => (
                  <option key={value} value={value}>
                    {text}
                  </option>
                ))}
              </select>
            </div>
          ))}
          <Button type="submit">Apply filters</Button>
        </div>
      </Fold>
    </form>
  );
}
