// The chapters as a fence: each is a post, made of its marks. It leads to Progress, where every mark has words.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { MarkBox } from '#components/ui/list/mark-box.tsx';
import type { Mark, MarkedChapter } from '#lib/plan/progress/marks.ts';

const kinds: readonly Mark['kind'][] = ['answer', 'quiz', 'cards', 'read'];

const fullWords = [
  ['cards', 'Chapters with all cards known'],
  ['quiz', 'Chapters with the quiz right'],
  ['answer', 'Answers ready'],
] as const;

type Props = { readonly chapters: readonly MarkedChapter[]; readonly readWords: string };

export function Fence({ chapters, readWords }: Props): ReactNode {
  const full = chapters.flatMap(({ marks }) => marks).filter(({ fill }) => fill === 1);
  const counts = fullWords.flatMap(([kind, words]) => {
    const { length } = full.filter((mark) => mark.kind === kind);
    return length > 0 ? `${words}: ${length}.` : [];
  });
  return (
    <Anchor href="/progress" className="raised-sheet group block text-ink no-underline hover:border-muted sm:p-6">
      <span className="flex flex-wrap items-baseline justify-between gap-x-3">
        <span className="font-serif text-lg font-[600]">{readWords || 'Your chapters'}</span>{' '}
        <span className="text-sm text-accent underline underline-offset-4 group-hover:decoration-2">Details</span>
      </span>
      <span
        role="img"
        aria-label={['A fence with one post for each chapter.', ...counts].join(' ')}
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
