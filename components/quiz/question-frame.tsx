'use client';
// What every quiz question has in common: its kind, its text, and under it the verdict with what to do next. The
// answers are its children. The room of the verdict is always there, so nothing moves when it comes.
import type { ReactNode, Ref } from 'react';
import { ComesBack } from '#components/sync/comes-back.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Verdict, verdictTint } from '#components/ui/verdict.tsx';
import type { Quiz } from '#lib/quiz/quiz.ts';
import { quizKinds, quizKindWords } from '#lib/quiz/quiz-kind.ts';
import { DigitKeys } from './digit-keys.tsx';

const looks = {
  lesson: {
    section: 'scroll-mt-4 border-t border-line pt-5 font-sans text-base leading-normal',
    title: 'mt-0! font-sans text-[1.0625rem]! font-[560]!',
    Heading: 'h3',
  },
  round: { section: '', title: 'text-xl leading-snug font-[560]', Heading: 'h2' },
} as const;

/** The first option of a long history is a screen below its question. */
const staysInView = 'sticky top-0 z-1 bg-paper in-data-tonight:top-[3.1875rem]';

export function QuestionFrame({
  quiz,
  place,
  hasKeys,
  titleId,
  above,
  verdict,
  prompt,
  next,
  sectionRef,
  titleRef,
  verdictRef,
  children,
}: {
  quiz: Quiz;
  place: keyof typeof looks;
  /** It is the only question on the screen, so digits answer it. */
  hasKeys: boolean;
  titleId: string;
  above?: ReactNode;
  /** Once it is answered. An answer of an earlier visit `isOld`, and may have no card. */
  verdict: { readonly right: boolean; readonly words?: string; readonly isOld?: boolean } | null;
  /** What to do, after Check was pressed without an answer. */
  prompt: string;
  /** Shown beside the verdict. */
  next?: ReactNode;
  sectionRef?: Ref<HTMLElement>;
  titleRef?: Ref<HTMLHeadingElement>;
  verdictRef?: Ref<HTMLElement>;
  children: ReactNode;
}) {
  const { section, title, Heading } = looks[place];
  const state = verdict ? 'answered' : 'open';
  const isPrompting = !verdict && prompt !== '';
  return (
    <section
      ref={sectionRef}
      id={quiz.id}
      aria-labelledby={titleId}
      data-question={state}
      data-digits={hasKeys ? '' : undefined}
      className={section}
    >
      {above}
      <p className="text-[0.8125rem] text-muted">{place === 'round' ? quizKinds[quiz.kind] : quizKindWords(quiz)}</p>
      <Heading id={titleId} ref={titleRef} tabIndex={-1} className={`outline-none ${title}`}>
        <InlineCode text={quiz.question} />
      </Heading>
      <div role="status" className={`flex min-h-11 flex-wrap items-center gap-x-5 ${isPrompting ? staysInView : ''}`}>
        {isPrompting && <span className="border-l-2 border-ink pl-2.5 text-[0.9375rem] font-medium">{prompt}</span>}
        {verdict && (
          <>
            <Verdict
              ref={verdictRef}
              tabIndex={-1}
              right={verdict.right}
              className={`rounded-[3px] px-2 py-1 ${verdictTint(verdict.right)}`}
            >
              {verdict.words}
            </Verdict>
            {next}
            {!verdict.right && !verdict.isOld && (
              <span className="text-sm text-muted">
                <ComesBack ids={[quiz.id]} />
              </span>
            )}
          </>
        )}
      </div>
      <DigitKeys value={hasKeys ? state : 'none'}>{children}</DigitKeys>
    </section>
  );
}
