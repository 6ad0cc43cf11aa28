// The answers on the cheat sheet, to read, print or copy. Those that ten minutes have no room for are folded.
import Link from 'next/link';
import type { ReactNode } from 'react';
import { Fold } from '#components/ui/fold.tsx';
import { maxSheetAnswers } from '#lib/plan/sheet-minutes.ts';
import type { SheetAnswer } from '#lib/practice/sheet/sheet-answer.ts';
import { textOfAnswer } from '#lib/practice/template/whole-answer.ts';
import { CopyAnswers } from './copy-answers.tsx';
import { MarkedAnswer, markLegend } from './marked-answer.tsx';

const hasMiss = ({ marked, alsoMissed, own }: SheetAnswer): boolean =>
  marked.length + alsoMissed.length + (own?.flaws.length ?? 0) > 0;

export function AnswerSheet({ answers, lead }: { answers: readonly SheetAnswer[]; lead: string }): ReactNode {
  const ordered = answers.toSorted((one, other) => Number(hasMiss(other)) - Number(hasMiss(one)));
  const more = ordered.slice(maxSheetAnswers);
  return (
    <section aria-labelledby="answers-to-say" className="mb-0 print:columns-2 print:gap-x-[6mm]">
      <h2 id="answers-to-say">Answers to say</h2>
      <p className="mb-4 max-w-[42rem] text-muted">
        {lead} {answers.some(({ marked }) => marked.length > 0) && markLegend}
      </p>
      <div className="mb-5 flex flex-wrap items-center gap-3 print:hidden">
        <CopyAnswers text={ordered.map(({ title, answer }) => `${title}\n${textOfAnswer(answer)}`).join('\n\n\n')} />
      </div>
      <Answers answers={ordered.slice(0, maxSheetAnswers)} />
      {more.length > 0 && (
        <Fold heading="More answers, if you have time" note={`${more.length} min`} className="fold more-answers mt-0">
          <Answers answers={more} />
        </Fold>
      )}
    </section>
  );
}

/** A grid, since opening a fold would move the answers from one text column to the other. */
function Answers({ answers }: { answers: readonly SheetAnswer[] }): ReactNode {
  return (
    <div className="grid grid-cols-1 gap-x-10 lg:grid-cols-2 print:block">
      {answers.map((one) => (
        <section key={one.href} className="break-inside-avoid print:mb-[4mm]">
          <h3>
            <Link href={one.href} prefetch={false}>
              {one.title}
            </Link>
          </h3>
          <MarkedAnswer {...one} />
        </section>
      ))}
    </div>
  );
}
