// Reads content/retired/SLUG.mdx: the cards and questions that were removed from the lesson SLUG, each under the anchor
// of its former heading. Learners' reviews and answers still need their text.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { sourceByKey } from '#content/sources.ts';
import type { Card } from '#lib/cards/card.ts';
import type { Quiz } from '#lib/quiz/quiz.ts';
import { namingFile, parseOrThrow, perCourse, readQuiz } from './lessons.ts';
import { builtValue } from './mdx/built.ts';
import { attributes, elements, headingsOf, lineOf, type MdxNode, parse, splitFrontMatter } from './mdx/mdx.ts';
import { cardSchema, retiredFrontMatterSchema } from './schema.ts';

/** `slug` and `anchor` say where it last stood. An id whose text was not kept has neither card nor quiz. */
export type Retired = {
  readonly id: string;
  readonly slug: string;
  readonly anchor: string;
  readonly card?: Omit<Card, 'lesson' | 'heading'>;
  readonly quiz?: Quiz;
};

const folder = path.join(process.cwd(), 'content', 'retired');

/** Throws with file and line when the text breaks a rule. */
export function readRetired(slug: string, text: string): readonly Retired[] {
  const name = `retired/${slug}.mdx`;
  const where = (node: MdxNode): string => `${name}:${lineOf(node)} <${node.name}>`;
  return namingFile(name, () => {
    const { data, body } = splitFrontMatter(text);
    const { withoutText } = parseOrThrow(retiredFrontMatterSchema, data ?? {}, `${name}, front matter`);
    const tree = parse(body);
    const headings = headingsOf(tree);
    const withText = elements(tree, 'Card', 'Quiz').map((node): Retired => {
      const anchor = headings.findLast(({ line }) => line < lineOf(node))?.text ?? 'intro';
      if (node.name === 'Quiz') {
        const quiz = readQuiz(node, where);
        return { id: quiz.id, slug, anchor, quiz };
      }
      const card = parseOrThrow(cardSchema, attributes(node), where(node));
      // A source may leave the course with the last lesson that cites it.
      return { id: card.id, slug, anchor, card: { ...card, cites: card.cites.filter((key) => sourceByKey(key)) } };
    });
    return [...withoutText.map((id) => ({ id, slug, anchor: 'intro' })), ...withText];
  });
}

function readFolder(): readonly Retired[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith('.mdx'))
    .sort()
    .flatMap((name) => readRetired(path.basename(name, '.mdx'), readFileSync(path.join(folder, name), 'utf8')));
}

export const allRetired = perCourse((): readonly Retired[] => builtValue('lessons', 'retired') ?? readFolder());
