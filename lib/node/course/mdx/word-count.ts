// Counts the words of a lesson's text.
import type { MdxNode } from './mdx.ts';

export function wordsIn(text: string): number {
  return text.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
}

/** Headings, tables and boxes count. Code blocks, cards, questions and demos do not. */
export function proseWords(node: MdxNode): number {
  if (node.name === 'Quiz') return 0;
  if (node.type === 'text' || node.type === 'inlineCode') return wordsIn(node.value ?? '');
  return (node.children ?? []).reduce((sum, child) => sum + proseWords(child), 0);
}
