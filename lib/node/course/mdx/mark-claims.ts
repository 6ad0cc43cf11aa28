// Decides which claims get a mark that plays their run. A run cannot stand inside a paragraph, so the block with such a
// claim is wrapped in <ReplayBelow>. Every other claim gets the attribute `shown`.
import { attributes, elements, type MdxNode } from './mdx.ts';

/** The claims that no demo of their section shows. A fold may be closed, so its demos count only inside it. */
export function markedClaims(root: MdxNode): readonly MdxNode[] {
  const blocks = (root.children ?? []).flatMap((node) => (node.name === 'OnScreens' ? (node.children ?? []) : node));
  const sectionAt = (at: number): number => blocks.slice(0, at + 1).findLastIndex(({ depth }) => depth === 2);
  return blocks.flatMap((block, at) =>
    elements(block, 'Claim').filter((claim) => {
      const { scenario, shown } = attributes(claim);
      const near = blocks.filter(({ name }, to) => to === at || (name !== 'Depth' && sectionAt(to) === sectionAt(at)));
      return !shown && !near.flatMap((one) => elements(one, 'Demo')).some((demo) => attributes(demo).id === scenario);
    }),
  );
}

/** A remark plugin. */
export function markClaims(root: { children?: readonly MdxNode[] }): void {
  const marked = new Set(markedClaims({ type: 'root', ...root }));

  function withShown(node: MdxNode): MdxNode {
    if (node.name === 'Claim' && !marked.has(node))
      return { ...node, attributes: [...(node.attributes ?? []), { type: 'mdxJsxAttribute', name: 'shown' }] };
    return node.children ? { ...node, children: node.children.map(withShown) } : node;
  }

  function wrapped(block: MdxNode): MdxNode {
    if (['OnScreens', 'Depth', 'Demo'].includes(block.name ?? ''))
      return { ...block, children: (block.children ?? []).map(wrapped) };
    const hasMark = elements(block, 'Claim').some((claim) => marked.has(claim));
    if (!hasMark) return withShown(block);
    return { type: 'mdxJsxFlowElement', name: 'ReplayBelow', attributes: [], children: [withShown(block)] };
  }

  root.children = (root.children ?? []).map(wrapped);
}
