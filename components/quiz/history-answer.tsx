'use client';
// A run as a list of lines, and the answers to a question about it: either a line to point at, or a choice below. Once
// answered, it marks the line that breaks the property and links to the run.
import Link from 'next/link';
import type { TraceQuestion } from '#lib/quiz/trace-question.ts';
import { DigitHint, useOptionDigits } from './digit-keys.tsx';
import { OptionVerdict, optionTint } from './option-verdict.tsx';

type Props = {
  readonly history: TraceQuestion;
  readonly chosen: number | null;
  readonly answered: boolean;
  readonly choose: (option: number) => void;
  readonly titleId: string;
};

export function HistoryAnswer({ history, chosen, answered, choose, titleId }: Props) {
  const fieldset = useOptionDigits();
  const { lines, options, brokenAt, told, right } = history;
  const below = options.flatMap((option, at) => (option.line === null ? [{ ...option, at }] : []));
  const onLines = lines.map((_, place) => options.findIndex(({ line }) => line === place));
  const shown = [...onLines.filter((at) => at >= 0), ...below.map(({ at }) => at)];
  const idOf = (at: number) => `${titleId}-${at}`;
  const radio = (at: number) => (
    <>
      <DigitHint place={shown.indexOf(at)} />
      <input
        type="radio"
        id={idOf(at)}
        name={titleId}
        checked={chosen === at}
        onChange={() => choose(at)}
        className="size-4 shrink-0 translate-y-0.5 accent-accent"
      />
    </>
  );
  const isMarked = (at: number) => answered && (at === right || at === chosen);
  const mark = (at: number) => isMarked(at) && <OptionVerdict right={at === right} chosen={at === chosen} />;
  const tint = (at: number) => (answered ? optionTint({ right: at === right, chosen: at === chosen }) : '');
  return (
    <fieldset ref={fieldset} aria-labelledby={titleId} disabled={answered} className="min-w-0">
      <p className="text-[0.9375rem] text-muted">
        The claim: <span className="text-ink">{history.claim}</span>
      </p>
      <ol aria-label="The history" className="mt-2 mb-1 list-none! border-y border-line py-1 pl-0! text-[0.9375rem]">
        {lines.map((line, place) => {
          const at = onLines[place]!;
          const broken = answered && brokenAt === place;
          const words = (
            <>
              <span className="w-12 shrink-0 text-right text-[0.8125rem] leading-[1.4rem] text-muted tabular-nums">
                {line.at} ms
              </span>
              <span className={`min-w-0 ${broken || (answered && at >= 0 && at === right) ? 'font-[560]' : ''}`}>
                {line.text}
                {at >= 0 && mark(at)}
                {broken && <span className="block font-[560] text-broken">Broken: {told}</span>}
                {answered && at >= 0 && at === chosen && at !== right && (
                  <span className="block text-muted">{options[at]?.why}</span>
                )}
              </span>
            </>
          );
          return (
            <li key={place} className={`mt-0! px-2 ${tint(at)}`}>
              {at < 0 ? (
                <span className="flex items-baseline gap-3 py-1">
                  {options.some((option) => option.line !== null) && (
                    <>
                      <DigitHint />
                      <span className="w-4 shrink-0" />
                    </>
                  )}
                  {words}
                </span>
              ) : (
                <label
                  htmlFor={idOf(at)}
                  className="flex min-h-8 items-baseline gap-3 py-1 pointer-coarse:min-h-11 pointer-coarse:py-2"
                >
                  {radio(at)}
                  {words}
                </label>
              )}
            </li>
          );
        })}
      </ol>
      {below.map(({ at, text }) => (
        <label
          key={at}
          htmlFor={idOf(at)}
          className={`flex min-h-11 items-baseline gap-3 border-b border-line p-2 ${tint(at)}`}
        >
          {radio(at)}
          <span className={answered && at === right ? 'font-[560]' : ''}>
            {text}
            {mark(at)}
          </span>
        </label>
      ))}
      {answered && (
        <p className="mt-3 text-[0.9375rem]">
          {brokenAt === null && `${told} `}
          <Link href={history.href} prefetch={false}>
            {brokenAt === null ? 'Open this run in its demo' : 'Open this run at this step'}
          </Link>{' '}
          <span className="text-muted">({history.title})</span>
        </p>
      )}
    </fieldset>
  );
}
