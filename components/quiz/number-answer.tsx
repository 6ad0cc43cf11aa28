'use client';
// A number field. A text that is no number cannot be checked, and the field says why. After checking, it shows the
// working, and an explanation for mistakes that the author expected.
import { useEffect, useId, useRef, useState } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { numberField } from '#components/ui/number-field.ts';
import { Verdict } from '#components/ui/verdict.tsx';
import { numberIn, typedNumber } from '#lib/cards/typed-number.ts';
import { isCorrect } from '#lib/quiz/quiz.ts';
import type { AnswerProps } from './choice-answer.tsx';

export function NumberAnswer({ quiz, given, answered, choose, titleId }: AnswerProps) {
  const [text, setText] = useState('');
  const [message, setMessage] = useState('');
  const input = useRef<HTMLInputElement>(null);
  const faultId = useId();
  const typed = typedNumber(text);
  const fault =
    typed.kind === 'refused' ? typed.why : typed.kind === 'nothing' ? 'Type a number, such as 40, 1,000 or 4.4.' : '';
  useEffect(() => input.current?.setCustomValidity(answered ? '' : fault), [answered, fault]);
  const number = typeof given === 'number' ? given : null;
  const expected = number === null ? undefined : quiz.options.find((option) => option.value === number);
  const right = number !== null && isCorrect(quiz, number);
  const shown = answered ? String(number) : text;
  return (
    <>
      <span className="flex flex-wrap items-center gap-2">
        <input
          ref={input}
          className="field w-36! tabular-nums"
          {...numberField}
          aria-labelledby={titleId}
          value={shown}
          readOnly={answered}
          aria-invalid={message === '' ? undefined : true}
          aria-describedby={message === '' ? undefined : faultId}
          onChange={(event) => {
            setText(event.target.value);
            setMessage('');
            choose(numberIn(event.target.value));
          }}
          onInvalid={(event) => {
            // Shows the message below the field instead of in the browser's bubble.
            event.preventDefault();
            setMessage(fault);
            event.currentTarget.focus();
          }}
        />
        {quiz.unit && <span className="text-muted">{quiz.unit}</span>}
        {answered && number !== null && <Verdict right={right}>{right ? 'Right' : 'Wrong'}</Verdict>}
      </span>
      {!answered && (
        <p id={faultId} role="alert" className="mt-1 min-h-6 text-sm">
          {message}
        </p>
      )}
      {answered && number !== null && (
        <div className="mt-2 text-[0.9375rem] text-muted">
          {!right && (
            <p>
              The answer is {quiz.answer}
              {quiz.unit ? ` ${quiz.unit}` : ''}. {expected && <InlineCode text={expected.why} />}
            </p>
          )}
          {quiz.why && (
            <p>
              <InlineCode text={quiz.why} />
            </p>
          )}
        </div>
      )}
    </>
  );
}
