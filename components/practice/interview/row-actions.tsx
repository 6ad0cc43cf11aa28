// What the learner can say against a verdict: mark a sentence, change a pick, or dismiss a finding.
import { type ReactNode, useRef, useState } from 'react';
import { Options } from '#components/question/options.tsx';
import { MissButton } from '#components/sync/miss-button.tsx';
import { Button } from '#components/ui/button.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { findingsOf, isSettled } from '#lib/practice/interview/findings.ts';
import { latestAnswerOf } from '#lib/practice/interview/interview.ts';
import { isHeard } from '#lib/practice/interview/said.ts';
import { sentenceTextsIn } from '#lib/practice/interview/sentences.ts';
import type { RowObjection, VerdictRow } from '#lib/practice/verdict/rows.ts';
import type { LiveInterview } from './use-interview.ts';
import type { RowActions } from './verdict.tsx';

const asLink = { variant: 'plain', size: 'small', className: 'px-0!' } as const;

export function rowActionsOf(live: LiveInterview, onChange: (pointId: string) => void): RowActions {
  const findings = findingsOf(live.rubric, live.interview);
  return {
    onObjection: (objection) => <Dismiss live={live} objection={objection} />,
    onRow(row) {
      const finding = findings.find(({ point }) => point.id === row.id)!;
      const { isExpected, isRead, state } = finding;
      const canMark = isExpected && (state === 'right' || state === 'other') && row.words !== undefined;
      return (
        <>
          {canMark && <MarkSentence live={live} row={row} />}
          {isExpected && (!isRead || isSettled(finding)) && (
            <Button {...asLink} {...pressOnce} onClick={() => onChange(row.id)}>
              {finding.pick || isRead ? 'Mine was different' : 'Pick my way'}
            </Button>
          )}
        </>
      );
    },
  };
}

/** Its button stays after a mark, so that it keeps the focus. */
function MarkSentence({ live: { interview, press }, row }: { live: LiveInterview; row: VerdictRow }): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const isMarked = row.words?.by === 'marked';
  if (isHeard(row.words ?? undefined) && !isMarked) return null;
  const sentences = [...new Set(sentenceTextsIn(latestAnswerOf(interview).text))].filter(Boolean);

  function mark(quote: string): void {
    press({ kind: 'dismiss', finding: { of: 'unheard', gap: row.id, quote } });
    setOpen(false);
    button.current?.focus();
  }

  return (
    <>
      <Button
        {...asLink}
        ref={button}
        aria-expanded={isMarked ? undefined : isOpen}
        onClick={() => (isMarked ? mark('') : setOpen(!isOpen))}
      >
        {isMarked ? 'Remove my mark' : 'I did say this'}
      </Button>
      {isOpen && (
        <div className="order-last mb-2 w-full">
          <p className="font-medium">Which of your sentences says it?</p>
          <Options
            isAlone={false}
            options={sentences.map((text) => ({ id: text, text: <span>{text}</span> }))}
            onPick={mark}
          />
        </div>
      )}
    </>
  );
}

/** Its button stays after the press, so that it keeps the focus. */
function Dismiss({ live, objection }: { live: LiveInterview; objection: RowObjection }): ReactNode {
  const { seen, isDismissed, miss } = objection;
  const action = live.interview.repairs.length > 0 ? 'I fixed this, or disagree' : 'I disagree';
  return (
    <p className="flex flex-wrap items-center gap-x-4">
      <Button
        {...asLink}
        aria-disabled={isDismissed}
        onClick={() => isDismissed || live.press({ kind: 'dismiss', finding: seen })}
      >
        {isDismissed ? 'You dismissed this' : action}
      </Button>
      {miss && <MissButton miss={{ kind: miss.kind, id: miss.id, of: live.questionId }} label={miss.label} />}
    </p>
  );
}
