// Keeps a number and its unit on one line by a non-breaking space. Code keeps its plain spaces, because readers copy
// it.
import { withUnits } from '#lib/units.ts';

type Node = { readonly type: string; readonly tagName?: string; value?: string; readonly children?: readonly Node[] };

function keepIn(node: Node): void {
  if (node.tagName === 'code' || node.tagName === 'pre') return;
  if (node.type === 'text') node.value = withUnits(node.value ?? '');
  for (const child of node.children ?? []) keepIn(child);
}

/** For rehype. */
export function keepUnits() {
  return keepIn;
}
