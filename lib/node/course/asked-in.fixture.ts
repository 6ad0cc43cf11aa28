// What some passages of a lesson ask in place.
import type { Miss } from '#lib/cards/miss.ts';
import { intro } from '#lib/plan/types.ts';
import { lessonBySlug } from './lessons.ts';
import { attributes, elements, lineOf, type MdxNode } from './mdx/mdx.ts';

function elementsIn(slug: string, anchors: readonly string[], name: string): readonly Record<string, unknown>[] {
  const { tree, headings, passages } = lessonBySlug(slug)!;
  const starts = headings.filter(({ anchor }) => passages.some((passage) => passage.anchor === anchor));
  const isRead = (node: MdxNode): boolean =>
    anchors.includes(starts.findLast(({ line }) => line <= lineOf(node))?.anchor ?? intro);
  return elements(tree, name).filter(isRead).map(attributes);
}

/** The ids of the cards that are graded there. */
export const cardsAskedIn = (slug: string, anchors: readonly string[]): readonly string[] =>
  elementsIn(slug, anchors, 'Card').flatMap(({ id, core }) => (core ? String(id) : []));

/** The quizzes and predictions. */
export const askedIn = (slug: string, anchors: readonly string[]): readonly Miss[] => [
  ...elementsIn(slug, anchors, 'Quiz').flatMap(({ id, core }): Miss | [] =>
    core ? { kind: 'quiz', id: String(id) } : [],
  ),
  ...elementsIn(slug, anchors, 'Demo').flatMap(({ id, predict }): Miss | [] =>
    predict ? { kind: 'prediction', id: String(predict), of: String(id) } : [],
  ),
];
