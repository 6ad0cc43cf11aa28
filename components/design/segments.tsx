// One choice of a design as a segmented control: radio buttons for the common options, and a select for the rest.
import type { ReactNode } from 'react';
import type { DesignChoice } from '#lib/practice/design/choices.ts';

const segment = 'min-h-11 min-w-11 flex-1 cursor-pointer px-1 text-center text-sm leading-tight';
const inset = 'outline-offset-[-4px]!';

type Props<State> = { readonly choice: DesignChoice<State>; readonly onChoose: (state: State) => void };

export function Segments<State>({ choice, onChoose }: Props<State>): ReactNode {
  const { name, question, value, isNarrow, options } = choice;
  const common = options.filter(({ isCommon }) => isCommon);
  const more = options.filter(({ isCommon }) => !isCommon);
  const isMoreChosen = more.some((option) => option.value === value);
  const choose = (chosen: string): void => {
    const option = options.find((one) => one.value === chosen);
    if (option) onChoose(option.leadsTo);
  };
  return (
    <fieldset className={`min-w-0 grow ${isNarrow ? 'basis-2/5' : 'basis-full'}`}>
      <legend className="mb-1 text-sm text-muted">{question}</legend>
      <div className="flex divide-x divide-line overflow-hidden rounded-[3px] border border-muted">
        {common.map((option) => (
          <label
            key={option.value}
            className={`${segment} relative grid place-items-center py-1 hover:bg-raised has-checked:bg-ink has-checked:font-medium has-checked:text-paper`}
          >
            <input
              type="radio"
              name={name}
              value={option.value}
              checked={option.value === value}
              onChange={() => choose(option.value)}
              className={`absolute inset-0 size-full cursor-pointer appearance-none bg-transparent checked:outline-paper! ${inset}`}
            />
            {option.label}
          </label>
        ))}
        {more.length > 0 && (
          <select
            name={name}
            aria-label={`More: ${question}`}
            value={isMoreChosen ? value : ''}
            onChange={({ target }) => choose(target.value)}
            className={`${segment} ${inset} w-0 appearance-none truncate rounded-none [text-align-last:center] ${isMoreChosen ? 'grow-2 bg-ink! font-medium text-paper! outline-paper!' : 'hover:bg-raised'}`}
          >
            <option value="" disabled={isMoreChosen}>
              More
            </option>
            {more.map((option) => (
              <option key={option.value} value={option.value}>
                {option.label}
              </option>
            ))}
          </select>
        )}
      </div>
    </fieldset>
  );
}
