// The end of the conversation: the verdict and who gave it, the nearest reviewed answer, and the way on.
import type { ReactNode } from 'react';
import { Figure } from '#components/diagram/figure.tsx';
import { StepEnd } from '#components/plan/step-end.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { Button, buttonClass } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Actions, MainButton, MainLink } from '#components/ui/screen.tsx';
import type { Figure as Shown } from '#lib/diagram/diagram.ts';
import { cluesOf } from '#lib/practice/interview/designs.ts';
import { findingsOf } from '#lib/practice/interview/findings.ts';
import { isFormer } from '#lib/practice/interview/interview.ts';
import { takesRepair } from '#lib/practice/interview/moves.ts';
import { readerOf, readingOf } from '#lib/practice/interview/own-words.ts';
import { counted } from '#lib/practice/interview/wording.ts';
import { nearestAnswer, type WholeAnswer } from '#lib/practice/template/whole-answer.ts';
import { missedIn } from '#lib/practice/verdict/score.ts';
import { verdictOf } from '#lib/practice/verdict/verdict.ts';
import { AnswerText, RightWords } from '../whole-answer.tsx';
import { LessonLink, PointRow } from './findings.tsx';
import { FormerResults } from './former-results.tsx';
import { OutlineAttack } from './outline-attack.tsx';
import { Part } from './part.tsx';
import { CurrentStep } from './step.tsx';
import type { LiveInterview } from './use-interview.ts';
import { Strong } from './what-ifs.tsx';

export type InterviewEnding = {
  readonly asks: string;
  readonly prompt: string;
  readonly answers: readonly WholeAnswer[];
  readonly figure: Shown;
};

/** A mock's own verdict, and what follows it. */
export type MockEnding = { readonly heading: string; readonly report: ReactNode; readonly more?: ReactNode };

type Props = InterviewEnding & {
  live: LiveInterview;
  mock: MockEnding | undefined;
  isTonight: boolean;
  onRepair: () => void;
  onChange: (pointId: string) => void;
};

export function Ending({ live, mock, answers, figure, isTonight, onRepair, onChange }: Props): ReactNode {
  const { questionId, rubric, interview } = live;
  const { heading, basis, unlearnt } = verdictOf(rubric, interview);
  // Only a former attempt shows a verdict before its end, and a strong answer would give its picks away.
  const isFinished = interview.stage === 'end';
  const cards = counted(interview.cards?.length ?? 0, 'card');
  const reading = readingOf(interview);
  const nearest = nearestAnswer(answers, cluesOf(rubric, interview));
  const missed = missedIn(rubric, interview);
  return (
    <>
      <CurrentStep title={mock?.heading ?? heading}>
        <div data-verdict="" aria-live="polite" className="mt-1">
          {mock?.report ?? basis}
        </div>
        {isFormer(interview) ? (
          <FormerResults live={live} />
        ) : (
          <ul aria-label="Findings" className="mt-3 text-[0.9375rem]">
            {findingsOf(rubric, interview).map((finding) => (
              <li key={finding.point.id}>
                <PointRow live={live} answers={answers} finding={finding} onChange={() => onChange(finding.point.id)} />
              </li>
            ))}
          </ul>
        )}
      </CurrentStep>
      {isFinished && (
        <StrongAnswer isTonight={isTonight}>
          <AnswerText
            answer={nearest}
            show={(blank) => <RightWords blank={blank} isMissed={missed.some(({ id }) => blank.points.includes(id))} />}
          />
        </StrongAnswer>
      )}
      <p className="mb-3 flex flex-wrap items-center gap-x-4 text-sm">
        {takesRepair(interview) && (
          <Button size="small" onClick={onRepair}>
            Edit my answer
          </Button>
        )}
        <Anchor href={`/practice/${questionId}/model`} className="py-3">
          Sources
        </Anchor>
        {!isTonight && (
          <Anchor href="/cheat-sheet" className="py-3">
            Cheat sheet
          </Anchor>
        )}
      </p>
      {unlearnt.length > 0 && (
        <Part title="New to you" className="mb-4">
          {unlearnt.map((point) => (
            <p key={point.id}>
              <InlineCode text={point.advice} /> <LessonLink {...point} />
            </p>
          ))}
        </Part>
      )}
      {reading?.whatIf &&
        reading.whatIfReply &&
        !interview.whatIfs.some(({ question }) => question === reading.whatIf) && (
          <Part title="They may ask next" className="mb-4">
            <p className="wrap-anywhere">
              <InlineCode text={reading.whatIf} />
            </p>
            <Strong text={reading.whatIfReply} writer={readerOf(reading)} />
          </Part>
        )}
      {mock?.more}
      {isFinished && nearest === answers[0] && (
        <Fold heading="On the whiteboard" note={null} style={{ margin: 0 }}>
          <Figure figure={figure} />
        </Fold>
      )}
      {interview.formerFormat !== 1 && <OutlineAttack live={live} />}
      {cards && <p className="mt-4 text-sm text-muted">Added to your next review: {cards}.</p>}
      <Onward live={live} isTonight={isTonight} />
    </>
  );
}

/** An evening folds it, because the picks have shown its sentences and the evening ends on a whole answer. */
function StrongAnswer({ isTonight, children }: { isTonight: boolean; children: ReactNode }): ReactNode {
  const title = 'A strong answer';
  return isTonight ? (
    <Fold heading={<h2>{title}</h2>} note={null} style={{ margin: '0 0 0.75rem' }}>
      {children}
    </Fold>
  ) : (
    <Part title={title} className="mb-2">
      {children}
    </Part>
  );
}

/** Unread words may change the verdict or open a pick, so this has no verdict and no strong answer. */
export function UnreadEnding({ live, isTonight, onRepair }: Pick<Props, 'live' | 'isTonight' | 'onRepair'>): ReactNode {
  return (
    <>
      <CurrentStep title="Your result needs the network">
        <p className="mt-1 max-w-[46rem]">
          The site has not checked your latest words yet. They are sent when the server can be reached, and your result
          then appears on this page. You can go on meanwhile.
        </p>
        {takesRepair(live.interview) && (
          <Button size="small" className="mt-3" onClick={onRepair}>
            Edit my answer
          </Button>
        )}
      </CurrentStep>
      <Onward live={live} isTonight={isTonight} />
    </>
  );
}

function Onward({ live, isTonight }: Pick<Props, 'live' | 'isTonight'>): ReactNode {
  const { questionId, isSaved, press } = live;
  const { stage, mock } = live.interview;
  // Its waiting moves must be saved first.
  if (stage !== 'end')
    return (
      <Actions>
        <MainButton onClick={() => isSaved && press({ kind: 'continue' })}>
          {isSaved ? 'Finish this answer' : 'Saving…'}
        </MainButton>
      </Actions>
    );
  if (isTonight) return mock ? <StepEnd kind="mock" isMain /> : <StepEnd kind="answer" id={questionId} isMain />;
  return (
    <Actions>
      <MainLink href="/practice">All questions</MainLink>
      <Anchor href={mock ? '/practice/mock' : `/practice/${questionId}?again`} className={buttonClass('plain')}>
        {mock ? 'Another mock' : 'Say it again'}
      </Anchor>
    </Actions>
  );
}
