// The sections of a lesson, and the order in which an evening deals them.

import { groupBy } from '#lib/lists.ts';
import { intro } from '#lib/plan/types.ts';
import { attributes, headingsOf, lineOf, type MdxNode } from './mdx.ts';

/** The blocks of the top and of each `##` section, by anchor. */
export function sectionsOf(tree: MdxNode): ReadonlyMap<string, readonly MdxNode[]> {
  const headings = headingsOf(tree).filter(({ depth }) => depth === 2);
  const anchorOf = (block: MdxNode): string => headings.findLast(({ line }) => line <= lineOf(block))?.anchor ?? intro;
  return groupBy(tree.children ?? [], anchorOf);
}

function afterOf(blocks: readonly MdxNode[]): string | undefined {
  const mark = blocks.find(({ name }) => name === 'Section');
  return mark && attributes(mark).after?.toString();
}

/** A summary opens the page. In an evening it would give the first guess away, so it follows a later section. */
export function inEveningOrder(tree: MdxNode): MdxNode {
  const sections = [...sectionsOf(tree)];
  const children = sections.flatMap(([anchor, blocks]) =>
    afterOf(blocks) ? [] : [...blocks, ...sections.flatMap(([, later]) => (afterOf(later) === anchor ? later : []))],
  );
  if (children.length < (tree.children ?? []).length)
    throw new Error('<Section after> needs the anchor of a section that stays in its place');
  return { ...tree, children };
}
