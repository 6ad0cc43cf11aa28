// One side of an own card. Importing this file loads the Markdown library: CardText does that only when needed.
import type { ReactNode } from 'react';
import type { CardSides, Side } from '#lib/cards/gaps.ts';
import { sideHtml } from '#lib/cards/markdown.ts';
import { SafeHtml } from './safe-html.tsx';

export type SideProps = { readonly card: CardSides; readonly side: Side };

export function OwnText({ card, side }: SideProps): ReactNode {
  return <SafeHtml html={sideHtml(card, side)} />;
}
