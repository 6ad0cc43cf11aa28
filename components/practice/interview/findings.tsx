// The findings: the faults that rules have read, and a row for each point that the learner has checked. The next
// check follows them.
import type { ReactNode } from 'react';
import { MissButton } from '#components/sync/miss-button.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import {
  findingsOf,
  isSettled,
  namedFaultsOf,
  objectionTo,
  type PointFinding,
  type ReadFault,
} from '#lib/practice/interview/findings.ts';
import { sentenceOfWay } from '#lib/practice/rubric.ts';
import { ownWordsClass } from './step.tsx';
import type { LiveInterview } from './use-interview.ts';

const stateNames: Partial<Record<PointFinding['state'], string>> = {
  yes: 'Yes',
  no: 'No',
  unsure: 'Not sure',
  missing: 'Not said',
  'no-lock': 'No lock',
};

/** `current` is the id of the point that is being checked. `onChange` gets a point's id, or a fault's gap. */
type Props = { live: LiveInterview; current: string | undefined; onChange: (id: string) => void };

export function Findings({ live, current, onChange }: Props): ReactNode {
  const { rubric, interview } = live;
  const checked = findingsOf(rubric, interview).filter(({ point, state }) => stateNames[state] && point.id !== current);
  return (
    <ul aria-label="Findings" aria-live="polite" className="text-[0.9375rem]">
      {namedFaultsOf(rubric, interview).map((fault) => (
        <li key={`fault ${fault.gap}`} data-failed="" className="border-t border-line pt-3">
          <Fault fault={fault} live={live} onObject={() => onChange(fault.gap)} />
        </li>
      ))}
      {checked.map((finding) => {
        const { point, state } = finding;
        const hasFailed = !isSettled(finding);
        return (
          <li key={point.id} data-failed={hasFailed ? '' : undefined} className="border-t border-line">
            <p className="flex items-center gap-2">
              <span className="grow py-1.5">
                <Badge text={stateNames[state]!} isLoud={hasFailed} /> <InlineCode text={point.label} />
              </span>
              <Button
                variant="plain"
                size="small"
                className="px-0!"
                aria-label={`Change: ${point.label}`}
                onClick={() => onChange(point.id)}
              >
                Change
              </Button>
            </p>
            {hasFailed && (
              <>
                <p>
                  <b className="font-medium">What can break:</b> <InlineCode text={point.case} />
                </p>
                <p className="mt-1">
                  <b className="font-medium">A right way:</b> <InlineCode text={sentenceOfWay(point, point.ways[0]!)} />
                </p>
                <LessonLink {...point} />
              </>
            )}
          </li>
        );
      })}
    </ul>
  );
}

/** A word and not a colour, since red means a broken guarantee. */
function Badge({ text, isLoud }: { text: string; isLoud: boolean }): ReactNode {
  const look = isLoud ? 'bg-ink text-paper' : 'border border-muted';
  return <b className={`mr-1 rounded-xs px-1.5 py-px font-medium whitespace-nowrap ${look}`}>{text}</b>;
}

type FaultProps = { fault: ReadFault; live: LiveInterview; onObject: () => void };

function Fault({ fault, live: { questionId, interview }, onObject }: FaultProps): ReactNode {
  const objection = objectionTo(interview, fault);
  const { gap, point, label, correction, evidence } = fault;
  return (
    <>
      {evidence[0] && <p className={`mb-1 text-muted ${ownWordsClass}`}>“{evidence[0].text}”</p>}
      <p>
        <Badge text={objection ? 'You disagree' : 'Wrong'} isLoud /> <InlineCode text={`${label} ${correction}`} />
      </p>
      {!interview.repair && (
        <p className="mt-1 text-muted">Misread? Reword it in your repair, or disagree after that.</p>
      )}
      {objection && <p className="mt-1 text-muted wrap-anywhere">You replied: “{objection}”</p>}
      <p className="flex flex-wrap items-center gap-x-4">
        {interview.repair && !objection && (
          <Button variant="plain" size="small" className="px-0!" onClick={onObject}>
            I disagree
          </Button>
        )}
        <LessonLink {...fault} />
        <MissButton miss={{ kind: gap === point ? 'point' : 'follow-up', id: gap, of: questionId }} label={label} />
      </p>
    </>
  );
}

export function LessonLink({ label, section }: { label: string; section: string }): ReactNode {
  return (
    <Anchor
      href={`/lessons/${section}`}
      aria-label={`Lesson: ${label}`}
      className="inline-flex min-h-9 items-center text-sm text-muted underline underline-offset-4 hover:text-ink pointer-coarse:min-h-11"
    >
      Lesson
    </Anchor>
  );
}
