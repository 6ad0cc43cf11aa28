'use client';
// Copies the sheet's answers. The page's own text would bring along the learner's folded words.
import { type ReactNode, useRef, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { copyTextOf } from '#lib/browser/copy.ts';

const notes = { Copied: 'Copied.', Selected: 'Selected. Copy it with your browser.' } as const;

export function CopyAnswers({ text }: { readonly text: string }): ReactNode {
  const source = useRef<HTMLPreElement>(null);
  const [note, setNote] = useState('');

  async function copy(): Promise<void> {
    source.current!.textContent = text;
    setNote(notes[await copyTextOf(source.current!)]);
  }

  return (
    <>
      <Button onClick={copy}>Copy the answers</Button>
      <span role="status" className="text-sm text-muted">
        {note}
      </span>
      <pre translate="no" ref={source} aria-hidden="true" className="sr-only whitespace-pre!" />
    </>
  );
}
