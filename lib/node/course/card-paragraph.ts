// Finds the paragraph of a lesson that explains a card: the one that shares the most telling words with it.
import type { Card } from '#lib/cards/card.ts';
import { mayBecomeLeech } from '#lib/cards/schedule/leech.ts';
import type { Memory } from '#lib/cards/schedule/schedule.ts';
import { perObject } from '#lib/memo.ts';
import { type Lesson, lessonBySlug } from './lessons.ts';
import { attributes, elements, lineOf, type MdxNode, plainText } from './mdx/mdx.ts';

type Paragraph = { readonly text: string; readonly line: number; readonly stems: ReadonlySet<string> };

const minSharedStems = 3;
/** A paragraph this many lines away from the card counts half. */
const halfWeightLines = 20;

/** The first five letters stand for a word, so that “renewal” matches “renews”. */
const stemsOf = (text: string): ReadonlySet<string> =>
  new Set((text.toLowerCase().match(/[a-z]{4,}|\d+/g) ?? []).map((word) => word.slice(0, 5)));

/** Leaves out quizzes and examples of what not to say, which are wrong on purpose. */
function paragraphsIn(node: MdxNode): readonly Paragraph[] {
  if (node.name && !['Depth', 'Demo', 'SayThis'].includes(node.name)) return [];
  if (node.type !== 'paragraph') return (node.children ?? []).flatMap(paragraphsIn);
  const text = plainText(node).replaceAll(/\s+/g, ' ').trim();
  // A paragraph that introduces a list or code says little alone.
  return text.endsWith(':') ? [] : [{ text, line: lineOf(node), stems: stemsOf(text) }];
}

/** Cutting a lesson again for each of its cards could block other requests for over 200 ms. */
const paragraphsOf = perObject((lesson: Lesson): readonly Paragraph[] => paragraphsIn(lesson.tree));

/** Plain text with code in backticks. Null if the card has no lesson, or no paragraph is about it. */
export function paragraphOf(card: Card): string | null {
  const lesson = lessonBySlug(card.lesson);
  if (!lesson) return null;
  const paragraphs = paragraphsOf(lesson);
  const place = elements(lesson.tree, 'Card').find((node) => attributes(node).id === card.id);
  const asked = [...stemsOf(`${card.question} ${card.answer}`)];
  const rarity = (stem: string): number =>
    Math.log(paragraphs.length / paragraphs.filter(({ stems }) => stems.has(stem)).length);
  const scored = paragraphs.flatMap(({ text, line, stems }) => {
    const shared = asked.filter((stem) => stems.has(stem));
    if (shared.length < minSharedStems) return [];
    const distance = place ? Math.abs(lineOf(place) - line) : 0;
    return [{ text, score: shared.reduce((sum, stem) => sum + rarity(stem), 0) / (1 + distance / halfWeightLines) }];
  });
  return scored.sort((one, two) => two.score - one.score)[0]?.text ?? null;
}

/** Each copy of the deck asks again for every card that is often forgotten, and one search reads a whole lesson. */
const keptParagraphOf = perObject(paragraphOf);

/** The paragraphs that a review of these cards may need, by card id. */
export function leechParagraphs(
  cards: readonly { readonly card: Card; readonly memory: Memory | null }[],
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    cards.flatMap(({ card, memory }) => {
      if (!memory || !mayBecomeLeech(memory)) return [];
      const text = keptParagraphOf(card);
      return text === null ? [] : [[card.id, text]];
    }),
  );
}
