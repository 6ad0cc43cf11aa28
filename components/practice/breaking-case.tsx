// A flawed pick, and the case that breaks it.
import type { ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';

/** `says` is what the learner picked. */
export function BreakingCase({
  says,
  flaw,
  children,
}: {
  says: string;
  flaw: string;
  children?: ReactNode;
}): ReactNode {
  return (
    <div className="border-l-2 border-wrong pl-3">
      <p className="text-[0.9375rem] text-muted">
        <b className="font-[600] text-wrong">This breaks:</b> <InlineCode text={says} />
      </p>
      <p>
        <InlineCode text={flaw} /> {children}
      </p>
    </div>
  );
}
