// Whole programs that load into the editor, so that an exercise can be finished without typing.
import type { ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { Exercise } from '#lib/code/exercise.ts';
import { shownOrder } from '#lib/quiz/quiz.ts';
import type { Source } from '../editor/use-source.ts';

type Props = { readonly exercise: Exercise; readonly source: Source; readonly onLoad: (text: string) => void };

export function RepairChoice({ exercise: { id, repairs, source: given }, source, onLoad }: Props): ReactNode {
  const choices = [
    ...shownOrder({ id: `${id} repairs`, kind: 'single', options: repairs }).flatMap((at) => repairs[at] ?? []),
    // One row for both, so that the editor does not move at the first key.
    source.own === null ? { label: 'No change', source: given } : { label: 'Your own code', source: source.own },
  ];
  return (
    <fieldset aria-label="Changes" className="min-w-0">
      {choices.map(({ label, source: text }, at) => (
        <div key={at} className="flex items-center border-b border-line">
          <label className="flex min-h-11 grow items-baseline gap-3 px-2 py-2.5">
            <input
              type="radio"
              name="repair"
              checked={text === source.text}
              onChange={() => onLoad(text)}
              className="size-4 shrink-0 translate-y-0.5 accent-accent"
            />
            <span>
              <InlineCode text={label} />
            </span>
          </label>
          {text === source.own && (
            <button
              type="button"
              onClick={() => onLoad(given)}
              className="min-h-11 px-2 text-sm text-accent underline underline-offset-4"
            >
              Start over
            </button>
          )}
        </div>
      ))}
    </fieldset>
  );
}
