// The blanks of the template as form fields. They also work without script.
import type { ReactNode } from 'react';
import { numberField } from '#components/ui/number-field.ts';
import { maxNotes, maxReason, maxUseCase, parseSeconds, type TypedAnswer } from '#lib/practice/template/blanks-url.ts';
import {
  capitalised,
  costWords,
  fencingWords,
  type LockKind,
  lockGroups,
  lockWords,
  outageWords,
} from '#lib/practice/template/template.ts';

type Change = (name: keyof TypedAnswer, value: string) => void;

function Field({
  name,
  label,
  hint,
  wrong = false,
  children,
}: {
  name: keyof TypedAnswer;
  label: string;
  hint?: ReactNode;
  /** Whether the hint says what is wrong with the value. */
  wrong?: boolean;
  children: ReactNode;
}) {
  return (
    <div>
      <label htmlFor={`blank-${name}`} className="mb-1 block text-sm font-[550]">
        {label}
      </label>
      {children}
      {hint && (
        <p id={`hint-${name}`} className={`mt-1 text-sm ${wrong ? 'text-ink' : 'text-muted'}`}>
          {hint}
        </p>
      )}
    </div>
  );
}

function Options({ words }: { words: Readonly<Record<string, string>> }) {
  return Object.entries({ '': 'Choose', ...words }).map(([value, label]) => (
    <option key={value} value={value}>
      {capitalised(label)}
    </option>
  ));
}

const plainNumber = 'Enter a number of seconds, such as 30. The maximum is one day.';

function hintFor(name: 'ttl' | 'heartbeat', typed: TypedAnswer, kind: LockKind | null): string | undefined {
  const value = typed[name].trim();
  if (value !== '' && parseSeconds(value, name === 'ttl' ? 0.01 : 0) === null) return plainNumber;
  if (kind !== null && kind !== 'lease') return name === 'ttl' ? 'Only if something expires.' : undefined;
  return name === 'heartbeat' ? 'Enter 0 for no renewal.' : undefined;
}

export function BlankFields({
  typed,
  kind,
  onType,
  notesLabel,
}: {
  notesLabel: string;
  typed: TypedAnswer;
  kind: LockKind | null;
  onType: Change;
}) {
  const text = (name: keyof TypedAnswer) => ({
    id: `blank-${name}`,
    name,
    value: typed[name],
    onChange: (event: { target: { value: string } }) => onType(name, event.target.value),
    className: 'field',
  });
  const number = (name: 'ttl' | 'heartbeat') => {
    const hint = hintFor(name, typed, kind);
    return {
      hint,
      wrong: hint === plainNumber,
      input: (
        <input
          {...text(name)}
          {...numberField}
          pattern="\s*\d{1,5}(\.\d{1,2})?\s*"
          title={plainNumber}
          aria-invalid={hint === plainNumber}
          aria-describedby={hint ? `hint-${name}` : undefined}
        />
      ),
    };
  };
  const ttl = number('ttl');
  const heartbeat = number('heartbeat');
  return (
    <div className="space-y-5">
      <Field name="useCase" label="Use case">
        <input {...text('useCase')} maxLength={maxUseCase} autoComplete="off" />
      </Field>
      <Field name="cost" label="Two at once would">
        <select {...text('cost')}>
          <Options words={costWords} />
        </select>
      </Field>
      <Field
        name="check"
        label={`How does the store refuse the second one?${typed.cost === 'waste' ? ' (optional)' : ''}`}
      >
        <textarea {...text('check')} rows={2} maxLength={maxReason} className="field field-sizing-content min-h-18" />
      </Field>
      <Field name="lock" label="Lock or alternative">
        <select {...text('lock')}>
          <option value="">Choose</option>
          {lockGroups.map((group) => (
            <optgroup key={group.label} label={group.label}>
              {group.locks.map((lock) => (
                <option key={lock} value={lock}>
                  {lockWords[lock].label}
                </option>
              ))}
            </optgroup>
          ))}
        </select>
      </Field>
      <Field name="reason" label="Because">
        <textarea {...text('reason')} rows={3} maxLength={maxReason} className="field field-sizing-content min-h-24" />
      </Field>
      <div className="grid grid-cols-2 gap-4">
        <Field name="ttl" label="TTL (seconds)" hint={ttl.hint} wrong={ttl.wrong}>
          {ttl.input}
        </Field>
        <Field name="heartbeat" label="Heartbeat (seconds)" hint={heartbeat.hint} wrong={heartbeat.wrong}>
          {heartbeat.input}
        </Field>
      </div>
      <Field name="fencing" label="Fencing">
        <select {...text('fencing')}>
          <Options words={fencingWords} />
        </select>
      </Field>
      {(kind === null || kind === 'lease') && (
        <Field name="outage" label="If the service is down">
          <select {...text('outage')}>
            <Options words={outageWords} />
          </select>
        </Field>
      )}
      <Field name="notes" label={notesLabel}>
        <textarea {...text('notes')} rows={2} maxLength={maxNotes} className="field field-sizing-content min-h-18" />
      </Field>
    </div>
  );
}
