// The end of the conversation: the verdict with what is folded beside it, and the way on.
import { useRouter } from 'next/navigation';
import type { ReactNode } from 'react';
import { Figure } from '#components/diagram/figure.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { Button } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Actions, MainButton } from '#components/ui/screen.tsx';
import type { Figure as Shown } from '#lib/diagram/diagram.ts';
import { cluesOf } from '#lib/practice/interview/designs.ts';
import { takesRepair } from '#lib/practice/interview/moves.ts';
import { readerOfLatest } from '#lib/practice/interview/own-words.ts';
import { counted } from '#lib/practice/interview/wording.ts';
import { nearestAnswer, type WholeAnswer } from '#lib/practice/template/whole-answer.ts';
import { judgedAnswerOf } from '#lib/practice/verdict/judged.ts';
import { fixesOf } from '#lib/practice/verdict/needs.ts';
import { canCheckUnjudged, isUnproven, standingAfter, unlearntIn } from '#lib/practice/verdict/ready.ts';
import { missedIn } from '#lib/practice/verdict/score.ts';
import { limitsOf } from '#lib/practice/verdict/wording.ts';
import { MockExtras } from '../mock-report/mock-extras.tsx';
import { CurrentStep } from '../step.tsx';
import { Onward } from '../verdict/onward.tsx';
import { LessonLink, limitsLink, Quote, type VerdictActions } from '../verdict/parts.tsx';
import { Verdict } from '../verdict/verdict.tsx';
import { AnswerText, RightWords } from '../whole-answer.tsx';
import { OutlineAttack } from './outline-attack.tsx';
import { ReadingFolds } from './reading-folds.tsx';
import { SecondOpinion } from './second-opinion.tsx';
import { Transcript } from './transcript.tsx';
import type { LiveInterview } from './use-interview.ts';

export type InterviewEnding = {
  readonly title: string;
  readonly asks: string;
  readonly prompt: string;
  readonly answers: readonly WholeAnswer[];
  readonly figure: Shown;
  /** The exercise in code that a mock leads to. */
  readonly puzzle: string | undefined;
};

type Props = InterviewEnding & {
  live: LiveInterview;
  isTonight: boolean;
  /** Just now, and without new words. */
  isSaidAgain: boolean;
  onRead: () => void;
  onSayAgain: () => void;
  onChange: (pointId: string) => void;
};

export function Ending(props: Props): ReactNode {
  const { live, prompt, answers, figure, puzzle, isTonight, onChange, onRead, onSayAgain } = props;
  const { questionId, rubric, interview, outlook, press } = live;
  const answer = judgedAnswerOf(rubric, interview);
  const unlearnt = unlearntIn(rubric, interview, answer);
  const hasFix = fixesOf(answer).length > 0;
  // A guess that the design breaks must not contradict right picks on what decides it.
  const mayBreak = fixesOf(answer).some(({ decides }) => decides > 0);
  const cards = counted(interview.cards?.length ?? 0, 'card');
  const nearest = nearestAnswer(answers, cluesOf(rubric, interview));
  const missed = missedIn(rubric, interview);
  const limits = limitsOf(answer, readerOfLatest(interview));
  const actions: VerdictActions = {
    reply: ({ id }, said) =>
      press({ kind: 'dismiss', finding: { of: said === false ? 'denied' : 'unheard', gap: id, quote: said || '' } }),
    disagree: ({ id, suspicion }) =>
      press({ kind: 'dismiss', finding: { of: 'flaw', gap: id, quote: suspicion?.quote ?? '' } }),
    changePick: ({ id }) => onChange(id),
  };
  return (
    <Verdict
      {...{ questionId, answer, actions }}
      standing={standingAfter(rubric, interview, outlook)}
      news={props.isSaidAgain && 'That try had no new words to check.'}
      onward={<WayOn {...props} hasFix={hasFix} />}
      limits={
        answer.text ? (
          <SecondOpinion live={live} prompt={prompt} limits={limits} onRead={onRead} />
        ) : (
          <>
            {limits}{' '}
            <Button {...limitsLink} onClick={onSayAgain}>
              Type or dictate it
            </Button>
          </>
        )
      }
    >
      <ReadingFolds live={live} />
      {unlearnt.length > 0 && (
        <Fold heading="New to you" note={counted(unlearnt.length, 'topic')} style={{ margin: 0 }}>
          <div className="space-y-3 pb-3">
            {unlearnt.map((point) => (
              <Quote key={point.id} label={<InlineCode text={point.label} />} text={point.advice}>
                <LessonLink {...point} />
              </Quote>
            ))}
          </div>
        </Fold>
      )}
      {interview.mock && <MockExtras mock={interview.mock} puzzle={puzzle!} />}
      <Fold heading="A strong answer" style={{ margin: 0 }}>
        <AnswerText
          answer={nearest}
          show={(blank) => <RightWords blank={blank} isMissed={missed.some(({ id }) => blank.points.includes(id))} />}
        />
        {nearest === answers[0] && <Figure figure={figure} />}
        <p className="question-links">
          <Anchor href={`/practice/${questionId}/model`}>Sources</Anchor>
          {!isTonight && <Anchor href="/cheat-sheet">Cheat sheet</Anchor>}
        </p>
      </Fold>
      <Transcript live={live} />
      {mayBreak && <OutlineAttack live={live} />}
      {cards && <p className="mt-4 text-sm text-muted">Added to your cards: {cards}.</p>}
    </Verdict>
  );
}

/** Unread words may change the verdict or open a pick, so this has no verdict and no strong answer. */
export function UnreadEnding(props: Props): ReactNode {
  return (
    <>
      <CurrentStep title="Your result needs the network">
        <p className="mt-1 max-w-[46rem]">
          The site has not checked your latest words yet. They are sent when the server can be reached, and your result
          then appears on this page. You can go on meanwhile.
        </p>
      </CurrentStep>
      <Transcript live={props.live} />
      <WayOn {...props} hasFix={false} />
    </>
  );
}

/** An evening has minutes for one more try. Where another try could not count, it is a new answer. */
function WayOn({ live, isTonight, isSaidAgain, hasFix, onSayAgain }: Props & { hasFix: boolean }): ReactNode {
  const { questionId, rubric, interview, outlook, isSaved, press } = live;
  const { stage, mock, repairs } = interview;
  const router = useRouter();
  // Its question has lost the points that were still open. Its waiting moves must be saved first.
  if (stage !== 'end')
    return (
      <Actions>
        <MainButton onClick={() => isSaved && press({ kind: 'continue' })}>
          {isSaved ? 'Finish this answer' : 'Saving…'}
        </MainButton>
      </Actions>
    );
  const step = mock ? ({ kind: 'mock' } as const) : ({ kind: 'answer', id: questionId } as const);
  const isUnjudged = judgedAnswerOf(rubric, interview).points.some(({ result }) => result === 'other');
  const needsPicks = (isUnjudged && !canCheckUnjudged(interview, outlook)) || isUnproven(interview);
  const isNewAnswer = !takesRepair(interview) || (!hasFix && (needsPicks || !(outlook.isOfToday || mock)));
  return (
    <Onward
      step={isTonight ? step : undefined}
      next={mock ? ['/practice/mock', 'Another mock'] : ['/practice', 'Back to Practice']}
      isNewAnswer={isNewAnswer}
      leadsAgain={hasFix ? !isSaidAgain && !(isTonight && repairs.length > 0) : isUnjudged && !isTonight && !mock}
      onSayAgain={isNewAnswer ? () => router.push(`/practice/${questionId}?again`) : onSayAgain}
    />
  );
}
