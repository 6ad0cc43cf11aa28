// The “what if” questions with the learner's replies and strong ones. No reply is judged.

import { type ReactNode, useEffect, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { repliesTo, type WhatIf } from '#lib/practice/interview/interview.ts';
import { firstReadingOf } from '#lib/practice/interview/own-words.ts';
import { type AskedAndReplied, questionOf, type StrongReply } from '#lib/practice/interview/transcript.ts';
import { AnswerField } from './answer-field.tsx';
import { CurrentStep, ownWordsClass } from './step.tsx';
import type { LiveInterview } from './use-interview.ts';

export function Said({ reply }: Pick<AskedAndReplied, 'reply'>): ReactNode {
  return (
    <p className={`mt-1 border-l-2 border-line pl-3 ${reply ? ownWordsClass : 'text-muted'}`}>{reply ?? 'Skipped'}</p>
  );
}

export function Strong({ text, writer }: StrongReply): ReactNode {
  return (
    <p className="mt-3 max-w-[46rem] font-serif text-lg/snug wrap-anywhere">
      <b className="font-sans text-[0.9375rem] font-[600]">
        {writer ? `A reply by ${writer}, not reviewed:` : 'A strong reply:'}
      </b>{' '}
      <InlineCode text={text} />
    </p>
  );
}

/** `reply` is set once the learner has replied in this tab, and is null after a skip. */
export type ShownWhatIf = { readonly whatIf: WhatIf; readonly isSending?: boolean; readonly reply?: string | null };

/** The open question. One that is answered in another window stays while something is typed for it. */
export function useShownWhatIf(
  open: WhatIf | undefined,
  hasDraft: (gap: string) => boolean,
): readonly [ShownWhatIf | undefined, (next: ShownWhatIf | undefined) => void] {
  const [shown, show] = useState<ShownWhatIf | undefined>(open && { whatIf: open });
  const isInUse = shown && (shown.isSending || shown.reply !== undefined || hasDraft(shown.whatIf.gap));
  if (!isInUse && shown?.whatIf.gap !== open?.gap) show(open && { whatIf: open });
  return [shown, show];
}

type OpenProps = ShownWhatIf & { live: LiveInterview; onChange: (next: ShownWhatIf) => void };

export function OpenWhatIf({ live, whatIf, isSending, onChange }: OpenProps): ReactNode {
  const { attemptId, rubric, interview, press, say } = live;
  const { whatIfs } = interview;
  const to = whatIf.gap;
  const about = { to, ...(firstReadingOf(interview) && { isRead: true as const }) };
  const place = to === interview.replacedWhatIf?.gap ? 1 : whatIfs.findIndex(({ gap }) => gap === to);
  const count = whatIfs.length > 1 ? `, ${place + 1} of ${whatIfs.length}` : '';
  const isAnswered = !isSending && repliesTo(interview, to).length > 0;
  // What has arrived from the other window pushes the field down.
  useEffect(() => {
    if (isAnswered) document.querySelector('[data-current]')?.scrollIntoView({ block: 'end' });
  }, [isAnswered]);

  async function reply(text: string): Promise<string | null> {
    onChange({ whatIf, isSending: true });
    const refusal = await say({ kind: 'say', ...about, text });
    onChange(refusal ? { whatIf } : { whatIf, reply: text.trim() });
    return refusal;
  }

  function skip(): void {
    if (isSending) return;
    if (!isAnswered) press({ kind: 'next', ...about });
    onChange({ whatIf, reply: null });
  }

  return (
    <CurrentStep lead={`What if${count}`} title={<InlineCode text={questionOf(rubric, whatIf)} />}>
      <AnswerField
        draftName={`${attemptId}.${to}`}
        label="Your reply"
        button="Reply"
        seconds={null}
        rows={3}
        news={
          isAnswered && 'You answered or skipped this in another window. If you reply here, this reply is kept too.'
        }
        onDone={reply}
      >
        <Button variant="plain" {...pressOnce} onClick={skip}>
          Skip
        </Button>
      </AnswerField>
    </CurrentStep>
  );
}

/** `isOtherDesign`: the rubric's replies are written for another tool than the learner's. */
type AfterReplyProps = AskedAndReplied & { isOtherDesign: boolean; onNext: () => void };

/** A long reply scrolls by itself, so that the strong one stays in view. */
export function AfterReply({ question, reply, strong, isOtherDesign, onNext }: AfterReplyProps): ReactNode {
  return (
    <CurrentStep title={<InlineCode text={question} />} onNext={onNext}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it */}
      <section aria-label="You replied" tabIndex={0} className="max-h-[22svh] overflow-y-auto">
        <Said reply={reply} />
      </section>
      {strong && <Strong {...strong} />}
      {strong && !strong.writer && isOtherDesign && (
        <p className="mt-1 text-sm text-muted">It is written for the usual design. Yours may need another reply.</p>
      )}
    </CurrentStep>
  );
}
