// All that the learner has said in an attempt, on any device, and the drafts whose fields are gone.
import type { ReactNode } from 'react';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { chainOf } from '#lib/practice/interview/chain.ts';
import { type Interview, latestAnswerOf, repairOf, textsOf } from '#lib/practice/interview/interview.ts';
import { takesRepair } from '#lib/practice/interview/moves.ts';
import { type AskedAndReplied, competingRepairsOf, transcriptOf } from '#lib/practice/interview/transcript.ts';
import type { Rubric } from '#lib/practice/rubric.ts';
import { MockOpening } from '../mock-report/question-log.tsx';
import { ownWordsClass } from '../step.tsx';
import { UnusedDrafts } from '../unused-drafts.tsx';
import { Said, Strong } from './follow-up.tsx';
import type { LiveInterview } from './use-interview.ts';

/** Beside the follow-ups. It has no strong replies, since a learner could match the ways against them. */
export function OwnWords({ interview }: { interview: Interview }): ReactNode {
  const { text } = latestAnswerOf(interview);
  const replies = interview.replies.flatMap(({ turn }) => (turn?.text && !text.includes(turn.text) ? turn.text : []));
  if (!text && replies.length === 0) return null;
  return (
    <Fold heading="All that you said" style={{ margin: 0 }}>
      {[text || [], replies].flat().map((said, at) => (
        <p key={at} data-own-words="" className={`pb-3 ${ownWordsClass}`}>
          {said}
        </p>
      ))}
    </Fold>
  );
}

/** `gap` is that of the question whose field is on the screen. */
export function LeftDrafts({ live, gap }: { live: LiveInterview; gap: string | undefined }): ReactNode {
  const { attemptId, rubric, interview } = live;

  function hasField(name: string): boolean {
    if (name === 'repair') return takesRepair(interview);
    return (
      name === gap || chainOf(rubric, interview).some(({ whatIf, needs }) => whatIf.gap === name && needs === 'reply')
    );
  }

  return <AttemptDrafts attemptId={attemptId} interview={interview} hasField={hasField} />;
}

type DraftsProps = { attemptId: string; interview: Interview; hasField?: (name: string) => boolean };

export function AttemptDrafts({ attemptId, interview, hasField = () => false }: DraftsProps): ReactNode {
  return [attemptId, ...(interview.otherIds ?? [])].map((id) => (
    <UnusedDrafts
      key={id}
      prefix={`${id}.`}
      isUsed={(name, text) => textsOf(interview).includes(text) || (id === attemptId && hasField(name))}
    />
  ));
}

/** It opens by itself where the verdict does not show the words, or where those of two devices compete. */
export function Transcript({ live }: { live: LiveInterview }): ReactNode {
  const { rubric, interview, isUnread } = live;
  const isOpen =
    isUnread ||
    transcriptOf(rubric, interview).some(({ isLate }) => isLate) ||
    competingRepairsOf(interview).length > 0;
  return (
    <Fold
      heading={interview.repairs.length > 0 ? 'All your tries' : 'All that you said'}
      open={isOpen}
      style={{ margin: 0 }}
    >
      {interview.mock && <MockOpening mock={interview.mock} />}
      <AllSaid rubric={rubric} interview={interview} />
    </Fold>
  );
}

type SaidProps = { rubric: Rubric; interview: Interview; more?: readonly AskedAndReplied[] };

export function AllSaid({ rubric, interview, more = [] }: SaidProps): ReactNode {
  const first = interview.answer.text;
  const edited = repairOf(interview)?.text ?? first;
  const competing = competingRepairsOf(interview).filter((one) => one.text !== edited);
  const latest = [
    { question: 'You said', reply: first },
    ...transcriptOf(rubric, interview),
    ...competing.map((one) => ({ question: 'You also said this. The later answer below counts.', reply: one.text })),
    ...(edited === first && competing.length === 0 ? [] : [{ question: 'You said it again', reply: edited }]),
  ];
  const earlier = interview.repairs.filter(({ text }) => !latest.some(({ reply }) => reply === text));
  const said: readonly AskedAndReplied[] = [
    ...latest,
    ...earlier.map(({ text }) => ({ question: 'In between, you said', reply: text })),
    ...more,
  ];
  return (
    <dl className="mb-4 space-y-3">
      {said.map(({ question, reply, isLate, strong }, at) => (
        <div key={at}>
          <dt className="text-[0.9375rem] text-muted wrap-anywhere">
            <InlineCode text={question === said[at - 1]?.question && isLate ? 'You also replied' : question} />
          </dt>
          <dd>
            <Said reply={reply} />
            {isLate && (
              <p className="mt-1 text-sm text-muted">
                This reply does not count, because another window had already gone on.
              </p>
            )}
            {strong && <Strong {...strong} />}
          </dd>
        </div>
      ))}
    </dl>
  );
}
