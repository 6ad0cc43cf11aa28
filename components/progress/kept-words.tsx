// A kept answer. Its verdict and what is still to fix come first, so that a faulty text has its warning.
// The line breaks between the paragraphs are for a copy of the text.
import type { ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { KeptAnswer } from '#lib/practice/interview/kept.ts';

export function KeptWords({ text, isMet, verdict, toFix }: KeptAnswer): ReactNode {
  return (
    <div className="space-y-2 print:space-y-1">
      <p className={isMet ? 'text-muted' : 'font-medium'}>{`${verdict}\n`}</p>
      {toFix.length > 0 && (
        <div>
          <p className="font-medium">{'Still to fix:\n'}</p>
          <ul className="list-disc pl-4">
            {[...new Set(toFix)].map((fix) => (
              <li key={fix}>
                <InlineCode text={`${fix}\n`} />
              </li>
            ))}
          </ul>
        </div>
      )}
      <blockquote className="font-serif text-[1.15em] whitespace-pre-wrap wrap-anywhere">“{text}”</blockquote>
    </div>
  );
}
