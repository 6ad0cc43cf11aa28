'use client';
// One side of any card. An own card has paragraphs and code blocks, so put this into a <div>, not a <p>.
import { lazy, type ReactNode, Suspense } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { type CardSides, plainAnswer, plainQuestion } from '#lib/cards/gaps.ts';
import type { SideProps } from './own-text.tsx';

type Text = (props: SideProps) => ReactNode;

const PlainText: Text = ({ card, side }) => (
  <InlineCode text={side === 'question' || side === 'filled' ? plainQuestion(card) : plainAnswer(card)} />
);

let Loaded: Text | undefined;

/** Call it early if an own card will be shown. If the library cannot be fetched, cards show as plain text. */
export async function loadMarkdown(upcoming: readonly CardSides[] = []): Promise<Text> {
  const library = await import('./own-text.tsx').catch(() => null);
  Loaded ??= library?.OwnText;
  for (const card of upcoming) if (card.own) library?.prepareFormulas(card);
  return Loaded ?? PlainText;
}

const Lazy = lazy(async () => ({ default: await loadMarkdown() }));

export function CardText(props: SideProps): ReactNode {
  if (!props.card.own) return <PlainText {...props} />;
  // A lazy component shows its fallback once, even if its file is already loaded.
  const Markdown = Loaded ?? Lazy;
  return (
    <Suspense fallback={<PlainText {...props} />}>
      <Markdown {...props} />
    </Suspense>
  );
}
