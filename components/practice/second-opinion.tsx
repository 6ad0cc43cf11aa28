// Copies an attempt for someone else to review.
import { type ReactNode, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { Button } from '#components/ui/button.tsx';
import { copyTextOf } from '#lib/browser/copy.ts';
import type { Interview } from '#lib/practice/interview/interview.ts';
import { secondOpinionText } from '#lib/practice/interview/second-opinion.ts';
import type { Rubric } from '#lib/practice/rubric.ts';

const hints = {
  Ready: 'For a friend or any assistant. This site sends it nowhere.',
  Copied: 'Copied. Paste it to a friend or any assistant.',
  Selected: 'The text is selected. Copy it with your browser.',
} as const;

type Props = { live: { rubric: Rubric; interview: Interview }; prompt: string };

export function SecondOpinion({ live: { rubric, interview }, prompt }: Props): ReactNode {
  const [text, setText] = useState('');
  const [outcome, setOutcome] = useState<keyof typeof hints>('Ready');
  const shown = useRef<HTMLPreElement>(null);
  const copy = async (): Promise<void> => {
    // Over plain HTTP, only text that is on the page can be copied.
    flushSync(() => setText(secondOpinionText(rubric, prompt, interview)));
    const copied = await copyTextOf(shown.current!);
    setOutcome(copied);
    if (copied === 'Copied') setText('');
  };
  return (
    <div className="mt-6 print:hidden">
      <Button onClick={copy}>Copy for a second opinion</Button>
      <p aria-live="polite" className="mt-2 text-sm text-muted">
        {hints[outcome]}
      </p>
      {text && (
        <pre
          ref={shown}
          className={
            outcome === 'Selected' ? 'mt-2 text-sm whitespace-pre-wrap wrap-anywhere' : 'sr-only whitespace-pre-wrap!'
          }
        >
          {text}
        </pre>
      )}
    </div>
  );
}
