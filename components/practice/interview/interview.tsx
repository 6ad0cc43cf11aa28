'use client';
// Shows the screen for the stage that a saved interview has reached.
import { type ReactNode, useEffect, useState } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { Actions, MainButton, MainLink } from '#components/ui/screen.tsx';
import { showProgress, showStage, useEvening } from '#lib/browser/evening.ts';
import type { ShownExercise } from '#lib/node/course/code/shown-exercise.ts';
import { currentStep } from '#lib/plan/shown.ts';
import type { AttackResult } from '#lib/practice/attack/result.ts';
import { type InterviewStage, progressOf } from '#lib/practice/interview/interview.ts';
import { currentProbe } from '#lib/practice/interview/probes.ts';
import { refusals } from '#lib/practice/interview/wording.ts';
import { gapById } from '#lib/practice/rubric.ts';
import { ConfirmDesign } from '../interviewer/confirm-design.tsx';
import { ReadAloud } from '../interviewer/read-aloud.tsx';
import { AttackScreen } from './attack-screen.tsx';
import { CodeScreen } from './code-screen.tsx';
import { EndScreen, type InterviewEnding } from './end-screen.tsx';
import { FindingsScreen, NextButton, VerdictHeading } from './findings-screen.tsx';
import { FollowUpScreen, ReplyScreen } from './follow-up-screens.tsx';
import { ChangeScreen, MockFindingsScreen } from './mock-screens.tsx';
import { AttemptContext, type LiveInterview, type SavedInterview, useInterview } from './use-interview.ts';

const stageNames: Partial<Record<InterviewStage, string>> = {
  'follow-up': 'Follow-up',
  reply: 'Follow-up',
  change: 'Change',
  design: 'Your design',
  attack: 'Attack',
  code: 'Find the bug',
};
const quietLink = 'mt-4 inline-block py-3 text-sm text-muted underline underline-offset-4 hover:text-ink';

/** `exercise` is the one that ends a mock. */
type Props = { saved: SavedInterview; ending: InterviewEnding; exercise?: ShownExercise | undefined };

export function SpokenInterview({ saved, ending, exercise }: Props) {
  const live = useInterview(saved);
  const { stage, followUps, mock } = live.interview;
  const { isTonight, isRehearsal } = useTonight(live);
  const gap = gapById(live.rubric, followUps.at(-1)?.gap ?? '');
  const [result, setResult] = useState<AttackResult['kind']>();
  const hasCodeNext = stage === 'attack' && exercise !== undefined;
  const leave = () =>
    live.press({
      kind: hasCodeNext ? 'open-code' : 'finish',
      isBroken: result === 'broken',
      hasHeld: result === 'holds',
    });
  const onward = [
    mock
      ? { href: '/practice/mock', label: 'Start another mock' }
      : { href: `/practice/${live.questionId}?again`, label: 'Say it again' },
    { href: '/practice', label: 'All questions' },
  ] as const;

  const probe = stage === 'design' ? currentProbe(live.rubric, live.interview) : undefined;
  const question = stage === 'change' ? mock?.change.suppose : stage === 'follow-up' ? gap?.ask : probe?.question;

  function screen(): ReactNode {
    if (mock && stage === 'findings') return <MockFindingsScreen live={live} mock={mock} />;
    if (mock && stage === 'change') return <ChangeScreen live={live} mock={mock} />;
    if (stage === 'findings') return <FindingsScreen live={live} asks={ending.asks} isRehearsal={isRehearsal} />;
    if (stage === 'design') return <ConfirmDesign {...live} />;
    if (stage === 'end') return <EndScreen live={live} isTonight={isTonight} onward={onward} {...ending} />;
    if (stage === 'attack')
      return (
        <AttackScreen
          live={live}
          onResult={setResult}
          verdict={!mock && <VerdictHeading live={live} isOver />}
          onward={
            <MainButton onClick={leave}>
              {hasCodeNext ? 'Last question' : mock ? 'Show my result' : 'Show the strong answer'}
            </MainButton>
          }
        />
      );
    // The course has lost this exercise since the mock began.
    if (stage === 'code')
      return (
        <Actions>
          <MainButton onClick={leave}>Show my result</MainButton>
        </Actions>
      );
    // The rubric has lost this point since it was asked.
    if (!gap)
      return (
        <Actions>
          <NextButton live={live} />
        </Actions>
      );
    return stage === 'reply' ? <ReplyScreen live={live} gap={gap} /> : <FollowUpScreen live={live} gap={gap} />;
  }

  return (
    <Frame live={live} isWide={stage === 'code' || stage === 'end'}>
      {stage === 'code' && exercise ? (
        <CodeScreen live={live} exercise={exercise} finish={leave} />
      ) : (
        <div key={followUps.length}>{screen()}</div>
      )}
      {stage !== 'end' && !(isRehearsal && stage === 'findings') && (
        <button
          type="button"
          onClick={leave}
          className={`${quietLink} mr-6 group-has-data-attack-over/interview:hidden group-has-data-leaves-code/interview:hidden`}
        >
          {hasCodeNext ? 'Skip to the last question' : mock ? 'End the mock now' : 'Skip to the strong answer'}
        </button>
      )}
      {mock && stage !== 'end' && stage !== 'code' && <ReadAloud text={question ?? null} />}
    </Frame>
  );
}

/** An answer in the template has no follow-ups, so it opens with its result. */
export function TemplateResult({
  saved,
  ending,
  formHref,
}: {
  saved: SavedInterview;
  ending: InterviewEnding;
  formHref: string;
}) {
  const live = useInterview(saved);
  const onward = [
    { href: `/practice/${live.questionId}/${live.attemptId}/attack`, label: 'Attack this design' },
    { href: formHref, label: 'Change it' },
  ] as const;
  return (
    <Frame live={live} isWide>
      <EndScreen live={live} isTonight={useTonight(live).isTonight} onward={onward} {...ending} />
    </Frame>
  );
}

/** Only the attack, for an answer in the template. */
export function TemplateAttack({ saved }: { saved: SavedInterview }) {
  const live = useInterview(saved);
  const question = `/practice/${live.questionId}`;
  const onward = <MainLink href={`${question}?again`}>Say it aloud</MainLink>;
  return (
    <Frame live={live}>
      <AttackScreen live={live} onward={onward} />
      <Anchor href={`${question}/${live.attemptId}`} className={quietLink}>
        Back to your answer
      </Anchor>
    </Frame>
  );
}

/** The attack is one centred column, and wide only while it shows the design screen. */
type FrameProps = { live: LiveInterview; isWide?: boolean; children: ReactNode };

function Frame({ live: { questionId, attemptId, interview, trouble, isSaved }, isWide, children }: FrameProps) {
  useEffect(() => {
    showStage(stageNames[interview.stage] ?? null);
    return () => showStage(null);
  }, [interview.stage]);
  const message = trouble && refusals[trouble];
  return (
    <article
      className={`page group/interview ${isWide ? 'page-wide' : 'has-data-columns:max-w-6xl'}`}
      data-saved={isSaved}
    >
      <EnterClicksMainButton />
      <p role="status" className={message ? 'mb-5 border-l-2 border-ink pl-3' : ''}>
        {message}
      </p>
      <AttemptContext value={{ questionId, attemptId }}>{children}</AttemptContext>
    </article>
  );
}

/**
 * Whether this question is, or was, the current step of tonight. While it is, the bar shows the interview's progress.
 */
function useTonight({ questionId, interview }: LiveInterview): { isTonight: boolean; isRehearsal: boolean } {
  const evening = useEvening();
  const [kind, id] = interview.mock ? (['mock', ''] as const) : (['answer', questionId] as const);
  const own = evening?.steps.findLast((step) => step.kind === kind && step.id === id);
  const isCurrent = evening !== null && own !== undefined && own === evening.steps[currentStep(evening)];
  const progress = progressOf(interview);
  useEffect(() => {
    if (isCurrent) showProgress(kind, progress);
  }, [isCurrent, kind, progress]);
  return { isTonight: isCurrent || own?.state === 'done', isRehearsal: isCurrent && own.isRehearsal === true };
}
