// The learner edits their own text, with what is to fix at hand.
import { type ReactNode, useEffect, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { useDrafts } from '#lib/browser/drafts/use-draft.ts';
import { repairOf } from '#lib/practice/interview/interview.ts';
import { fixesOf } from '#lib/practice/verdict/verdict.ts';
import { AnswerField } from './answer-field.tsx';
import { CurrentStep } from './step.tsx';
import type { LiveInterview } from './use-interview.ts';

export function FixList({ fixes }: { fixes: readonly string[] }): ReactNode {
  return (
    fixes.length > 0 && (
      <ul aria-label="To fix" className="mt-2 list-disc space-y-1 pl-5 text-[0.9375rem] wrap-anywhere">
        {fixes.map((fix) => (
          <li key={fix}>
            <InlineCode text={fix} />
          </li>
        ))}
      </ul>
    )
  );
}

export function Repair({ live, onClose }: { live: LiveInterview; onClose: () => void }): ReactNode {
  const { attemptId, rubric, interview, say } = live;
  // Another device may save an edit while this one is open.
  const [base] = useState(repairOf(interview));
  const before = (base ?? interview.answer).text;
  const draftName = `${attemptId}.repair`;
  const hasDraft = useDrafts(draftName).length > 0;
  const isOutdated = !hasDraft && repairOf(interview)?.id !== base?.id;
  useEffect(() => {
    if (isOutdated) onClose();
  }, [isOutdated, onClose]);

  async function save(text: string): Promise<string | null> {
    const refusal = text.trim() === before ? null : await say({ kind: 'repair', text, basedOn: base?.id ?? null });
    if (!refusal) onClose();
    return refusal;
  }

  return (
    <CurrentStep title="Edit your answer">
      <FixList fixes={fixesOf(rubric, interview)} />
      <AnswerField draftName={draftName} button="Save" seconds={null} rows={7} initial={before} onDone={save}>
        <Button variant="plain" onClick={onClose}>
          Cancel
        </Button>
      </AnswerField>
    </CurrentStep>
  );
}
