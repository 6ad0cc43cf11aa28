// What is known about a point: after its pick, and in the list under the verdict.
import { type ReactNode, useState } from 'react';
import { MissButton } from '#components/sync/miss-button.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { Button } from '#components/ui/button.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { sentenceAfterPick } from '#lib/practice/interview/designs.ts';
import { isMissed, isSettled, type PointFinding, standingIn } from '#lib/practice/interview/findings.ts';
import type { SeenFinding } from '#lib/practice/interview/interview.ts';
import { picksOn } from '#lib/practice/interview/picks.ts';
import type { WholeAnswer } from '#lib/practice/template/whole-answer.ts';
import { PickedWay } from '../picked-way.tsx';
import type { LiveInterview } from './use-interview.ts';

export type PointProps = {
  live: LiveInterview;
  answers: readonly WholeAnswer[];
  finding: PointFinding;
  onChange: () => void;
};

const asLink = { variant: 'plain', size: 'small', className: 'px-0!' } as const;
const quoteClass = 'font-serif text-base/snug text-muted';

/** `isBrief` leaves out the sentence to say. */
export function PointFeedback({
  live,
  answers,
  finding,
  onChange,
  isBrief,
}: PointProps & { isBrief?: boolean }): ReactNode {
  const { questionId, rubric, interview } = live;
  const { point, state, pick, read, isRead, isExpected, faults, flaw, omission } = finding;
  const latest = picksOn(interview, point).at(-1);
  return (
    <div className="mt-2 max-w-[46rem] space-y-2.5 wrap-anywhere">
      {!isRead && latest?.result !== pick?.result && (
        <p>Your earlier pick still counts, because you had seen the answer.</p>
      )}
      {pick?.way?.flaw && <PickedWay says={pick.way.says} flaw={pick.way.flaw} />}
      {faults.map(({ gap, label, correction, seen, isDismissed }) => (
        <Found
          key={gap}
          live={live}
          by="Found by the site:"
          text={label === pick?.way?.flaw ? 'the same flaw.' : `${label} ${correction}`}
          seen={seen}
          isDismissed={isDismissed}
        >
          <MissButton
            miss={{ kind: gap === point.id ? 'point' : 'follow-up', id: gap, of: questionId }}
            label={label}
          />
        </Found>
      ))}
      {flaw && (
        <Found
          live={live}
          by={`${flaw.isSure ? 'Found' : 'Suspected'} by ${flaw.reader}:`}
          text={flaw.breakingCase}
          {...flaw}
        />
      )}
      {omission && <Found live={live} by="Not found in your words." text={point.case} {...omission} />}
      {state === 'missing' && !omission && (
        <p>
          <b className="font-medium">Without it:</b> <InlineCode text={point.case} />
        </p>
      )}
      {read?.engineCase && <p>{read.engineCase}</p>}
      {isRead && state === 'right' && <p className={quoteClass}>“{read?.quote}”</p>}
      {state === 'other' && <p>Your AI chat can read it: use “Copy for a second opinion” below.</p>}
      {!isBrief && (
        <p className="font-serif text-lg/snug">
          <b className="font-sans text-[0.9375rem] font-[600]">
            {state === 'other' || state === 'no-lock' ? 'One right way:' : 'Say:'}
          </b>{' '}
          <InlineCode text={sentenceAfterPick(rubric, interview, answers, point)} />
        </p>
      )}
      <p className="text-[0.9375rem]">
        <b className="font-[600]">The detail:</b> <InlineCode text={point.detail} />
      </p>
      <p className="flex items-center gap-x-4" {...pressOnce}>
        {isExpected && (!isRead || isSettled(finding)) && (
          <Button {...asLink} onClick={onChange}>
            {pick || isRead ? 'Mine was different' : 'Pick my way'}
          </Button>
        )}
        <LessonLink {...point} />
      </p>
    </div>
  );
}

type FoundProps = {
  live: LiveInterview;
  by: string;
  text: string;
  seen: SeenFinding;
  isDismissed: boolean;
  children?: ReactNode;
};

/** Its button stays after the press, so that it keeps the focus. */
function Found({ live: { interview, press }, by, text, seen, isDismissed, children }: FoundProps): ReactNode {
  const action = interview.repairs.length > 0 ? 'I fixed this, or disagree' : 'I disagree';
  return (
    <div className="border-l-2 border-ink pl-3">
      {seen.quote && <p className={`mb-1 ${quoteClass}`}>“{seen.quote}”</p>}
      <p>
        <b className="font-[600]">{by}</b> <InlineCode text={text} />
      </p>
      <p className="flex flex-wrap items-center gap-x-4">
        <Button
          {...asLink}
          aria-disabled={isDismissed}
          onClick={() => isDismissed || press({ kind: 'dismiss', finding: seen })}
        >
          {isDismissed ? 'You dismissed this' : action}
        </Button>
        {children}
      </p>
    </div>
  );
}

const stateNames: Readonly<Record<PointFinding['state'], string>> = {
  right: 'Right',
  flawed: 'Flawed',
  missing: 'Left out',
  other: 'Not judged',
  'no-lock': 'No lock',
  open: 'Not judged',
};

/** It opens by itself for a finding in the learner's words, unless their pick has already admitted it. */
export function PointRow(props: PointProps): ReactNode {
  const { finding } = props;
  const { point, state, isRead } = finding;
  const [hasOpened, setOpened] = useState(false);
  const isAdmitted = finding.pick?.result === 'flawed';
  if (!hasOpened && standingIn(finding).some(({ of }) => of !== 'fault' || !isAdmitted)) setOpened(true);
  const name = state === 'right' && !isRead ? 'Right choice' : stateNames[state];
  // A word and not a colour, since red means a broken guarantee.
  const look = isMissed(finding) ? 'rounded-xs bg-ink px-1.5 py-px text-paper' : '';
  return (
    <Fold
      open={hasOpened}
      style={{ margin: 0 }}
      heading={
        <span>
          <InlineCode text={point.label} />
        </span>
      }
      note={<b className={`font-medium whitespace-nowrap ${look}`}>{name}</b>}
    >
      <PointFeedback {...props} />
    </Fold>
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
