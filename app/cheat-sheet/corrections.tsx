// The learner's mistakes on the cheat sheet, each as the statement to remember.
import Link from 'next/link';
import type { ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { SheetMistakes } from '#lib/practice/sheet/sheet-mistakes.ts';

export function Corrections({ shown, openLeft }: SheetMistakes): ReactNode {
  if (shown.length + openLeft === 0) return <p>You have no open mistakes.</p>;
  return (
    <>
      <ul className="list-disc ps-[1.1em] wrap-anywhere">
        {shown.map(({ text, note }) => (
          <li key={text} dir="auto">
            <InlineCode text={text} /> {note && <b className="whitespace-nowrap">{note}</b>}
          </li>
        ))}
      </ul>
      {openLeft > 0 && (
        <p className="text-muted">
          This page has no room for {openLeft === 1 ? '1 open mistake' : `${openLeft} open mistakes`}.{' '}
          <Link href="/progress" prefetch={false}>
            See them all in Progress
          </Link>
          .
        </p>
      )}
    </>
  );
}
