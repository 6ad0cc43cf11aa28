// The fields of the playground: a name at the left, and its control at the right.
import { type ReactNode, useId } from 'react';

export const selectClass =
  'min-h-11 w-full min-w-0 truncate rounded-md border border-muted bg-paper px-2 text-ink hover:border-ink sm:pointer-fine:min-h-10';

/** `help` explains a name that is not plain. */
type Named = { readonly name: string; readonly help?: string | undefined };
type ControlIds = { readonly id: string; readonly 'aria-describedby': string | undefined };

/** `value` stands beside the name. */
export function Field({
  name,
  help,
  value,
  control,
}: Named & { readonly value?: string; control(ids: ControlIds): ReactNode }): ReactNode {
  const id = useId();
  return (
    <div className="grid min-h-12 grid-cols-[6.75rem_minmax(0,1fr)] items-center gap-x-2 py-0.5">
      <p className="leading-tight">
        <label htmlFor={id} className="text-muted">
          {name}
        </label>{' '}
        {value && <b className="font-semibold whitespace-nowrap tabular-nums">{value}</b>}
      </p>
      {control({ id, 'aria-describedby': help && `${id}help` })}
      {help && (
        <p id={`${id}help`} className="col-start-2 mt-0.5 mb-1.5 text-[0.8125rem]/tight text-muted">
          {help}
        </p>
      )}
    </div>
  );
}

type ChoiceProps = Named & {
  readonly value: string | number;
  /** The third item says whether the option can be chosen. Left out: it can. */
  readonly options: readonly (readonly [value: string | number, text: string, can?: boolean])[];
  choose(value: string): void;
};

export function Choice({ value, options, choose, ...named }: ChoiceProps): ReactNode {
  const control = (ids: ControlIds): ReactNode => (
    <select {...ids} value={value} onChange={({ target }) => choose(target.value)} className={selectClass}>
      {options.map(([one, text, can = true]) => (
        <option key={one} value={one} disabled={!can && one !== value}>
          {text}
        </option>
      ))}
    </select>
  );
  return <Field {...named} control={control} />;
}

type SliderProps = Named & {
  readonly values: readonly number[];
  readonly value: number;
  say(value: number): string;
  choose(value: number): void;
};

export function Slider({ values, value, say, choose, ...named }: SliderProps): ReactNode {
  const control = (ids: ControlIds): ReactNode => (
    <input
      {...ids}
      type="range"
      max={values.length - 1}
      value={values.indexOf(value)}
      aria-valuetext={say(value)}
      onChange={({ target }) => choose(values[target.valueAsNumber] ?? value)}
      className="h-11 w-full cursor-pointer accent-accent"
    />
  );
  return <Field {...named} value={say(value)} control={control} />;
}
