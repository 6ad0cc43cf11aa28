// The parts that a verdict and a rejection share.
import type { ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { LockReading } from '#lib/code/question.ts';
import { readingLines, verdictTitles } from '#lib/code/verdict/verdict.ts';

export type OnEntry = (entry: string) => void;

export function Part({ title, children }: { title: string; children: ReactNode }): ReactNode {
  return (
    <section aria-label={title} className="mt-6">
      <h2 className="border-b border-ink pb-1 font-semibold">{title}</h2>
      {children}
    </section>
  );
}

export function SentenceList({ lines }: { lines: readonly string[] }): ReactNode {
  return (
    <ul>
      {lines.map((line) => (
        <li key={line} className="border-b border-line py-1.5 text-[0.9375rem] wrap-anywhere last:border-0">
          <InlineCode text={line} />
        </li>
      ))}
    </ul>
  );
}

export function Sentences({ title, lines }: { title: string; lines: readonly string[] }): ReactNode {
  if (lines.length === 0) return null;
  return (
    <Part title={title}>
      <SentenceList lines={lines} />
    </Part>
  );
}

export function Reading({ reading, onEntry }: { reading: LockReading; onEntry: OnEntry }): ReactNode {
  return (
    <Part title={verdictTitles.reading}>
      <SentenceList lines={readingLines(reading)} />
      {reading.otherEntries.length > 0 && (
        <label className="flex items-center gap-3 text-[0.9375rem]">
          <span className="shrink-0">Entry point</span>
          <select
            translate="no"
            value=""
            onChange={({ target }) => onEntry(target.value)}
            className="min-h-11 min-w-0 rounded-[3px] border border-muted bg-paper px-2 text-base text-ink hover:border-ink"
          >
            <option value="">{reading.entry}</option>
            {reading.otherEntries.map((entry) => (
              <option key={entry} value={entry}>
                {entry}
              </option>
            ))}
          </select>
        </label>
      )}
    </Part>
  );
}
