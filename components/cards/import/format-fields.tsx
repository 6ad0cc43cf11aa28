// Lets the learner correct how a text file is read: its encoding, its separator, and what each column is.
import { type ReactNode, useState } from 'react';
import {
  type ColumnRole,
  columnRoles,
  delimiterOf,
  encodings,
  type FoundFormat,
  firstRows,
  type ImportChoices,
  maxSeparator,
  separators,
} from '#lib/cards/import.ts';

type Options = readonly (readonly [value: string, text: string])[];
type Props = { format: FoundFormat; onChoose: (choice: ImportChoices) => void };

const field = 'field px-2 text-base text-ink';
const label = 'grid min-w-0 content-start gap-1 text-muted';

const separatorOptions: Options = [
  ...Object.keys(separators).map(
    (name) => [name, name === 'notes' ? 'None: notes' : name.charAt(0).toUpperCase() + name.slice(1)] as const,
  ),
  ['', 'Other'],
];
const usualRoles: readonly string[] = ['question', 'answer', 'tags', 'skip'];

type SelectProps = {
  value: string;
  options: Options;
  className?: string;
  children: ReactNode;
  onPick: (value: string) => void;
};

/** `children` are its label. */
function Select({ value, options, className = label, children, onPick }: SelectProps): ReactNode {
  return (
    <label className={className}>
      {children}
      <select value={value} onChange={({ target }) => onPick(target.value)} className={field}>
        {options.map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

/** Each change sends the file again, so the typed separator counts only when it is complete. */
function TypedSeparator({ initial, onType }: { initial: string; onType: (separator: string) => void }): ReactNode {
  const [typed, setTyped] = useState(initial);
  const apply = (): void => {
    if (typed && typed !== initial) onType(typed);
  };
  return (
    <label className={`${label} col-span-full`}>
      Text between the columns
      <input
        value={typed}
        maxLength={maxSeparator}
        autoCapitalize="off"
        spellCheck={false}
        enterKeyHint="done"
        onChange={({ target }) => setTyped(target.value.replaceAll('"', ''))}
        onKeyDown={({ key }) => key === 'Enter' && apply()}
        onBlur={apply}
        className={`${field} max-w-40 font-mono`}
      />
    </label>
  );
}

function Columns({ format: { columns, examples }, onChoose }: Props): ReactNode {
  const rolesFor = (role: string): Options =>
    Object.entries(columnRoles).filter(([other]) => other === role || usualRoles.includes(other));
  const rows = examples.map(({ name, value }, at) => {
    const role = columns[at] ?? 'skip';
    const choose = (picked: string): void =>
      onChoose({ columns: columns.map((old, other) => (other === at ? (picked as ColumnRole) : old)) });
    return (
      value && (
        <Select
          key={at}
          value={role}
          options={rolesFor(role)}
          onPick={choose}
          className="grid grid-cols-[minmax(0,1fr)_8rem] items-center gap-4 border-b border-line py-2"
        >
          <span>
            <span className="block truncate text-muted">{name || `Column ${at + 1}`}</span>
            <span className="block truncate text-base">{value}</span>
          </span>
        </Select>
      )
    );
  });
  return <div className="col-span-full border-t border-line empty:hidden">{rows}</div>;
}

export function FormatFields({ format, disabled, onChoose }: Props & { disabled: boolean }): ReactNode {
  const [wantsOther, setWantsOther] = useState(false);
  const isOther = wantsOther || delimiterOf(format.separator) === format.separator;
  // Other columns may come of it.
  const split = (choice: ImportChoices): void => onChoose({ ...choice, columns: undefined });
  function pickSeparator(separator: string): void {
    setWantsOther(!separator);
    if (separator) split({ separator });
  }
  return (
    <fieldset
      aria-label="Format"
      disabled={disabled}
      className="grid min-w-0 grid-cols-2 gap-x-4 gap-y-3 text-sm sm:grid-cols-3"
    >
      <Select
        value={format.encoding}
        options={Object.entries(encodings)}
        onPick={(encoding) => onChoose({ encoding } as ImportChoices)}
        className={`${label} max-sm:col-span-2`}
      >
        Encoding
      </Select>
      <Select value={isOther ? '' : format.separator} options={separatorOptions} onPick={pickSeparator}>
        Separator
      </Select>
      {format.separator !== 'notes' && (
        <Select
          value={format.firstRow}
          options={Object.entries(firstRows)}
          onPick={(firstRow) => split({ firstRow } as ImportChoices)}
        >
          First row
        </Select>
      )}
      {isOther && (
        <TypedSeparator
          initial={delimiterOf(format.separator) === format.separator ? format.separator : ''}
          onType={(separator) => split({ separator })}
        />
      )}
      <Columns format={format} onChoose={onChoose} />
    </fieldset>
  );
}
