'use client';
// An answer in the learner's own words, as one conversation from top to bottom: two “what if” questions, the checks,
// the repair and the verdict.
import { Fragment, type ReactNode, useEffect, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { Heading } from '#components/ui/screen.tsx';
import { showProgress, useEvening } from '#lib/browser/evening.ts';
import { currentStep } from '#lib/plan/shown.ts';
import {
  faultsOf,
  findingsOf,
  isContested,
  isOpen,
  isUndecided,
  type PointFinding,
} from '#lib/practice/interview/findings.ts';
import { isFormer, progressOf } from '#lib/practice/interview/interview.ts';
import { readingOf } from '#lib/practice/interview/own-words.ts';
import { questionOf } from '#lib/practice/interview/transcript.ts';
import { refusals } from '#lib/practice/interview/wording.ts';
import type { OfferedModel } from '#lib/practice/model/service.ts';
import { gapById } from '#lib/practice/rubric.ts';
import { ReadAloud } from '../interviewer/read-aloud.tsx';
import { ConsentLine, ConsentStep, useConsent } from './consent.tsx';
import { Ending, type InterviewEnding, type MockEnding } from './ending.tsx';
import { Findings } from './findings.tsx';
import { ReadingStep } from './reading-step.tsx';
import { Repair } from './repair.tsx';
import { RereadStep, SecondOpinion } from './second-opinion.tsx';
import { PointCheck } from './self-check.tsx';
import { type LiveInterview, type SavedInterview, useInterview } from './use-interview.ts';
import { type ReadingState, useReading } from './use-reading.ts';
import { Objection, OpenWhatIf, Transcript } from './what-ifs.tsx';

export function SpokenInterview({ saved, ending }: { saved: SavedInterview; ending: InterviewEnding }): ReactNode {
  return <Conversation live={useInterview(saved)} ending={ending} />;
}

/** A mock's `opening` stands above the answer. */
type Props = { live: LiveInterview; ending: InterviewEnding; mock?: MockEnding & { readonly opening: ReactNode } };

export function Conversation({ live, ending, mock }: Props): ReactNode {
  const { questionId, rubric, interview, trouble, isSaved } = live;
  const stage = isFormer(interview) ? 'former' : interview.stage;
  const isTonight = useTonight(live);
  const [changing, change] = useState<string>();
  // The editor closes with the next move, also if that is saved much later.
  const [editedVersion, edit] = useState<number>();
  const question = stage === 'follow-up' ? questionOf(rubric, interview.followUps.at(-1)!) : null;
  const hasFindings = stage !== 'former' && stage !== 'follow-up';
  const checks = hasFindings ? findingsOf(rubric, interview).filter(({ state }) => state !== 'wrong') : [];
  const model = useConsent(stage === 'former' ? null : live.model);
  const needsConsent = model?.isAllowed === null && stage !== 'end';
  const reading = useReading(live, model);
  const due = useDueCheck(checks, interview.version, reading);
  const current = checks.find(({ point }) => point.id === changing) ?? due;
  const read = readingOf(interview);

  function step(): ReactNode {
    if (needsConsent) return <ConsentStep model={model} />;
    if (question !== null) return <OpenWhatIf key={question} live={live} question={question} />;
    const disputed =
      faultsOf(rubric, interview).some((fault) => fault.gap === changing && !isContested(interview, fault)) &&
      gapById(rubric, changing!);
    if (disputed) return <Objection key={disputed.id} live={live} gap={disputed} onClose={() => change(undefined)} />;
    if (current) {
      const { point } = current;
      const left = checks.filter((one) => one === current || !one.read || one.own || isOpen(one) || isUndecided(one));
      const isAgain = current.read ? current.own : interview.repair || changing;
      const count = changing ? '' : `, ${left.indexOf(current) + 1} of ${left.length}`;
      const lead = isAgain ? 'Check again' : `Check your details${count}`;
      return (
        <PointCheck
          key={point.id}
          live={live}
          point={point}
          lead={lead}
          canCancel={current !== due}
          onClose={() => change(undefined)}
        />
      );
    }
    if (model && reading.isAwaited) return <ReadingStep name={model.name} onGoOn={reading.goOn} />;
    if (reading.awaitsChat) return <RereadStep live={live} prompt={ending.prompt} onSkip={reading.goOn} />;
    if (stage === 'repair' || editedVersion === interview.version) return <Repair live={live} />;
    return (
      <Ending {...ending} live={live} mock={mock} isTonight={isTonight} onRepair={() => edit(interview.version)} />
    );
  }

  return (
    <article className="page" data-saved={isSaved} data-stage={stage}>
      <EnterClicksMainButton />
      <Heading isLong isOpening>
        {ending.asks}
      </Heading>
      {mock?.opening}
      <Transcript live={live} />
      {hasFindings && <Findings live={live} current={current?.point.id} onChange={change} />}
      <p role="status" className={trouble ? 'my-3 border-l-2 border-ink pl-3' : ''}>
        {trouble && refusals[trouble]}
      </p>
      {model && (
        <p role="status" className="text-sm text-muted wrap-anywhere not-empty:my-3">
          {hasFindings && statusOf(model, reading)}
        </p>
      )}
      {/* A pasted reply starts the step again, which brings it into view. */}
      <Fragment key={read?.model === null ? JSON.stringify(read) : ''}>{step()}</Fragment>
      {mock && question && !needsConsent && <ReadAloud text={question} />}
      {hasFindings && !needsConsent && !reading.isAwaited && !reading.awaitsChat && (
        <SecondOpinion live={live} prompt={ending.prompt} />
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

/** The next check. If a late reading fills in the one on the screen, it stays there until the next move. */
function useDueCheck(
  checks: readonly PointFinding[],
  version: number,
  { isPending, isAwaited, awaitsChat, isLate }: ReadingState,
): PointFinding | undefined {
  const [shown, setShown] = useState<{ readonly id: string; readonly version: number }>();
  if (isAwaited || awaitsChat) return undefined;
  if (shown?.version === version) return checks.find(({ point }) => point.id === shown.id);
  const due = checks.find((one) => isOpen(one) || (isUndecided(one) && !isLate));
  if (due && isPending) setShown({ id: due.point.id, version });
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
