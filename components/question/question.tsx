// The frame of every question: a small line, the question as the largest text, and what answers it as its children.
import { type ComponentProps, type ReactNode, type Ref, useId } from 'react';
import { withCode } from './option.tsx';

/** A question with more characters is set smaller, so that its options stay in sight. */
export const maxHeadline = 110;

type Props = Omit<ComponentProps<'section'>, 'title'> & {
  /** A string may have code in backticks. */
  readonly title: ReactNode;
  /** The small line above it. */
  readonly lead?: ReactNode;
  /** `div` is for a title with paragraphs in it. */
  readonly heading?: 'h2' | 'h3' | 'div';
  readonly isLong?: boolean;
  readonly isAnswered?: boolean;
  readonly titleId?: string;
  readonly titleRef?: Ref<HTMLHeadingElement>;
};

export function Question({
  title,
  lead,
  heading: Heading = 'h2',
  isLong = typeof title === 'string' && title.length > maxHeadline,
  isAnswered = false,
  titleId,
  titleRef,
  className = '',
  children,
  ...rest
}: Props): ReactNode {
  const ownId = useId();
  const id = titleId ?? ownId;
  return (
    <section
      aria-labelledby={id}
      data-question={isAnswered ? 'answered' : 'open'}
      className={`font-sans text-base/normal ${className}`}
      {...rest}
    >
      {lead && <div className="mb-1 text-sm text-muted">{lead}</div>}
      <Heading
        id={id}
        ref={titleRef}
        tabIndex={-1}
        data-long={isLong ? '' : undefined}
        className="question-title"
        {...(Heading === 'div' && { role: 'heading', 'aria-level': 2 })}
      >
        {withCode(title)}
      </Heading>
      {children}
    </section>
  );
}
