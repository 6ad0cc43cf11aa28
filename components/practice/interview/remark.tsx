// What the interviewer says about one finding. A pressed button stays in place, so it keeps the focus and the press can
// be undone.
import { useId } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { Gap } from '#lib/practice/interview/gaps.ts';
import { isMistake, type Mistake } from '#lib/practice/rubric.ts';
import { GapCardButton } from './gap-card-button.tsx';

export type Correct = (id: string, said: boolean) => void;

/** `said` is undefined while a doubt is open. */
type Props = { gap: Gap; sure: boolean; said: boolean | undefined; onCorrect: Correct };

const smallLink =
  'inline-flex min-h-7 items-center font-sans text-sm underline underline-offset-4 pointer-coarse:min-h-11';

export function Remark({ gap, sure, said, onCorrect }: Props) {
  if (!isMistake(gap))
    return sure ? (
      <p>
        <Met label={gap.label} />
      </p>
    ) : (
      <Doubt gap={gap} said={said} onCorrect={onCorrect} />
    );
  return (
    <div>
      {!sure && <Doubt gap={gap} said={said} onCorrect={onCorrect} />}
      {(sure || said) && (
        <>
          <Correction mistake={gap} stands={said === true} isNamed={sure} />
          <p className="flex flex-wrap gap-x-4">
            {sure && <Dispute gap={gap} words={said ? 'Disagree' : 'Undo'} onPress={() => onCorrect(gap.id, !said)} />}
            <LessonLink gap={gap} />
            {said && <GapCardButton kind="follow-up" gap={gap} />}
          </p>
        </>
      )}
    </div>
  );
}

export function Met({ label }: { label: string }) {
  return (
    <span className="font-sans text-[0.9375rem] font-medium text-held">
      <span aria-hidden="true">✓ </span>
      <span className="sr-only">Said: </span>
      <InlineCode text={label} />
    </span>
  );
}

function Correction({ mistake, stands, isNamed }: { mistake: Mistake; stands: boolean; isNamed: boolean }) {
  return (
    <p className={stands ? '' : 'text-muted'}>
      <b className={`mr-1 rounded-xs px-1.5 py-px font-medium ${stands ? 'bg-ink text-paper' : 'border border-line'}`}>
        {stands ? 'Wrong' : 'Withdrawn'}
      </b>{' '}
      {isNamed && (
        <span className="font-medium">
          <InlineCode text={`${mistake.label}. `} />
        </span>
      )}
      <InlineCode text={mistake.correction} />
    </p>
  );
}

function Doubt({ gap, said, onCorrect }: Omit<Props, 'sure'>) {
  const id = useId();
  return (
    <fieldset aria-labelledby={id} className="mb-1 flex items-center gap-2">
      <p id={id} className="grow">
        <span className="block text-muted">Did you say this? </span>
        {said && !isMistake(gap) ? <Met label={gap.label} /> : <InlineCode text={gap.label} />}
      </p>
      {[true, false].map((choice) => (
        <Button
          key={String(choice)}
          size="small"
          aria-pressed={said === choice}
          onClick={() => onCorrect(gap.id, choice)}
          className="min-w-14 aria-pressed:bg-ink aria-pressed:text-paper"
        >
          {choice ? 'Yes' : 'No'}
        </Button>
      ))}
    </fieldset>
  );
}

export function Dispute({ gap, words, onPress }: { gap: Gap; words: string; onPress: () => void }) {
  return (
    <button
      type="button"
      aria-label={`${words}: ${gap.label}`}
      onClick={onPress}
      className={`${smallLink} text-accent`}
    >
      {words}
    </button>
  );
}

export function LessonLink({ gap }: { gap: Gap }) {
  return (
    <Anchor
      href={`/lessons/${gap.lesson}`}
      aria-label={`Lesson: ${gap.label}`}
      className={`${smallLink} text-muted hover:text-ink`}
    >
      Lesson
    </Anchor>
  );
}
