// The code blocks of the course as a reader sees them, and the record of which ones have a test.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { lineOf, type MdxNode, parse, splitFrontMatter } from '#lib/node/course/mdx/mdx.ts';

export type Block = { readonly file: string; readonly line: number; readonly language: string; readonly code: string };

const content = path.join(import.meta.dirname, '../../../content');

const codeIn = (node: MdxNode): MdxNode[] => (node.type === 'code' ? [node] : (node.children ?? []).flatMap(codeIn));

function blocksIn(file: string): Block[] {
  const text = readFileSync(path.join(content, file), 'utf8');
  // Parsing is slow, and most files have no code.
  if (!/```|~~~/.test(text)) return [];
  return codeIn(parse(splitFrontMatter(text).body)).map((node) => ({
    file,
    line: lineOf(node),
    language: node.lang ?? '',
    code: node.value ?? '',
  }));
}

export const blocks: readonly Block[] = ['lessons', 'use-cases', 'questions']
  .flatMap((folder) => readdirSync(path.join(content, folder)).map((name) => `${folder}/${name}`))
  .flatMap(blocksIn);

export const placeOf = ({ file, line }: Block): string => `content/${file}:${line}`;

const taken = new Set<Block>();

/** The one block of this lesson, use case or question that contains the words. It then counts as tested. */
export function printed(slug: string, words: string): string {
  const name = new RegExp(`/(\\d+-)?${slug}\\.mdx$`);
  const found = blocks.filter(({ file, code }) => name.test(file) && code.includes(words));
  if (found.length !== 1) throw new Error(`${slug} has ${found.length} code blocks with “${words}”`);
  taken.add(found[0]!);
  return found[0]!.code;
}

/** The places of the blocks in this language that no test has asked for. */
export function untested(language: string): string[] {
  return blocks.filter((block) => block.language === language && !taken.has(block)).map(placeOf);
}
