'use client';
// A field for cards that ask for a number. Typing one before the answer shows makes it harder to believe afterwards
// that you knew it. An empty field turns the card like any other.
import { type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { numberField } from '#components/ui/number-field.ts';
import type { Card } from '#lib/cards/card.ts';
import { typedNumber } from '#lib/cards/typed-number.ts';

type Props = {
  /** Of the form. Its button is in the thumb's bar. */
  readonly id: string;
  readonly card: Card;
  /** The field takes the focus, so a screen reader needs the question as its description. */
  readonly questionId: string;
  readonly commit: (typed: number | null) => void;
};

export function TypedAnswer({ id, card, questionId, commit }: Props): ReactNode {
  const [text, setText] = useState('');
  const [fault, setFault] = useState('');
  const input = useRef<HTMLInputElement>(null);
  const faultId = useId();
  useEffect(() => input.current?.focus(), []);
  function submit() {
    const typed = typedNumber(text);
    if (typed.kind !== 'refused') return commit(typed.kind === 'number' ? typed.number : null);
    setFault(typed.why);
    input.current?.focus();
  }
  return (
    <form
      id={id}
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
      className="mt-5 flex flex-wrap items-center gap-3"
    >
      <label className="flex items-center gap-2">
        <span className="sr-only">Your number</span>
        <input
          ref={input}
          className="field w-36! tabular-nums"
          {...numberField}
          value={text}
          aria-invalid={fault === '' ? undefined : true}
          aria-describedby={fault === '' ? questionId : faultId}
          // Only while it is empty, or typing “30 s” would set the card aside.
          data-shortcuts={text === '' ? '' : undefined}
          onKeyDown={(event) => {
            // The key that graded the last card may still be held.
            if (event.repeat && text === '' && event.key.length === 1) event.preventDefault();
            else numberField.onKeyDown(event);
          }}
          onChange={(event) => {
            setText(event.target.value);
            setFault('');
          }}
        />
        {card.unit && <span className="text-muted">{card.unit}</span>}
      </label>
      <p id={faultId} role="alert" className="min-h-6 w-full text-sm">
        {fault}
      </p>
    </form>
  );
}
