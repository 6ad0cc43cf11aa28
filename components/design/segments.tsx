// One choice of a design as a segmented control: radio buttons for the common options, and a select for the rest.
import type { KeyboardEvent, ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { DesignChoice } from '#lib/practice/design/choices.ts';

const segment = 'min-h-11 flex-1 cursor-pointer text-center text-sm leading-tight';
/** A small arrow under the text, where it takes no width. */
const caret =
  'after:pointer-events-none after:absolute after:bottom-1 after:left-1/2 after:-ml-1 after:border-4 ' +
  'after:border-b-0 after:border-transparent after:border-t-current';
const inset = 'outline-offset-[-4px]!';

/** In a form, Enter would press its submit button, which is not the main one. */
function pressMainButton(event: KeyboardEvent): void {
  if (event.key !== 'Enter') return;
  event.preventDefault();
  if (!event.repeat) document.querySelector<HTMLElement>('[data-enter]')?.click();
}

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
      <div className="flex divide-line overflow-hidden rounded-[3px] border border-muted divide-x">
        {common.map((option) => (
          <label
            key={option.value}
            className={`${segment} relative grid place-items-center px-2 py-1 hover:bg-raised has-checked:bg-ink has-checked:font-medium has-checked:text-paper`}
          >
            <input
              type="radio"
              name={name}
              value={option.value}
              checked={option.value === value}
              onChange={() => choose(option.value)}
              onKeyDown={pressMainButton}
              className={`absolute inset-0 size-full cursor-pointer appearance-none bg-transparent checked:outline-paper! ${inset}`}
            />
            <span>
              <InlineCode text={option.label} />
            </span>
          </label>
        ))}
        {more.length > 0 && (
          <span
            className={`${segment} ${caret} relative min-w-12 ${isMoreChosen ? 'grow-3 bg-ink font-medium text-paper' : 'hover:bg-raised'}`}
          >
            <select
              name={name}
              aria-label={`More: ${question}`}
              value={isMoreChosen ? value : ''}
              onChange={({ target }) => choose(target.value)}
              className={`${inset} absolute size-full inset-0 cursor-pointer appearance-none truncate bg-transparent px-1 text-inherit outline-current! [text-align-last:center] *:bg-paper *:text-ink`}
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
          </span>
        )}
      </div>
    </fieldset>
  );
}
