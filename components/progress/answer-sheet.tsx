'use client';
// The learner's kept answers at the top of the cheat sheet, to print or copy.
import { type ReactNode, useRef, useState } from 'react';
import { PrintButton } from '#components/lessons/print-button.tsx';
import { Button } from '#components/ui/button.tsx';
import { copyTextOf } from '#lib/browser/copy.ts';

const notes = { Copied: 'Copied.', Selected: 'Selected. Copy it with your browser.' } as const;

export function AnswerSheet({ children }: { readonly children: ReactNode }): ReactNode {
  const answers = useRef<HTMLDivElement>(null);
  const [note, setNote] = useState('');
  return (
    <section aria-label="Your answers" className="print:break-after-page">
      <p className="mb-5 flex flex-wrap items-center gap-3 print:hidden">
        <Button onClick={async () => setNote(notes[await copyTextOf(answers.current!)])}>Copy my answers</Button>
        <PrintButton />
        <span role="status" className="text-sm text-muted">
          {note}
        </span>
      </p>
      <div ref={answers} className="columns brief print:text-[9pt]">
        {children}
      </div>
    </section>
  );
}
