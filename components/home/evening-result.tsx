// One question of tonight: the learner's first try, above the answer to say.
import type { ReactNode } from 'react';
import { MarkedAnswer, markLegend } from '#components/progress/marked-answer.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { QuestionResult } from '#lib/practice/sheet/evening-ending.ts';

export const largeWords = 'font-serif text-xl leading-snug wrap-anywhere sm:text-2xl';

export function Part({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode {
  return (
    <section aria-label={title} className="max-w-[46rem] space-y-3">
      <h2 className="border-b border-ink pb-2 font-medium text-muted">{title}</h2>
      {children}
    </section>
  );
}

export function EveningResult(result: QuestionResult): ReactNode {
  // The verdict has just shown what to say.
  if (result.toSay)
    return (
      <Fold heading={<span>{result.question}</span>} note="Answer" style={{ margin: '0 0 2.5rem' }}>
        <Answers {...result} />
      </Fold>
    );
  return (
    <div className="mb-10">
      <p className="mb-5 font-serif text-lg">{result.question}</p>
      <Answers {...result} />
    </div>
  );
}

function Answers({ firstTries, toSay, sayThis }: QuestionResult): ReactNode {
  return (
    <div className="space-y-6">
      {firstTries.length > 0 && (
        <Part title={firstTries.length > 1 ? 'Your first tries in the chapter' : 'Your first try in the chapter'}>
          {firstTries.map((text) => (
            <p key={text} className="font-serif text-lg text-muted wrap-anywhere">{`“${text}”`}</p>
          ))}
        </Part>
      )}
      {toSay && (
        <Part title="Say it like this">
          {toSay.marked.length > 0 && <p className="text-sm text-muted">{markLegend}</p>}
          <MarkedAnswer {...toSay} />
        </Part>
      )}
      {sayThis && (
        <Part title="Try saying this tomorrow">
          <p className={largeWords}>
            <InlineCode text={sayThis} />
          </p>
        </Part>
      )}
    </div>
  );
}
