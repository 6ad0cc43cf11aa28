'use client';
// A run as a list of lines, and the answers to a question about it: either a line to point at, or a choice below. Once
// answered, it marks the line that breaks the property and links to the run.
import type { ReactNode } from 'react';
import { judgedStateOf } from '#components/question/option.tsx';
import { Options, type ShownOption } from '#components/question/options.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import type { TraceQuestion } from '#lib/quiz/trace-question.ts';
import type { AnswerProps } from './choice-answer.tsx';

type Props = AnswerProps & { readonly history: TraceQuestion };

export function HistoryAnswer({ history, given, answered, choose, isOnePress, isAlone, links }: Props): ReactNode {
  const { lines, options, brokenAt, told, right } = history;
  const chosen = [given].flat()[1];
  const isOnLines = options.some(({ line }) => line !== null);

  const words = (place: number): ReactNode => (
    <span className="flex items-baseline gap-3">
      <span className="w-12 shrink-0 text-right text-[0.8125rem] text-muted tabular-nums">{lines[place]!.at} ms</span>{' '}
      <span className="min-w-0">
        {lines[place]!.text}
        {answered && brokenAt === place && <span className="block font-[560] text-broken">Broken: {told}</span>}
      </span>
    </span>
  );
  const rows = (from: number, to: number): ReactNode =>
    [...lines.keys()].slice(from, to).map((place) => (
      <li key={place} className={`text-[0.9375rem]/snug ${isOnLines ? 'pl-11.75 sm:pl-13.25' : ''}`}>
        {words(place)}
      </li>
    ));

  // The lines come in their order, and the option for a safe run is below the last one.
  const shown = options.map(({ line, text, why }, at): ShownOption => {
    const open = at === chosen ? 'chosen' : undefined;
    return {
      id: `${at}`,
      text: line === null ? text : words(line),
      before: isOnLines && rows((options[at - 1]?.line ?? -1) + 1, line ?? lines.length),
      state: answered ? judgedStateOf(at === right, at === chosen) : open,
      why: answered && (at === right ? brokenAt === null && told : line !== null && why),
    };
  });
  return (
    <>
      <p className="mt-1.5 text-[0.9375rem]/snug text-muted">
        The claim: <span className="text-ink">{history.claim}</span>
      </p>
      {!isOnLines && (
        <ol aria-label="The log" className="options border-t border-line pt-3!">
          {rows(0, lines.length)}
        </ol>
      )}
      <Options
        options={shown}
        onPick={(id) => choose([history.seed, Number(id)])}
        input={isOnePress ? undefined : 'radio'}
        isAlone={isAlone}
      >
        {answered && (
          <Anchor href={history.href}>{brokenAt === null ? 'Open this demo' : 'Open this demo at this step'}</Anchor>
        )}
        {links}
      </Options>
    </>
  );
}
