// Splits Markdown at the lists, tables and code blocks that it holds as HTML.

/** Every second part is such a block. `masked` is the cell with spaces in place of its code. */
export function splitAtHtmlBlocks(cell: string, masked: string): readonly string[] {
  const edges = [0];
  let start = 0;
  let depth = 0;
  for (const { 0: tag, 1: slash, index } of masked.matchAll(/<(\/?)(?:ul|ol|table|pre)(?: [^<>]*)?>/gi)) {
    if (depth === 0) start = index;
    if (slash && depth === 1) edges.push(start, index + tag.length);
    depth = Math.max(0, depth + (slash ? -1 : 1));
  }
  return edges.map((edge, at) => cell.slice(edge, edges[at + 1]));
}
