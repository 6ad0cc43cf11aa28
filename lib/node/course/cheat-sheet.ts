// Finds the cheat sheet's sentences in the lessons, so that they are written once. A missing heading stops the build.
import { sayInstead } from '#content/cheat-sheet.ts';
import { chapters } from '#content/path.ts';
import { defaultDepth } from '#lib/cards/depth.ts';
import { type SheetAnswer, sheetAnswerOf } from '#lib/practice/sheet/sheet-answer.ts';
import { lessonBySlug } from './lessons.ts';
import { lineOf, type MdxNode, plainText } from './mdx/mdx.ts';
import { questionById } from './practice/questions.ts';

export type CommonMistake = { readonly said: string; readonly better: string };

/** The sentences that end interviews, each with what to say instead. */
export function threeMistakes(): readonly CommonMistake[] {
  const quoted = (lessonBySlug('common-mistakes')?.headings ?? []).flatMap(({ text, depth }) =>
    depth === 2 && /^“.+”$/.test(text) ? text : [],
  );
  if (quoted.length !== sayInstead.length)
    throw new Error('content/cheat-sheet.ts needs one sentence for each mistake');
  return quoted.map((said, at) => ({ said, better: sayInstead[at]! }));
}

type Cells = readonly string[];

/** The decision framework, as its chapter corrects it. */
export function decisionTable(): { readonly heads: Cells; readonly rows: readonly Cells[] } {
  const table = sectionOf('trade-offs', 'which-one-to-choose').find(({ type }) => type === 'table');
  const [heads, ...rows] = table?.children?.map(({ children = [] }) => children.map(plainText)) ?? [];
  if (!heads) throw new Error('trade-offs has no table under #which-one-to-choose');
  return { heads, rows };
}

/** The model answers of these chapters, without anything of a learner's. */
export function chapterAnswers(slugs: readonly string[]): readonly SheetAnswer[] {
  return chapters.flatMap(({ lesson, question }) =>
    question && slugs.includes(lesson) ? sheetAnswerOf(questionById(question)!, [], defaultDepth) : [],
  );
}

/** The blocks between a heading and the next one. */
function sectionOf(slug: string, anchor: string): readonly MdxNode[] {
  const lesson = lessonBySlug(slug);
  if (!lesson) throw new Error(`there is no lesson '${slug}'`);
  const { headings, tree } = lesson;
  const index = headings.findIndex((heading) => heading.anchor === anchor);
  const start = headings[index]?.line;
  if (start === undefined) throw new Error(`${slug} has no heading #${anchor}`);
  const end = headings[index + 1]?.line ?? Number.POSITIVE_INFINITY;
  return tree.children?.filter((node) => lineOf(node) > start && lineOf(node) < end) ?? [];
}
