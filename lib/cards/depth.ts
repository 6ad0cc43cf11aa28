// Compares the depth of a card or question with the depth that its reader has chosen.
import { type Depth, depths } from './card.ts';

/** The level of a reader who has not chosen one. */
export const defaultDepth: Depth = 'senior';

export const depthNames: Readonly<Record<Depth, string>> = { mid: 'Mid', senior: 'Senior', staff: 'Staff' };

export function isBeyond(depth: Depth, chosen: Depth): boolean {
  return depths.indexOf(depth) > depths.indexOf(chosen);
}

/** Follows the kind of a card or question. The basic depth has no label. */
export function depthWord(depth: Depth): string {
  return depth === 'mid' ? '' : `, ${depth}`;
}
