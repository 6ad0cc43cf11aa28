// All that the learner has said in an attempt, on any device, and the drafts whose fields are gone.
import type { ReactNode } from 'react';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { type Interview, isFormer, repairOf, repliesTo, textsOf, whatIfOn } from '#lib/practice/interview/interview.ts';
import { takesRepair } from '#lib/practice/interview/moves.ts';
import { type AskedAndReplied, competingRepairsOf, transcriptOf } from '#lib/practice/interview/transcript.ts';
import type { Rubric } from '#lib/practice/rubric.ts';
import { UnusedDrafts } from '../unused-drafts.tsx';
import type { LiveInterview } from './use-interview.ts';
import { Said, Strong } from './what-ifs.tsx';

/** The answer comes last, next to the ways that the learner compares it with. */
function ownWordsOf(interview: Interview, withReplies: boolean): readonly AskedAndReplied[] {
  const repair = repairOf(interview);
  const replies = interview.replies.flatMap(({ turn }) => (turn ? { question: 'You replied', reply: turn.text } : []));
  return [
    ...(withReplies && !repair ? replies : []),
    { question: 'You said', reply: (repair ?? interview.answer).text },
  ];
}

function everythingIn(rubric: Rubric, interview: Interview): readonly AskedAndReplied[] {
  const { text } = interview.answer;
  const edited = repairOf(interview)?.text ?? text;
  const competing = competingRepairsOf(interview).filter((one) => one.text !== edited);
  return [
    { question: 'You said', reply: text },
    ...transcriptOf(rubric, interview),
    ...competing.map((one) => ({ question: 'You also saved this edit. The later one below counts.', reply: one.text })),
    ...(edited === text && competing.length === 0 ? [] : [{ question: 'Your edited answer', reply: edited }]),
  ];
}

/** `gap` is that of the question whose field is on the screen. */
type Props = { live: LiveInterview; shows: 'answer' | 'own-words' | 'all'; gap: string | undefined };

/** Before the verdict it has no strong replies, since a learner could match the ways against them. */
export function Transcript({ live: { attemptId, rubric, interview }, shows, gap }: Props): ReactNode {
  const said = shows === 'all' ? everythingIn(rubric, interview) : ownWordsOf(interview, shows === 'own-words');
  const earlier = interview.repairs.filter(({ text }) => !said.some(({ reply }) => reply === text));

  function hasField(name: string): boolean {
    if (isFormer(interview)) return false;
    if (name === 'repair') return takesRepair(interview);
    return name === gap || (whatIfOn(interview, name) !== undefined && repliesTo(interview, name).length === 0);
  }

  const drafts = [attemptId, ...(interview.otherIds ?? [])].map((id) => (
    <UnusedDrafts
      key={id}
      prefix={`${id}.`}
      isUsed={(name, text) => textsOf(interview).includes(text) || (id === attemptId && hasField(name))}
    />
  ));
  return (
    <>
      {shows !== 'all' && drafts}
      <dl className="my-4 space-y-3">
        {said.map(({ question, reply, isLate, strong }, at) => (
          <div key={at}>
            <dt className="text-[0.9375rem] text-muted wrap-anywhere">
              <InlineCode text={question === said[at - 1]?.question && isLate ? 'You also replied' : question} />
            </dt>
            <dd>
              <Said reply={reply} />
              {isLate && (
                <p className="mt-1 text-sm text-muted">
                  This reply earns no points, because another window had already shown a strong reply.
                </p>
              )}
              {strong && <Strong {...strong} />}
            </dd>
          </div>
        ))}
      </dl>
      {shows === 'all' && earlier.length > 0 && (
        <Fold heading="Earlier edits" note={null} style={{ margin: 0 }}>
          <div className="space-y-3 pb-3">
            {earlier.map(({ id, text }) => (
              <Said key={id} reply={text} />
            ))}
          </div>
        </Fold>
      )}
      {shows === 'all' && drafts}
    </>
  );
}
