// One side of an own card. Importing this file loads the Markdown library: CardText does that only when needed.
import type { ReactNode } from 'react';
import type { CardSides, Side } from '#lib/study/gaps.ts';
import { sideHtml } from '#lib/study/markdown.ts';
import { SafeHtml } from './safe-html.tsx';

export type SideProps = { readonly card: CardSides; readonly side: Side };

export function OwnText({ card, side }: SideProps): ReactNode {
  return <SafeHtml html={sideHtml(card, side)} />;
}
