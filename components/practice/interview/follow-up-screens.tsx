// A follow-up: first the question, then what was heard in the reply, with a strong reply.
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Actions, Heading } from '#components/ui/screen.tsx';
import { closes, isDoubtful, secondsToReply } from '#lib/practice/interview/gaps.ts';
import type { Turn } from '#lib/practice/interview/interview.ts';
import { type Gap, isAbove, isMistake, type Rubric } from '#lib/practice/rubric.ts';
import { AnswerField } from './answer-field.tsx';
import { NextButton, nextLabel } from './findings-screen.tsx';
import { HeardText } from './heard-text.tsx';
import { Part } from './part.tsx';
import { Quote } from './quote.tsx';
import { Remedies } from './remark.tsx';
import { MainTest } from './test-question.tsx';
import type { LiveInterview } from './use-interview.ts';

type Props = { live: LiveInterview; gap: Gap };

export function FollowUpScreen({ live: { attemptId, interview, press, say }, gap }: Props) {
  const mistake = interview.answer.hearing.mistakes.find(({ id }) => id === gap.id);
  return (
    <>
      <p className="mb-2 text-sm text-muted">
        Follow-up {interview.followUps.length}
        {!isMistake(gap) && isAbove(gap.level, interview.level) && ', an extra'}
      </p>
      <Quote text={mistake?.evidence[0]?.text} />
      <Heading isLong>
        <InlineCode text={gap.ask} />
      </Heading>
      <AnswerField draftName={`${attemptId}.${gap.id}`} seconds={secondsToReply} rows={6} onDone={(text) => say(text)}>
        <Button variant="plain" onClick={() => press({ kind: 'next' })}>
          Skip
        </Button>
      </AnswerField>
    </>
  );
}

export function verdictOn(rubric: Rubric, reply: Turn | null, gap: Gap): string {
  if (!reply) return 'Skipped';
  if (closes(rubric, reply, gap)) return isMistake(gap) ? 'That fixes it' : 'That answers it';
  if (isDoubtful(rubric, reply, gap)) return 'That may be it';
  return isMistake(gap) ? 'Not fixed yet' : 'Still missing';
}

export function ReplyScreen({ live, gap }: Props) {
  const { rubric, interview } = live;
  const reply = interview.followUps.at(-1)?.reply ?? null;
  const isOpen = reply !== null && isDoubtful(rubric, reply, gap);
  const options = [gap.right, ...gap.wrong].map((text) => ({ text, why: '' }));
  const strong = (
    <Part title="A strong reply" className="mt-2 border-t border-ink pt-3">
      <p className="font-serif text-[1.1875rem]/[1.6]">
        <InlineCode text={gap.reply} />
      </p>
      {!(reply && closes(rubric, reply, gap)) && (
        <p className="flex flex-wrap gap-x-4">
          <Remedies {...gap} card="follow-up" />
        </p>
      )}
    </Part>
  );
  return (
    <>
      <div aria-live="polite">
        <Heading>{verdictOn(rubric, reply, gap)}</Heading>
      </div>
      <p className="mt-2 mb-6 text-lg text-muted">
        <InlineCode text={gap.ask} />
      </p>
      {reply && <HeardText rubric={rubric} turn={reply} />}
      {reply && (isOpen || reply.picks) ? (
        <MainTest
          live={live}
          id={gap.id}
          ask="Which do you mean?"
          options={options}
          picked={reply.picks?.[gap.id]}
          onward={nextLabel(live)}
        >
          {strong}
        </MainTest>
      ) : (
        <>
          {strong}
          <Actions>
            <NextButton live={live} />
          </Actions>
        </>
      )}
    </>
  );
}
