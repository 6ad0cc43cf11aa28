// What a lesson shows at each level. A <Depth> is a fold that is open from its level on; a closed one shows only its
// heading. Cards and questions show in place only if they are marked `core`.
import { type Depth, depths } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import { attributes, type MdxNode } from './mdx.ts';

/** The level from which this block is open. */
export function levelOf(block: MdxNode): Depth {
  const level = block.name === 'Depth' ? attributes(block).level : undefined;
  return depths.find((depth) => depth === level) ?? 'mid';
}

const isExtra = (node: MdxNode): boolean => (node.name === 'Card' || node.name === 'Quiz') && !attributes(node).core;

/** The tree without what is folded away at this level. */
export function shownAt(node: MdxNode, depth: Depth): MdxNode {
  if (!node.children) return node;
  const open = isBeyond(levelOf(node), depth) ? node.children.slice(0, 1) : node.children;
  return { ...node, children: open.filter((child) => !isExtra(child)).map((child) => shownAt(child, depth)) };
}
