// What the learner got wrong and has not known since, each as the statement to remember.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { ListedMistake } from '#lib/progress/listed-mistake.ts';
import { FoldedList } from './folded-list.tsx';

export function OpenMistakes({ mistakes }: { readonly mistakes: readonly ListedMistake[] }): ReactNode {
  const rows = mistakes.map(({ text, about, href, count }, at) => {
    const isSameCase = about.split(' (')[0] === mistakes[at - 1]?.about.split(' (')[0];
    const tool = /\((.+)\)$/.exec(about)?.[1];
    const ofCase = about && (isSameCase ? `From the same question${tool ? `, with ${tool}` : ''}` : `From “${about}”`);
    const note = [ofCase, count > 1 && `Counts as ${count} mistakes`].filter(Boolean).join(' · ');
    return (
      <li key={text}>
        <Anchor href={href} data-leads="" className="list-row py-3">
          <span className="min-w-0">
            <span dir="auto" className="block font-serif text-base/[1.35] wrap-anywhere sm:text-[1.0625rem]/[1.35]">
              <InlineCode text={text} />
            </span>{' '}
            {note && <small className="text-muted">{note}</small>}
          </span>
        </Anchor>
      </li>
    );
  });
  return <FoldedList rows={rows} />;
}
