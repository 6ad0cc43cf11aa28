// What the learner got wrong and has not known since, each as the statement to remember.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { FoldedList } from './folded-list.tsx';

/** `href` leads to where it is taught. Several cards can teach one statement, and `count` says how many were missed. */
export type ListedMistake = { readonly text: string; readonly href: string; readonly count: number };

export function OpenMistakes({ mistakes }: { readonly mistakes: readonly ListedMistake[] }): ReactNode {
  const rows = mistakes.map(({ text, href, count }) => (
    <li key={text}>
      <Anchor href={href} className="list-row block py-3">
        <span dir="auto" className="line-clamp-6 font-serif text-base/[1.35] wrap-anywhere sm:text-[1.0625rem]/[1.35]">
          <InlineCode text={text} />
        </span>
        {count > 1 && <small className="text-muted">{`${count} mistakes`}</small>}
      </Anchor>
    </li>
  ));
  return <FoldedList rows={rows} />;
}
