// A field for each blank that the design's choices do not fill. They work without script.
import type { ChangeEvent, ReactNode } from 'react';
import { numberField } from '#components/ui/number-field.ts';
import { type Check, checkNames } from '#lib/practice/attack/design.ts';
import { maxNotes, maxReason, maxUseCase, parseSeconds, type TypedAnswer } from '#lib/practice/template/blanks-url.ts';
import { type BlankName, capitalised, costWords, fencingWords, outageWords } from '#lib/practice/template/template.ts';

const plainNumber = 'Enter a number of seconds, such as 30. The maximum is one day.';

type Props = {
  readonly typed: TypedAnswer;
  readonly isLease: boolean;
  /** The check that was chosen beside a lock. */
  readonly beside: Check;
  readonly notesLabel: string;
  readonly onType: (name: BlankName, value: string) => void;
};

export function BlankFields({ typed, isLease, beside, notesLabel, onType }: Props): ReactNode {
  const bound = (name: BlankName) => ({
    id: `blank-${name}`,
    name,
    value: typed[name],
    onChange: (event: ChangeEvent<{ value: string }>) => onType(name, event.target.value),
    className: 'field',
  });
  const field = (name: BlankName, label: string, control: ReactNode): ReactNode => (
    <div>
      <label htmlFor={`blank-${name}`} className="mb-1 block text-sm text-muted">
        {label}
      </label>
      {control}
    </div>
  );
  const text = (name: BlankName, label: string, maxLength: number): ReactNode =>
    field(
      name,
      label,
      <textarea
        {...bound(name)}
        rows={1}
        maxLength={maxLength}
        className="field field-sizing-content block resize-none"
      />,
    );
  const select = (name: BlankName, label: string, words: Readonly<Record<string, string>>): ReactNode =>
    field(
      name,
      label,
      <select {...bound(name)}>
        {Object.entries({ '': 'Choose', ...words }).map(([value, option]) => (
          <option key={value} value={value}>
            {capitalised(option)}
          </option>
        ))}
      </select>,
    );
  const seconds = (name: 'ttl' | 'heartbeat', label: string, atLeast: number, hint: string): ReactNode => {
    const isWrong = typed[name].trim() !== '' && parseSeconds(typed[name].trim(), atLeast) === null;
    return field(
      name,
      label,
      <>
        <input {...bound(name)} {...numberField} aria-invalid={isWrong} aria-describedby={`hint-${name}`} />
        <p id={`hint-${name}`} className={`mt-1 text-sm empty:hidden ${isWrong ? '' : 'text-muted'}`}>
          {isWrong ? plainNumber : hint}
        </p>
      </>,
    );
  };
  const lease = (
    <>
      <div className="grid grid-cols-2 gap-3">
        {seconds('ttl', 'TTL (seconds)', 0.01, isLease ? '' : 'Only if something expires.')}
        {seconds('heartbeat', 'Heartbeat (seconds)', 0, isLease ? '0 means no renewal.' : '')}
      </div>
      {select('outage', 'If the lock service is down', outageWords)}
    </>
  );
  const check =
    beside === 'none'
      ? 'How does the store refuse the second one?'
      : `How does your ${checkNames[beside]} work? Only your words are graded.`;
  return (
    <>
      <div className="mt-4 grid grid-cols-1 gap-3 sm:grid-cols-2">
        {select('cost', 'Two at once would', costWords)}
        {text('check', `${check}${typed.cost === 'waste' && beside === 'none' ? ' (optional)' : ''}`, maxReason)}
        {text('reason', 'I’d use this because', maxReason)}
        {isLease && lease}
        {text('notes', notesLabel, maxNotes)}
      </div>
      <details>
        <summary className="cursor-pointer py-3 text-sm text-accent">More blanks</summary>
        <div className="mb-3 grid grid-cols-1 gap-3 sm:grid-cols-2">
          {field('useCase', 'Use case', <input {...bound('useCase')} maxLength={maxUseCase} autoComplete="off" />)}
          {select('fencing', 'Fencing', fencingWords)}
          {!isLease && lease}
        </div>
      </details>
    </>
  );
}
