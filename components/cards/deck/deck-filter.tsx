// Filters the list of a deck. It is a plain form: the filters are in the address, and it needs no script.
import { buttonClass } from '#components/ui/button.tsx';
import type { Filter } from '#lib/cards/deck/options.ts';

const field =
  'mt-1 min-h-11 w-full min-w-0 rounded-[3px] border border-muted bg-paper px-2 text-[0.9375rem] text-ink hover:border-ink';

export function DeckFilter({
  words,
  maxLetters,
  filters,
  whole,
}: {
  words: string;
  maxLetters: number;
  filters: readonly Filter[];
  /** The address of the list without a filter; null if there is no filter. */
  whole: string | null;
}) {
  return (
    // Opens the page at the results.
    <form action="/review/deck#found" aria-label="Find cards" className="text-sm">
      <div className="grid grid-cols-2 items-end gap-x-4 gap-y-3 md:grid-cols-3">
        <div className="col-span-full min-w-0">
          <label htmlFor="deck-words" className="block text-muted">
            Words
          </label>
          <input id="deck-words" type="search" name="q" defaultValue={words} maxLength={maxLetters} className={field} />
        </div>
        {filters.map(({ name, title, any, now, options }) => (
          <div key={name} className="min-w-0">
            <label htmlFor={`deck-${name}`} className="block text-muted">
              {title}
            </label>
            <select id={`deck-${name}`} name={name} defaultValue={now} className={field}>
              <option value="">{any}</option>
              {options.map(({ value, text }) => (
                <option key={value} value={value}>
                  {text}
                </option>
              ))}
            </select>
          </div>
        ))}
      </div>
      <p className="mt-3 flex min-h-11 items-center gap-x-5">
        <button type="submit" className={buttonClass('quiet')}>
          Show
        </button>
        {/* Loads the page again, which empties the fields. */}
        {whole !== null && (
          <a href={whole} className="inline-flex min-h-11 items-center">
            Show the whole deck
          </a>
        )}
      </p>
    </form>
  );
}
