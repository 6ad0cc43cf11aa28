'use client';
// An answer in the learner's own words, as one conversation: the “what if” questions, the picks and the verdict.
import { Fragment, type ReactNode, useEffect, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { Heading } from '#components/ui/screen.tsx';
import { useDrafts } from '#lib/browser/drafts/use-draft.ts';
import { showProgress, useEvening } from '#lib/browser/evening.ts';
import { currentStep } from '#lib/plan/shown.ts';
import { cluesOf } from '#lib/practice/interview/designs.ts';
import { findingsOf, isOpen, type PointFinding } from '#lib/practice/interview/findings.ts';
import { isFormer, openWhatIfOf, progressOf, stampsOf } from '#lib/practice/interview/interview.ts';
import { questionOf, strongReplyTo } from '#lib/practice/interview/transcript.ts';
import type { OfferedModel } from '#lib/practice/model/service.ts';
import { nearestAnswer } from '#lib/practice/template/whole-answer.ts';
import { ReadAloud } from '../interviewer/read-aloud.tsx';
import { ConsentLine, ConsentStep, useConsent } from './consent.tsx';
import { Ending, type InterviewEnding, type MockEnding, UnreadEnding } from './ending.tsx';
import { AfterPick, pieceOf, WhichIsYours } from './pick.tsx';
import { ReadingStep } from './reading-step.tsx';
import { Repair } from './repair.tsx';
import { SecondOpinion } from './second-opinion.tsx';
import { Transcript } from './transcript.tsx';
import { type LiveInterview, type SavedInterview, useInterview } from './use-interview.ts';
import { type ReadingState, useReading } from './use-reading.ts';
import { AfterReply, OpenWhatIf, useShownWhatIf } from './what-ifs.tsx';

export function SpokenInterview({ saved, ending }: { saved: SavedInterview; ending: InterviewEnding }): ReactNode {
  return <Conversation live={useInterview(saved)} ending={ending} />;
}

/** A mock's `opening` stands above the answer. */
type Props = {
  live: LiveInterview;
  ending: InterviewEnding;
  mock?: MockEnding & { readonly opening: ReactNode; readonly afterAnswer?: ReactNode };
};

/** The point whose pick the learner is changing, or whose feedback they are reading. */
type ShownPoint = { readonly id: string; readonly isPicking: boolean; readonly before?: ShownPoint | undefined };

export function Conversation({ live, ending, mock }: Props): ReactNode {
  const { questionId, attemptId, rubric, interview, isSaved, isUnread } = live;
  const stage = isFormer(interview) ? 'former' : interview.stage;
  const isTonight = useTonight(live);
  const [shown, show] = useState<ShownPoint>();
  const [isEditing, setEditing] = useState(false);
  const [pastes, setPastes] = useState(0);
  const drafts = useDrafts(`${attemptId}.`);
  const [asked, ask] = useShownWhatIf(stage === 'follow-up' ? openWhatIfOf(interview) : undefined, (gap) =>
    drafts.some(({ name }) => name === `${attemptId}.${gap}`),
  );
  const whatIf = asked?.reply === undefined ? asked?.whatIf : undefined;
  const hasFindings = stage !== 'former' && !asked;
  const findings = hasFindings ? findingsOf(rubric, interview) : [];
  const model = useConsent(stage === 'former' ? null : live.model);
  const needsConsent = model?.isAllowed === null && stage !== 'end';
  const reading = useReading(live, model);
  const due = useDuePick(findings, stampsOf(interview).length, reading);
  const current = findings.find(({ point }) => point.id === shown?.id);
  const End = isUnread ? UnreadEnding : Ending;
  const step = stepBeforeVerdict();

  function stepBeforeVerdict(): ReactNode {
    if (isEditing) return <Repair live={live} onClose={() => setEditing(false)} />;
    if (needsConsent) return <ConsentStep model={model} />;
    if (asked?.reply !== undefined)
      return (
        <AfterReply
          question={questionOf(rubric, asked.whatIf)}
          reply={asked.reply}
          strong={strongReplyTo(rubric, asked.whatIf)}
          isOtherDesign={nearestAnswer(ending.answers, cluesOf(rubric, interview)) !== ending.answers[0]}
          onNext={() => ask(undefined)}
        />
      );
    if (asked) return <OpenWhatIf key={asked.whatIf.gap} live={live} {...asked} onChange={ask} />;
    const finding = current ?? due;
    if (finding) return pickStep(finding);
    return model && reading.isAwaited && <ReadingStep name={model.name} onGoOn={reading.goOn} />;
  }

  function afterPaste(): void {
    show(undefined);
    setEditing(false);
    setPastes(pastes + 1);
  }

  function pickStep(finding: PointFinding): ReactNode {
    const { point } = finding;
    const { id } = point;
    if (current?.pick && !shown?.isPicking)
      return (
        <AfterPick
          live={live}
          answers={ending.answers}
          finding={finding}
          onChange={() => show({ id, isPicking: true, before: shown })}
          onNext={() => show(undefined)}
        />
      );
    const asked = findings.filter((one) => one === finding || one.pick || isOpen(one));
    const place = shown?.isPicking
      ? { onCancel: () => show(shown.before) }
      : { pieces: asked.map((one) => (one === finding ? 'now' : pieceOf(one))) };
    return (
      <WhichIsYours key={id} live={live} point={point} {...place} onPicked={() => show({ id, isPicking: false })} />
    );
  }

  return (
    <article className="page" data-saved={isSaved} data-stage={stage}>
      <EnterClicksMainButton />
      <Heading isLong isOpening>
        {ending.asks}
      </Heading>
      {mock?.opening}
      <Transcript live={live} gap={whatIf?.gap} shows={!step ? 'all' : hasFindings ? 'own-words' : 'answer'} />
      {mock?.afterAnswer}
      <p role="status" className="text-sm text-muted not-empty:my-3">
        {isUnread && step && 'The site has not checked your latest words yet. You can go on.'}
      </p>
      {model && (
        <p role="status" className="text-sm text-muted wrap-anywhere not-empty:my-3">
          {hasFindings && statusOf(model, reading)}
        </p>
      )}
      {/* A pasted reply starts the step again, which brings it into view. */}
      <Fragment key={pastes}>
        {step || (
          <End
            {...ending}
            live={live}
            mock={mock}
            isTonight={isTonight}
            onRepair={() => setEditing(true)}
            onChange={(id) => show({ id, isPicking: true })}
          />
        )}
      </Fragment>
      {mock && whatIf && !needsConsent && <ReadAloud text={questionOf(rubric, whatIf)} />}
      {hasFindings && !needsConsent && !reading.isAwaited && (
        <SecondOpinion live={live} prompt={ending.prompt} onRead={afterPaste} />
      )}
      {model && !needsConsent && (model.isAllowed || hasFindings) && <ConsentLine model={model} />}
      <noscript>
        <p className="mt-4">
          The next steps need JavaScript. <a href={`/practice/${questionId}/model`}>Read the strong answer</a>
        </p>
      </noscript>
    </article>
  );
}

function statusOf({ name }: OfferedModel, { failure, tryAgain, isPending, isLate }: ReadingState): ReactNode {
  if (failure) {
    return (
      <>
        {failure} You go on without it.{' '}
        {tryAgain && (
          <Button variant="plain" size="small" className="px-1!" onClick={tryAgain}>
            Ask it again
          </Button>
        )}
      </>
    );
  }
  return isPending && isLate && `${name} is still reading.`;
}

/** The next pick. If a late reading settles the one on the screen, it stays there until the next move. */
function useDuePick(
  findings: readonly PointFinding[],
  moves: number,
  { isPending, isAwaited }: ReadingState,
): PointFinding | undefined {
  const [shown, setShown] = useState<{ readonly id: string; readonly moves: number }>();
  if (isAwaited) return undefined;
  if (shown?.moves === moves) return findings.find(({ point }) => point.id === shown.id);
  const due = findings.find(isOpen);
  if (due && isPending) setShown({ id: due.point.id, moves });
  return due;
}

/** Whether this question is, or was, tonight's step. While it is, the bar shows the interview's progress. */
function useTonight({ questionId, interview }: LiveInterview): boolean {
  const evening = useEvening();
  const [kind, id] = interview.mock ? (['mock', ''] as const) : (['answer', questionId] as const);
  const own = evening?.steps.findLast((step) => step.kind === kind && step.id === id);
  const isCurrent = evening !== null && own !== undefined && own === evening.steps[currentStep(evening)];
  const progress = progressOf(interview);
  useEffect(() => {
    if (isCurrent) showProgress(kind, progress);
  }, [isCurrent, kind, progress]);
  return isCurrent || own?.state === 'done';
}
