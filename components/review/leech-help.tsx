// Other ways to learn a card that the learner keeps forgetting.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { SessionCard } from './session-state.ts';

type Props = {
  readonly shown: SessionCard;
  readonly paragraph: string | undefined;
  /** Addresses. An own card may have neither. */
  readonly lesson: string | undefined;
  readonly run: string | undefined;
};

export function LeechHelp({ shown, paragraph, lesson, run }: Props): ReactNode {
  const ways = [
    [lesson, 'Read the section'],
    [run, 'Watch it run'],
    [`/review/cards/new?simpler=${shown.id}`, 'Make a simpler card'],
  ].filter(([href]) => href);
  return (
    <section aria-label="Another way to learn it" className="mb-5 border-l-2 border-ink pl-4">
      <p className="font-[560]">Forgotten {shown.memory.lapses} times. Try another way.</p>
      {paragraph && (
        <blockquote className="mt-2 font-serif text-lg leading-relaxed">
          <InlineCode text={paragraph} />
        </blockquote>
      )}
      <p className="flex flex-wrap gap-x-5">
        {ways.map(([href, words]) => (
          <Anchor key={href} href={href} className="inline-flex min-h-11 items-center">
            {words}
          </Anchor>
        ))}
      </p>
    </section>
  );
}
