// What was heard in the first answer, for the learner to read and correct.
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { nextGap } from '#lib/practice/interview/gaps.ts';
import { scoreOf } from '#lib/practice/interview/score.ts';
import { headingOf } from '#lib/practice/interview/wording.ts';
import { HeardText } from './heard-text.tsx';
import { Missing } from './missing.tsx';
import { Actions, Heading, MainButton } from './screen.tsx';
import type { LiveInterview } from './use-interview.ts';

export function FindingsScreen({ live, asks }: { live: LiveInterview; asks: string }) {
  const { questionId, rubric, interview, press } = live;
  return (
    <>
      <div aria-live="polite">
        <Heading>{headingOf(scoreOf(rubric, interview.answer))}</Heading>
      </div>
      <p className="mt-2 mb-6 text-lg text-muted">{asks}</p>
      <Findings live={live} />
      <Actions>
        <NextButton live={live} />
        <Anchor
          href={`/practice/${questionId}?again`}
          className={buttonClass('plain')}
          onClick={() => press({ kind: 'finish' })}
        >
          Say it again
        </Anchor>
      </Actions>
      <noscript>
        <p className="mt-4">
          The next steps need JavaScript. <a href={`/practice/${questionId}/model`}>Read the strong answer</a>
        </p>
      </noscript>
    </>
  );
}

export function Findings({ live: { rubric, interview, press } }: { live: LiveInterview }) {
  const correct = (id: string, said: boolean) => press({ kind: 'correct', id, said });
  return (
    <>
      <HeardText rubric={rubric} turn={interview.answer} onCorrect={correct} />
      <Missing rubric={rubric} turn={interview.answer} onCorrect={correct} />
    </>
  );
}

export function NextButton({ live: { rubric, interview, press } }: { live: LiveInterview }) {
  const followUp = interview.followUps.length === 0 ? 'First follow-up' : 'Next follow-up';
  return (
    <MainButton onClick={() => press({ kind: 'next' })}>
      {nextGap(rubric, interview) ? followUp : 'Attack my design'}
    </MainButton>
  );
}
