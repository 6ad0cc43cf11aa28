// Places cites on the page. Authors write a space before <Cite>. It is removed, so that the small number never starts a
// line; between two numbers a narrow non-breaking space takes its place. The names of the sources go into the margin:
// an element <CiteNotes> is added before the block that cites them, because a note inside a sentence would interrupt a
// screen reader.

type Node = {
  type: string;
  name?: string | null;
  value?: string;
  attributes?: { type: string; name?: string; value?: unknown }[];
  children?: Node[];
};

const narrowSpace = '\u202f';
const isCite = (node: Node | undefined) => node?.type === 'mdxJsxTextElement' && node.name === 'Cite';

/** A remark plugin. Changes the tree in place, as remark plugins do. */
export function placeCites() {
  return function place(root: Node): void {
    tighten(root);
    addNotes(root, new Set());
  };
}

/** Names each source once. A fold may be closed, so the text after it names the fold's sources again. */
function addNotes(parent: Node, named: Set<string>): void {
  parent.children = (parent.children ?? []).flatMap((block) => {
    if (['OnScreens', 'Depth', 'Demo'].includes(block.name ?? '')) {
      addNotes(block, block.name === 'OnScreens' ? named : new Set(named));
      return [block];
    }
    const keys = keysIn(block).filter((key) => !named.has(key));
    for (const key of keys) named.add(key);
    return keys.length > 0 ? [notes(keys), block] : [block];
  });
}

function tighten(node: Node): void {
  for (const [at, child] of (node.children ?? []).entries()) {
    const before = node.children?.[at - 1];
    if (isCite(child) && before?.type === 'text') {
      const betweenTwo = before.value?.trim() === '' && isCite(node.children?.[at - 2]);
      before.value = betweenTwo ? narrowSpace : before.value?.trimEnd();
    }
    tighten(child);
  }
}

function keysIn(node: Node): string[] {
  const own = isCite(node) ? node.attributes?.find((attribute) => attribute.name === 'of')?.value : undefined;
  const inside = (node.children ?? []).flatMap(keysIn);
  return typeof own === 'string' ? [own, ...inside] : inside;
}

function notes(keys: readonly string[]): Node {
  const attributes = [{ type: 'mdxJsxAttribute', name: 'of', value: [...new Set(keys)].join(' ') }];
  return { type: 'mdxJsxFlowElement', name: 'CiteNotes', attributes, children: [] };
}
