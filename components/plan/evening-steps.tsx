// Tonight's steps as a table of contents. The height of each step is the minutes that it has left.
import { wholeMinutes } from '#lib/plan/minutes.ts';
import type { ShownStep } from '#lib/plan/shown.ts';

const posts: Readonly<Record<ShownStep['kind'], string>> = {
  cards: 'border-[1.5px] border-read',
  lesson: 'bg-read',
  answer: 'bg-ink',
  template: 'bg-ink',
  quiz: 'bg-ink',
  break: '',
  level: 'bg-ink',
  exercise: 'bg-ink',
  mock: 'bg-ink',
  wizard: 'bg-read',
  sheet: 'bg-read',
};

export function EveningSteps({ steps }: { steps: readonly ShownStep[] }) {
  // On a phone, only the first lesson shows its question, so that the button stays in view.
  const first = steps.findIndex(({ kind, state }) => kind === 'lesson' && state === 'open');
  return (
    <ol className="@container max-w-none! border-b border-line">
      {steps.map(({ kind, title, about, why, minutes, state, done }, at) => {
        const left = wholeMinutes(minutes * (1 - done));
        const isOver = state !== 'open';
        return (
          <li
            key={at}
            className="relative grid grid-cols-[1fr_auto] content-start gap-x-4 border-t border-line py-2 pl-7 @3xl:grid-cols-[20rem_1fr_auto] @4xl:grid-cols-[27rem_1fr_auto] sm:py-2.5 sm:pl-9"
            style={{ minHeight: isOver ? undefined : `${left * 7}px` }}
          >
            <span
              aria-hidden="true"
              className={`absolute inset-y-0 left-0 w-2.5 sm:w-3.5 ${posts[kind]} ${isOver ? 'opacity-45' : ''}`}
            />
            <h2
              className={`font-serif text-[1.1875rem] leading-snug sm:text-[1.375rem] ${isOver ? 'text-muted' : 'font-[600]'}`}
            >
              {title}
            </h2>
            <span className="text-muted tabular-nums @3xl:col-start-3">
              {state === 'open' ? `${left} min` : state === 'done' ? 'Done' : 'Skipped'}
            </span>
            {about && !isOver && (
              <p
                className={`col-span-full pr-8 text-[0.9375rem] text-muted @3xl:col-span-1 @3xl:col-start-2 @3xl:row-start-1 sm:pt-0.5 sm:font-serif sm:text-lg ${kind === 'lesson' && at !== first ? 'max-sm:hidden' : ''}`}
              >
                {about}
                {why && <span className="mt-1 block font-sans text-sm text-ink">{why}</span>}
              </p>
            )}
          </li>
        );
      })}
    </ol>
  );
}
