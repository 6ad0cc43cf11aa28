// A part of the statistics: its name, the finding in a sentence, then the figures.

import type { ReactNode } from 'react';
import { ListHead } from '#components/ui/list/rows.tsx';

export function Section({
  id,
  title,
  finding,
  children,
}: {
  id: string;
  title: string;
  finding?: string;
  children: ReactNode;
}): ReactNode {
  return (
    <section aria-labelledby={id} className="mt-8">
      <ListHead id={id}>{title}</ListHead>
      {finding && <p className="mt-3 mb-4 font-serif text-lg/snug text-pretty">{finding}</p>}
      {children}
    </section>
  );
}
