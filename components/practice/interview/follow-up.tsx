// The interviewer's question with the field for the reply, and the strong reply to a closing question.
import { type ReactNode, useEffect, useState } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { headingId } from '#components/ui/screen.tsx';
import { chainOf } from '#lib/practice/interview/chain.ts';
import { isOpen, type PointFinding } from '#lib/practice/interview/findings.ts';
import { closingGaps, type Interview, repliesTo, type WhatIf } from '#lib/practice/interview/interview.ts';
import { firstReadingOf } from '#lib/practice/interview/own-words.ts';
import { wordsOn } from '#lib/practice/interview/said.ts';
import { type AskedAndReplied, questionOf, type StrongReply } from '#lib/practice/interview/transcript.ts';
import { CurrentStep, ownWordsClass } from '../step.tsx';
import { AnswerField } from './answer-field.tsx';
import type { LiveInterview } from './use-interview.ts';

export function Said({ reply }: Pick<AskedAndReplied, 'reply'>): ReactNode {
  if (!reply) return <p className="mt-1 border-l-2 border-line pl-3 text-muted">Nothing written</p>;
  return (
    <p data-own-words="" className={`mt-1 border-l-2 border-line pl-3 ${ownWordsClass}`}>
      {reply}
    </p>
  );
}

/** A long reply scrolls by itself, so that what follows stays in view. */
export function Replied({ reply }: { reply: string | null | undefined }): ReactNode {
  return (
    reply && (
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it
      <section aria-label="You replied" tabIndex={0} className="mt-1 max-h-[12svh] overflow-y-auto">
        <Said reply={reply} />
      </section>
    )
  );
}

export function Strong({ text, writer }: StrongReply): ReactNode {
  return (
    <p className="mt-3 max-w-[46rem] font-serif text-lg/snug wrap-anywhere">
      <b className="font-sans text-[0.9375rem] font-[600]">
        {writer ? `A reply by ${writer}, not reviewed:` : 'For comparison:'}
      </b>{' '}
      <InlineCode text={text} />
    </p>
  );
}

/** `reply` is set once the learner has replied to a closing question in this tab, and is null without text. */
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

type OpenProps = ShownWhatIf & {
  live: LiveInterview;
  /** What became of the pick before. */
  news: ReactNode;
  onChange: (next: ShownWhatIf) => void;
  onReplied: (reply: string | null) => void;
};

function introOf({ replies, picks }: Interview, gap: string, finding: PointFinding | undefined): string {
  if (closingGaps.includes(gap)) return 'One more, which we don’t judge:';
  if (replies.length + picks.length > 0) return 'Next question:';
  return finding && isOpen(finding)
    ? 'Reply. Then pick what you said from a list, and we judge that.'
    : 'The interviewer asks:';
}

export function OpenWhatIf({ live, whatIf, isSending, news, onChange, onReplied }: OpenProps): ReactNode {
  const { attemptId, rubric, interview, press, say } = live;
  const to = whatIf.gap;
  const about = { to, ...(firstReadingOf(interview) && { isRead: true as const }) };
  const isAnswered = !isSending && repliesTo(interview, to).length > 0;
  const finding = chainOf(rubric, interview).find((one) => one.whatIf.gap === to)?.finding;
  const said = finding && wordsOn(rubric, interview.answer, finding.point);
  // What has arrived from the other window can push the field down.
  useEffect(() => {
    if (isAnswered) document.querySelector('[data-current] textarea')?.scrollIntoView({ block: 'nearest' });
  }, [isAnswered]);

  async function reply(text: string): Promise<string | null> {
    onChange({ whatIf, isSending: true });
    const refusal = await say({ kind: 'say', ...about, text });
    if (refusal) onChange({ whatIf });
    else onReplied(text.trim());
    return refusal;
  }

  async function replyAloud(): Promise<null> {
    if (!isAnswered) press({ kind: 'next', ...about });
    onReplied(null);
    return null;
  }

  return (
    <CurrentStep
      lead={
        <>
          {news} {introOf(interview, to, finding)}
        </>
      }
      title={questionOf(rubric, whatIf)}
      titleId={headingId}
    >
      <AnswerField
        draftName={`${attemptId}.${to}`}
        label="Your reply"
        button="Reply"
        seconds={null}
        rows={3}
        earlier={said?.isFound ? said.text : undefined}
        news={isAnswered && 'You answered this in another window. If you reply here, this reply is kept too.'}
        onDone={reply}
        onAloud={replyAloud}
      />
    </CurrentStep>
  );
}
