'use client';
// An answer in the learner's own words, as one conversation from top to bottom: two “what if” questions, the checks,
// the repair and the verdict.
import { type ReactNode, useEffect, useState } from 'react';
import { EnterClicksMainButton } from '#components/ui/enter-clicks-main-button.tsx';
import { Heading } from '#components/ui/screen.tsx';
import { showProgress, useEvening } from '#lib/browser/evening.ts';
import { currentStep } from '#lib/plan/shown.ts';
import { faultsOf, findingsOf, isOpen } from '#lib/practice/interview/findings.ts';
import { isFormer, progressOf } from '#lib/practice/interview/interview.ts';
import { questionOf } from '#lib/practice/interview/transcript.ts';
import { refusals } from '#lib/practice/interview/wording.ts';
import { gapById } from '#lib/practice/rubric.ts';
import { ReadAloud } from '../interviewer/read-aloud.tsx';
import { Ending, type InterviewEnding, type MockEnding } from './ending.tsx';
import { Findings } from './findings.tsx';
import { Repair } from './repair.tsx';
import { PointCheck } from './self-check.tsx';
import { type LiveInterview, type SavedInterview, useInterview } from './use-interview.ts';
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
  const current = checks.find(({ point }) => point.id === changing) ?? checks.find(isOpen);

  function step(): ReactNode {
    if (question !== null) return <OpenWhatIf key={question} live={live} question={question} />;
    const disputed = faultsOf(rubric, interview).some(({ gap }) => gap === changing) && gapById(rubric, changing!);
    if (disputed) return <Objection key={disputed.id} live={live} gap={disputed} onClose={() => change(undefined)} />;
    if (current) {
      const { point } = current;
      const lead =
        interview.repair || changing
          ? 'Check again'
          : `Check your details, ${checks.indexOf(current) + 1} of ${checks.length}`;
      return <PointCheck key={point.id} live={live} point={point} lead={lead} onChecked={() => change(undefined)} />;
    }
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
      {step()}
      {mock && question && <ReadAloud text={question} />}
      <noscript>
        <p className="mt-4">
          The next steps need JavaScript. <a href={`/practice/${questionId}/model`}>Read the strong answer</a>
        </p>
      </noscript>
    </article>
  );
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
