// How long each section of a lesson takes at each depth, for a reader who runs every demo and answers every question in
// view.
import { type Depth, depths } from '#lib/cards/card.ts';
import { shownAt } from './folds.ts';
import { attributes, headingsOf, lineOf, type MdxNode } from './mdx.ts';
import { wordsIn } from './word-count.ts';

const wordsPerMinute = 200;
/** Reading its captions and watching it once. */
const minutesPerDemo = 1;
const minutesPerPrediction = 0.75;
/** Choosing and checking an answer, on top of reading. */
const minutesToAnswer = 0.1;

/** A part of a lesson at whose end a reader can stop. */
export type LessonSection = {
  /** The anchor of its heading; null for the text before the first heading. */
  readonly from: string | null;
  readonly minutes: Readonly<Record<Depth, number>>;
};

/** The time for this node without its children. */
function ownMinutes(node: MdxNode): number {
  if (!node.type.startsWith('mdx')) return wordsIn(node.value ?? '') / wordsPerMinute;
  const { q, a, question, why, predict } = attributes(node);
  if (node.name === 'Demo') return minutesPerDemo + (predict ? minutesPerPrediction : 0);
  return wordsIn([q, a, question, why].join(' ')) / wordsPerMinute + (node.name === 'Quiz' ? minutesToAnswer : 0);
}

function minutesOf(node: MdxNode): number {
  return (node.children ?? []).reduce((sum, child) => sum + minutesOf(child), ownMinutes(node));
}

/** The sections of a lesson's text, each starting at a heading of the second level. */
export function sectionsOf(tree: MdxNode): readonly LessonSection[] {
  const headings = headingsOf(tree);
  const blocks: { from: string | null; nodes: MdxNode[] }[] = [{ from: null, nodes: [] }];
  for (const node of tree.children ?? []) {
    const heading = headings.find(({ line, depth }) => depth === 2 && line === lineOf(node));
    if (heading) blocks.push({ from: heading.anchor, nodes: [] });
    blocks.at(-1)!.nodes.push(node);
  }
  return blocks
    .filter(({ nodes }) => nodes.length > 0)
    .map(({ from, nodes }) => {
      const section: MdxNode = { type: 'root', children: nodes };
      const minutes = Object.fromEntries(depths.map((depth) => [depth, minutesOf(shownAt(section, depth))]));
      return { from, minutes: minutes as Record<Depth, number> };
    });
}

/** Whole minutes for all of these sections. */
export function minutesAt(sections: readonly LessonSection[], depth: Depth): number {
  return Math.max(1, Math.round(sections.reduce((sum, { minutes }) => sum + minutes[depth], 0)));
}
