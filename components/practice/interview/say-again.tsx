// The learner says the whole answer again, with its mends folded away. No pick follows.
import { type ReactNode, useEffect, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { headingId } from '#components/ui/screen.tsx';
import { useDrafts } from '#lib/browser/drafts/use-draft.ts';
import { answerSeconds } from '#lib/practice/clock.ts';
import { repairOf } from '#lib/practice/interview/interview.ts';
import { CurrentStep } from '../step.tsx';
import { AnswerField } from './answer-field.tsx';
import type { LiveInterview } from './use-interview.ts';

type Props = {
  live: LiveInterview;
  asks: string;
  mends: readonly string[];
  /** `isSame`: it was said again without new words, so the verdict stays as it is. */
  onClose: (isSame: boolean) => void;
};

export function SayAgain({ live, asks, mends, onClose }: Props): ReactNode {
  const { attemptId, interview, say } = live;
  // Another device may save an answer while this one is open.
  const [base] = useState(repairOf(interview));
  const before = (base ?? interview.answer).text;
  const draftName = `${attemptId}.repair`;
  const hasDraft = useDrafts(draftName).length > 0;
  const isOutdated = !hasDraft && repairOf(interview)?.id !== base?.id;
  useEffect(() => {
    if (isOutdated) onClose(false);
  }, [isOutdated, onClose]);

  async function save(text: string): Promise<string | null> {
    const isNew = text !== '' && text.trim() !== before;
    const refusal = isNew ? await say({ kind: 'repair', text, basedOn: base?.id ?? null }) : null;
    if (!refusal) onClose(!isNew);
    return refusal;
  }

  return (
    <CurrentStep lead="Say the whole answer again" title={asks} titleId={headingId}>
      <AnswerField
        draftName={draftName}
        seconds={answerSeconds}
        rows={6}
        earlier={before}
        onDone={save}
        onAloud={() => save('')}
      >
        <Button variant="plain" onClick={() => onClose(false)}>
          Cancel
        </Button>
      </AnswerField>
      {mends.length > 0 && (
        <Fold heading="Show what to say" style={{ margin: '0.5rem 0 0' }}>
          <ul aria-label="What to say" className="mt-2 mb-3 list-disc space-y-1 pl-5 text-[0.9375rem] wrap-anywhere">
            {[...new Set(mends)].map((mend) => (
              <li key={mend}>
                <InlineCode text={mend} />
              </li>
            ))}
          </ul>
        </Fold>
      )}
    </CurrentStep>
  );
}
