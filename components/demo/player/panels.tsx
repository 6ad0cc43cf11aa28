// The panels under a demo's timeline.
import type { ReactNode } from 'react';

type PanelParts = {
  readonly moves: ReactNode;
  readonly program: ReactNode;
  readonly verdict: ReactNode;
  readonly knobs: ReactNode;
};

export function Panels({ moves, program, verdict, knobs }: PanelParts) {
  return (
    <div className="mt-6 mb-8 grid gap-x-12 gap-y-10 lg:grid-cols-2">
      <Part title="Break it: choose what happens next">{moves}</Part>
      <Part title="Search for a failure">{verdict}</Part>
      <Part title="Program" wide>
        {program}
      </Part>
      <Part title="Turn the knobs" wide>
        {knobs}
      </Part>
    </div>
  );
}

function Part({ title, wide = false, children }: { title: string; wide?: boolean; children: ReactNode }) {
  return (
    <section className={`min-w-0 ${wide ? 'lg:col-span-2' : ''}`} aria-label={title}>
      <h2 className="mb-2 font-semibold">{title}</h2>
      {children}
    </section>
  );
}

export function Fold({ title, children }: { title: string; children: ReactNode }): ReactNode {
  return (
    <details className="group border-t border-line last:border-b">
      <summary className="flex min-h-11 list-none items-center gap-2 font-medium text-accent [&::-webkit-details-marker]:hidden">
        <svg width="10" height="10" aria-hidden="true" className="group-open:rotate-90">
          <path d="M2 0L8 5L2 10Z" fill="currentColor" />
        </svg>
        <span className="underline-offset-4 hover:underline">{title}</span>
      </summary>
      <div className="pt-1 pb-4">{children}</div>
    </details>
  );
}
