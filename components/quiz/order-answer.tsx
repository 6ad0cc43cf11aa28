'use client';
// Options to put in order, with two buttons each that move it up or down. They work with a mouse, a finger and a
// keyboard alike. Each option also keeps one digit, so that the whole order can be typed.
import { useRef, useState } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Verdict, verdictTint } from '#components/ui/verdict.tsx';
import { shownOrder } from '#lib/quiz/quiz.ts';
import type { AnswerProps } from './choice-answer.tsx';
import { DigitHint, useDigits } from './digit-keys.tsx';

const ways = [
  ['up', -1, '↑'],
  ['down', 1, '↓'],
] as const;

const moveButton =
  'size-9 rounded-[3px] border border-line text-muted hover:border-ink hover:text-ink aria-disabled:opacity-30 pointer-coarse:size-11';

export function OrderAnswer({ quiz, given, answered, choose, titleId }: AnswerProps) {
  const shown = shownOrder(quiz);
  const order = Array.isArray(given) ? (given as readonly number[]) : shown;
  const [announcement, setAnnouncement] = useState('');
  const list = useRef<HTMLOListElement>(null);
  /** The options whose digits were typed. Typing one of them again starts over. */
  const typed = useRef<readonly number[]>([]);
  const hasDigits = useDigits((digit) => {
    const at = shown[digit - 1];
    if (at === undefined) return;
    const first = typed.current.includes(at) ? [at] : [...typed.current, at];
    typed.current = first;
    choose([...first, ...order.filter((one) => !first.includes(one))]);
    setAnnouncement(`Position ${first.length}: ${quiz.options[at]!.text}`);
    // On an arrow, Enter would move an option and not check the answer.
    list.current?.focus({ preventScroll: true });
  });
  function move(from: number, to: number) {
    if (!(to in order)) return;
    const next = [...order];
    [next[from], next[to]] = [next[to]!, next[from]!];
    choose(next);
    typed.current = [];
    setAnnouncement(`Moved to position ${to + 1}.`);
  }
  return (
    <>
      <ol
        ref={list}
        tabIndex={hasDigits ? -1 : undefined}
        aria-labelledby={titleId}
        className="list-none! pl-0! outline-none"
      >
        {order.map((at, place) => {
          const option = quiz.options[at]!;
          return (
            <li
              key={at}
              className={`mt-0! flex items-start gap-3 border-b border-line p-2 ${answered ? verdictTint(at === place) : ''}`}
            >
              <span className="w-5 shrink-0 pt-1.5 text-muted tabular-nums">
                {hasDigits && <DigitHint place={shown.indexOf(at)} />}
                <span className={hasDigits ? 'sm:not-pointer-coarse:hidden' : undefined}>{place + 1}</span>
              </span>
              <span className="flex-1 pt-1.5">
                <InlineCode text={option.text} />
                {answered && (
                  <span className="block text-[0.9375rem] text-muted">
                    <Verdict right={at === place} className="block text-sm">
                      {at === place ? 'Right place' : `Wrong place: this is number ${at + 1}`}
                    </Verdict>
                    <InlineCode text={option.why} />
                  </span>
                )}
              </span>
              {!answered && (
                <span className="flex gap-1">
                  {ways.map(([way, by, arrow]) => (
                    <button
                      key={way}
                      type="button"
                      className={moveButton}
                      onClick={() => move(place, place + by)}
                      aria-disabled={!(place + by in order)}
                      aria-label={`Move ${way}: ${option.text}`}
                    >
                      {arrow}
                    </button>
                  ))}
                </span>
              )}
            </li>
          );
        })}
      </ol>
      {hasDigits && (
        <p className="mt-2 hidden text-sm text-muted sm:block pointer-coarse:hidden">
          Type the digits in the right order, or use the arrows.
        </p>
      )}
      <p aria-live="polite" className="sr-only">
        {!answered && announcement}
      </p>
    </>
  );
}
