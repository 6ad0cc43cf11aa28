// The chapters as a fence: each is a post, made of its marks. It leads to Progress, where every mark has words.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { type Mark, type MarkedChapter, readInWords } from '#lib/plan/progress/marks.ts';
import { MarkBox } from './mark-box.tsx';

const kinds: readonly Mark['kind'][] = ['answer', 'quiz', 'cards', 'read'];

export function Fence({ chapters }: { readonly chapters: readonly MarkedChapter[] }): ReactNode {
  const all = chapters.flatMap(({ marks }) => marks);
  function fullOf(kind: Mark['kind']): string {
    const marks = all.filter((mark) => mark.kind === kind);
    return `${marks.filter(({ fill }) => fill === 1).length} of ${marks.length}`;
  }
  return (
    <Anchor href="/progress" className="raised-sheet group block text-ink no-underline hover:border-muted sm:p-6">
      <span className="flex flex-wrap items-baseline justify-between gap-x-3">
        <span className="font-serif text-lg font-[600]">{readInWords(chapters)}</span>{' '}
        <span className="text-sm text-accent underline underline-offset-4 group-hover:decoration-2">Details</span>
      </span>
      <span
        role="img"
        aria-label={`Chapters with all cards known: ${fullOf('cards')}. With the quiz right: ${fullOf('quiz')}. With the answer ready: ${fullOf('answer')}.`}
        className="mt-3 flex items-end gap-1.5 text-xs text-muted [--piece:1.125rem] sm:mt-4 sm:[--piece:1.625rem]"
      >
        <span className="grid pb-5 text-right leading-(--piece)">
          {kinds.map((kind) => (
            <span key={kind}>{kind}</span>
          ))}
        </span>
        <span className="fence-rails flex grow items-end">
          {chapters.map(({ id, marks }, at) => (
            <span key={id} className="flex min-w-0 flex-1 flex-col items-center gap-1">
              <span className="fence-post">
                {marks.map(({ kind, fill }) => (
                  <MarkBox key={kind} fill={fill} />
                ))}
              </span>
              {at + 1}
            </span>
          ))}
        </span>
      </span>
    </Anchor>
  );
}
