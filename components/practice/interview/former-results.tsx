// What an attempt of a former format has under its verdict.
import { type ReactNode, useEffect, useState } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { liveDrafts } from '#lib/browser/drafts/store.ts';
import { readerOf } from '#lib/practice/interview/own-words.ts';
import { fixesOf, mistakesOf, verdictOf } from '#lib/practice/verdict/verdict.ts';
import { valueIn } from '#lib/sync/draft.ts';
import { Part } from './part.tsx';
import { FixList } from './say-again.tsx';
import { ownWordsClass } from './step.tsx';
import type { LiveInterview } from './use-interview.ts';

/** The fields of these drafts are gone, but the learner can still copy their words. */
function UnsentWords({ attemptId }: { attemptId: string }): ReactNode {
  const [words, setWords] = useState('');
  useEffect(() => {
    const drafts = ['repair', 'objection'].flatMap((name) => liveDrafts(`${attemptId}.${name}`).map(valueIn));
    setWords(drafts.flatMap((draft) => Object(draft).text || []).join('\n\n'));
  }, [attemptId]);
  return (
    words && (
      <Part title="Typed on this device, and not sent" className="mt-4">
        <p className={ownWordsClass}>{words}</p>
      </Part>
    )
  );
}

export function FormerResults({ live: { attemptId, rubric, interview } }: { live: LiveInterview }): ReactNode {
  const { stage, readings = [] } = interview;
  // Advice would give away the picks that are still to come.
  const fixes = (stage === 'end' ? fixesOf : mistakesOf)(rubric, interview);
  const found = new Map(
    readings.flatMap((reading) =>
      Object.values(reading.points).flatMap(({ result, breakingCase }) =>
        breakingCase
          ? [
              [
                breakingCase,
                `${result === 'flawed' ? 'Found' : 'Suspected'} by ${readerOf(reading)}: ${breakingCase}`,
              ] as const,
            ]
          : [],
      ),
    ),
  );
  const notes = [
    ...verdictOf(rubric, interview).earned.map(({ label }) => `Said: ${label}`),
    ...[...found].flatMap(([flaw, line]) => (fixes.includes(flaw) ? [] : `No longer counted. ${line}`)),
  ];
  return (
    <>
      {notes.map((note) => (
        <p key={note} className="mt-1 text-[0.9375rem] text-muted wrap-anywhere">
          <InlineCode text={note} />
        </p>
      ))}
      {fixes.length > 0 && (
        <Part title="Still to fix" className="mt-4">
          <FixList fixes={[...new Set(fixes)].map((fix) => found.get(fix) ?? fix)} />
        </Part>
      )}
      <UnsentWords attemptId={attemptId} />
    </>
  );
}
