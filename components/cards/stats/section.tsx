// A part of the statistics: its name, the finding in a sentence, then the figures.
import type { ReactNode } from 'react';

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
    <section aria-labelledby={id} className="mt-10">
      <h2 id={id} className="mb-1 text-lg font-[600]">
        {title}
      </h2>
      {finding && <p className="mb-4 font-serif text-xl leading-snug text-pretty">{finding}</p>}
      {children}
    </section>
  );
}
