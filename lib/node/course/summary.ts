// Reads a chapter's “In 30 seconds” for other pages, so that it is written once. A missing part stops the build.
import { summary } from '#lib/plan/types.ts';
import { lessonBySlug } from './lessons.ts';
import { plainText } from './mdx/mdx.ts';
import { sectionsOf } from './mdx/sections.ts';

type Cells = readonly string[];

/** Plain text, with code in backticks. */
export type Summary = { readonly heads: Cells; readonly rows: readonly Cells[]; readonly say: string };

export function summaryOf(slug: string): Summary {
  const lesson = lessonBySlug(slug);
  const blocks = (lesson && sectionsOf(lesson.tree).get(summary)) ?? [];
  const table = blocks.find(({ type }) => type === 'table');
  const say = blocks.find(({ name }) => name === 'SayThis');
  const [heads, ...rows] = table?.children?.map(({ children = [] }) => children.map(plainText)) ?? [];
  if (!heads || !say) throw new Error(`${slug} needs a table and a <SayThis> under #${summary}`);
  return { heads, rows, say: plainText(say).trim() };
}
