// The learner's open mistakes on the cheat sheet, each with its right answer.
import Link from 'next/link';
import type { ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { SheetMistakes } from '#lib/practice/sheet/sheet-mistakes.ts';

export function Corrections({ shown, total }: SheetMistakes): ReactNode {
  if (total === 0) return <p>You have no open mistakes.</p>;
  return (
    <>
      <ul className="wrap-anywhere">
        {shown.map(({ id, question, answer }) => (
          <li key={id} dir="auto">
            <InlineCode text={question} />{' '}
            <b>
              <InlineCode text={answer} />
            </b>
          </li>
        ))}
      </ul>
      {shown.length < total && (
        <p className="text-muted">
          This page has room for {shown.length} of {total}.{' '}
          <Link href="/progress" prefetch={false}>
            See them all in Progress
          </Link>
          .
        </p>
      )}
    </>
  );
}
