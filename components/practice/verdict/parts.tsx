// The small parts of a verdict.
import type { ReactNode } from 'react';
import { OptionMark } from '#components/question/option.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { JudgedPoint } from '#lib/practice/verdict/needs.ts';

/** What the learner can say to a verdict. */
export type VerdictActions = {
  /** A Yes with its sentence, or false for a No. An empty sentence takes either back. */
  readonly reply: (point: JudgedPoint, said: string | false) => void;
  readonly changePick?: (point: JudgedPoint) => void;
  readonly disagree?: (point: JudgedPoint) => void;
};

type QuoteProps = { label: ReactNode; text: string; isOwn?: boolean; children?: ReactNode };

/** `children` is a link beside the label. The learner's own words stay text, whatever signs they have. */
export function Quote({ label, text, isOwn = false, children }: QuoteProps): ReactNode {
  return (
    <div>
      <p className="verdict-label">
        <span>{label}</span> {children}
      </p>
      <p className="verdict-quote">“{isOwn ? <span data-own-words="">{text}</span> : <InlineCode text={text} />}”</p>
    </div>
  );
}

export function Say({ label, ...quote }: QuoteProps): ReactNode {
  return (
    <div className="verdict-say">
      <Quote label={<b className="font-[600] text-accent">{label}</b>} {...quote} />
    </div>
  );
}

export const Press = ({ on, children }: { on: () => void; children: string }): ReactNode => (
  <button type="button" onClick={on}>
    {children}
  </button>
);

/** For a `Button` at the end of the line on limits. */
export const limitsLink = { variant: 'plain', size: 'small', className: '-my-2 px-0! font-normal!' } as const;

export const LessonLink = ({ label, section }: Pick<JudgedPoint, 'label' | 'section'>): ReactNode => (
  <Anchor href={`/lessons/${section}`} aria-label={`Explanation: ${label}`}>
    Explanation
  </Anchor>
);

export type MarkKind = 'right' | 'fix' | 'ask' | 'half' | 'none';

type MarkProps = { kind: MarkKind; sign?: string | undefined; className?: string };

export function Mark({ kind, sign, className = '' }: MarkProps): ReactNode {
  const state = kind === 'right' ? kind : kind === 'fix' ? 'missed' : undefined;
  const half =
    kind === 'half' ? '*:border-accent *:bg-linear-to-r *:from-accent *:from-50% *:to-transparent *:to-50%' : '';
  return (
    <span className={`verdict-mark shrink-0 ${half} ${className}`}>
      <OptionMark state={state} sign={kind === 'ask' ? '?' : sign} />
    </span>
  );
}
