// What the learner can do now, and three things to look at. Home and Progress show it just before the interview.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { Ability, LastLook, LastMorning } from '#lib/progress/last-morning.ts';

const headingClass = 'border-b border-ink pb-1.5 font-serif text-xl font-[620]';

function Abilities({ abilities }: { readonly abilities: readonly Ability[] }): ReactNode {
  return (
    <section aria-labelledby="abilities" className="max-w-[46rem]">
      <h2 id="abilities" className={headingClass}>
        What you take into the interview
      </h2>
      <ul>
        {abilities.map(({ claim, evidence }) => (
          <li key={claim} className="grid grid-cols-[1.625rem_1fr] items-baseline border-b border-line py-3">
            <span aria-hidden="true" className="font-[600] text-held">
              ✓
            </span>
            <p className="font-serif text-lg/snug text-pretty">{claim}</p>
            {evidence && <p className="col-start-2 mt-1 text-sm text-muted">{evidence}</p>}
          </li>
        ))}
      </ul>
    </section>
  );
}

function Look({ source, question, answer, flaw, href, isOpen }: LastLook & { readonly isOpen: boolean }): ReactNode {
  return (
    <details open={isOpen} className="group/look wrap-anywhere">
      <summary className="relative block cursor-pointer py-3 pr-8 [&::-webkit-details-marker]:hidden">
        <span className="block font-serif text-lg/snug font-[580]">
          <InlineCode text={question} />
        </span>{' '}
        <span className="mt-1 block text-sm text-muted">{source}</span>
        <span className="absolute top-5 right-1.5 size-2 rotate-45 border-r-[1.5px] border-b-[1.5px] border-accent group-open/look:-rotate-135" />
      </summary>
      <p className="font-serif text-[1.0625rem]">
        <InlineCode text={answer} />
      </p>
      {flaw && (
        <p className="mt-2 text-sm text-muted">
          The flaw to avoid: <InlineCode text={flaw} />
        </p>
      )}
      <p className="min-h-3 text-sm">
        {href && (
          <Anchor href={href} className="inline-flex min-h-11 items-center">
            Read its section
          </Anchor>
        )}
      </p>
    </details>
  );
}

type Props = LastMorning & {
  /** Until the morning's cards are done, the answers stay folded, or the review would prove nothing. */
  readonly isReviewed?: boolean;
};

export function LastMorningSummary({ abilities, looks, isReviewed = false }: Props): ReactNode {
  const sections = Number(abilities.length > 0) + Number(looks.length > 0);
  if (sections === 0) return null;
  return (
    <div className={`my-8 grid grid-cols-1 gap-x-14 gap-y-10 ${sections === 2 ? 'lg:grid-cols-2' : ''}`}>
      {abilities.length > 0 && <Abilities abilities={abilities} />}
      {looks.length > 0 && (
        <section aria-labelledby="looks" className="max-w-[46rem]">
          <h2 id="looks" className={headingClass}>
            Three things to look at
          </h2>
          <ul>
            {looks.map((look) => (
              <li key={look.question} className="border-b border-line">
                <Look {...look} isOpen={isReviewed} />
              </li>
            ))}
          </ul>
        </section>
      )}
    </div>
  );
}
