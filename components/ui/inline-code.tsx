// Renders plain text with code in `backticks`, as cards and quizzes have it.
import type { ReactNode } from 'react';
import { withUnits } from '#lib/units.ts';

/** Code up to this length fits into a line of a phone, so it is not broken. */
const maxShortLength = 24;

/** Inline code. A line break at the hyphen of `--option` would look like another option. */
export function Code({ children, ...rest }: { children?: ReactNode }) {
  const short = typeof children === 'string' && children.length <= maxShortLength;
  return (
    <code translate="no" {...rest} data-short={short || undefined}>
      {children}
    </code>
  );
}

export function InlineCode({ text }: { text: string }) {
  return text.split('`').map((part, at) => (at % 2 === 1 ? <Code key={at}>{part}</Code> : withUnits(part)));
}
