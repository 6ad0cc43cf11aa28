// The learner says the wizard's sentence from memory, and then sees both side by side. Nothing judges the words, so
// neither side has a mark or a colour.
import type { ReactNode } from 'react';
import { AnswerField } from '#components/practice/interview/answer-field.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { Actions, Heading, MainButton } from '#components/ui/screen.tsx';
import type { Recall } from '#lib/wizard/recall.ts';

type Props = {
  readonly recall: Recall;
  /** Null while the learner recalls, and empty if they only spoke. */
  readonly said: string | null;
  readonly onSaid: (text: string) => void;
  readonly onAgain: () => void;
  readonly onBack: () => void;
};

export function RecallScreens(props: Props): ReactNode {
  return (
    <article className="page max-sm:pt-3" {...pressOnce}>
      {props.said === null ? <FromMemory {...props} /> : <Comparison {...props} />}
    </article>
  );
}

function FromMemory({ recall: { draftName, question, cues }, onSaid, onBack }: Props): ReactNode {
  async function compare(text: string): Promise<null> {
    onSaid(text.trim());
    return null;
  }

  return (
    <>
      <p className="mb-1 flex items-center justify-between text-sm text-muted">
        Say it from memory
        <Button variant="plain" size="small" className="-my-3 px-0!" onClick={onBack}>
          Back to the wizard
        </Button>
      </p>
      <Heading isLong>{question}</Heading>
      {cues.length > 0 && <p className="mt-1 -mb-3 text-[0.9375rem]/snug text-muted">Your case: {cues.join(' · ')}</p>}
      <AnswerField
        draftName={`${draftName}.words`}
        seconds={null}
        rows={4}
        label="Your words"
        button="Compare"
        onDone={compare}
        onAloud={() => compare('')}
      />
    </>
  );
}

function Comparison({ recall: { sentences }, said, onAgain, onBack }: Props): ReactNode {
  return (
    <>
      <Heading isLong>Compare your words with the wizard’s</Heading>
      <p className="mt-1 mb-3 text-[0.9375rem]/snug text-muted">
        Your words are not judged here. Look for what you left out or changed.{' '}
        <span data-leads-away="">
          Then <Anchor href="/practice">practise a whole answer</Anchor>.
        </span>
      </p>
      <div className="raised-sheet grid gap-x-8 gap-y-4 sm:grid-cols-2">
        <Side title="The wizard’s words">
          {sentences.map((sentence) => (
            <p key={sentence}>
              <InlineCode text={sentence} />
            </p>
          ))}
        </Side>
        <Side title="Your words">
          {said ? (
            <p translate="no" className="whitespace-pre-wrap">
              {said}
            </p>
          ) : (
            <p className="text-muted">You said it aloud, so there is no text.</p>
          )}
        </Side>
      </div>
      <Actions>
        <MainButton onClick={onAgain}>Say it again</MainButton>
        <Button className="min-h-13" onClick={onBack}>
          Back to the wizard
        </Button>
      </Actions>
    </>
  );
}

function Side({ title, children }: { title: string; children: ReactNode }): ReactNode {
  return (
    <section aria-label={title} className="min-w-0">
      <h2 className="text-sm text-muted">{title}</h2>
      <div className="mt-1 space-y-2 font-serif text-lg/[1.4] wrap-anywhere">{children}</div>
    </section>
  );
}
