// “More”: the one button that shows the rest of a demo or a puzzle, and the parts that it shows.
import type { ReactNode } from 'react';
import { Button } from '#components/ui/button.tsx';

export const moreId = 'more';

export function MoreButton({ isOpen, setOpen }: { isOpen: boolean; setOpen: (isOpen: boolean) => void }): ReactNode {
  return (
    <span data-early-press="">
      <Button
        variant="plain"
        className="px-2!"
        aria-expanded={isOpen}
        aria-controls={moreId}
        onClick={() => setOpen(!isOpen)}
      >
        More
      </Button>
    </span>
  );
}

export function MorePart({ title, children }: { title: string; children: ReactNode }): ReactNode {
  return (
    <section className="min-w-0" aria-label={title}>
      <h2 className="mb-2 font-semibold">{title}</h2>
      {children}
    </section>
  );
}
