// A reviewed answer with the learner's misses marked in it. Their own words are folded, and are never printed.
import type { ReactNode } from 'react';
import { AnswerText, RightWords } from '#components/practice/whole-answer.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { AnswerInOwnWords } from '#lib/practice/sheet/own-text.ts';
import type { SheetAnswer } from '#lib/practice/sheet/sheet-answer.ts';

export const markLegend = 'Learn the underlined words: you missed or skipped them.';

function Notes({ title, notes }: { title: string; notes: readonly string[] }): ReactNode {
  if (notes.length === 0) return null;
  return (
    <div className="mt-2">
      <p className="font-medium">{title}</p>
      <ul className="list-disc pl-4 wrap-anywhere">
        {notes.map((note) => (
          <li key={note}>
            <InlineCode text={note} />
          </li>
        ))}
      </ul>
    </div>
  );
}

function OwnWords({ text, readBy, flaws }: AnswerInOwnWords): ReactNode {
  return (
    <Fold heading="Your own words" note={flaws.length > 0 && 'with a warning'} className="fold mt-3 print:hidden">
      <p>{readBy}</p>
      <Notes title="Check your words against this:" notes={flaws} />
      <blockquote className="mt-2 border-l-2 border-line pl-3 whitespace-pre-wrap text-muted wrap-anywhere">
        {text}
      </blockquote>
    </Fold>
  );
}

export function MarkedAnswer({ answer, marked, alsoMissed, own }: SheetAnswer): ReactNode {
  return (
    <div>
      <AnswerText
        answer={answer}
        show={(blank) => <RightWords blank={blank} isMissed={marked.includes(blank.name)} />}
        className="font-serif text-[1.0625rem]/[1.5] wrap-anywhere print:text-[10pt]/[1.3]"
      />
      <Notes title="Also learn:" notes={alsoMissed} />
      {own && <OwnWords {...own} />}
    </div>
  );
}
