// Lets the learner correct how a text file is read.
import type { ReactNode } from 'react';
import { encodings, firstRows, separators, type TextFormat } from '#lib/cards/import.ts';

const separatorNames = Object.keys(separators).map((name) => [name, name.charAt(0).toUpperCase() + name.slice(1)]);
const fields = [
  ['encoding', 'Encoding', Object.entries(encodings)],
  ['separator', 'Separator', separatorNames],
  ['firstRow', 'First row', Object.entries(firstRows)],
] as const;

type Props = { format: TextFormat; disabled: boolean; onChoose: (choice: Partial<TextFormat>) => void };

export function FormatFields({ format, disabled, onChoose }: Props): ReactNode {
  return (
    <div className="grid grid-cols-2 gap-x-4 gap-y-3 text-sm sm:grid-cols-3">
      {fields.map(([name, title, options]) => (
        <label key={name} className="min-w-0 text-muted max-sm:first:col-span-2">
          {title}
          <select
            value={format[name]}
            disabled={disabled}
            onChange={({ target }) => onChoose({ [name]: target.value })}
            className="mt-1 min-h-11 w-full rounded-[3px] border border-muted bg-paper px-2 text-base text-ink hover:border-ink"
          >
            {options.map(([value, text]) => (
              <option key={value} value={value}>
                {text}
              </option>
            ))}
          </select>
        </label>
      ))}
    </div>
  );
}
