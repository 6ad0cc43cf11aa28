// Other ways to learn a card that the learner keeps forgetting.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { SessionProps } from '#lib/cards/review/session-props.ts';
import type { SessionCard } from '#lib/cards/review/session-state.ts';
import { isLeech } from '#lib/cards/schedule/leech.ts';
import { addressesOf } from './card-details.tsx';

export function LeechHelp({ shown, page }: { shown: SessionCard; page: SessionProps }): ReactNode {
  if (!isLeech(shown.memory)) return null;
  const { lesson, demo } = addressesOf(shown.card, page);
  const paragraph = page.paragraphs?.[shown.id];
  const ways = [
    [lesson, 'Read the section'],
    [demo ?? page.backings[shown.id]?.run?.href, 'Watch the demo'],
    [`/review/cards/new?simpler=${shown.id}`, 'Make a simpler card'],
  ].filter(([href]) => href);
  return (
    <section aria-label="Another way to learn it" className="mt-5 border-l-2 border-ink pl-4">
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
