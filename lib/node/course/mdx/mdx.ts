// Parses MDX into the syntax tree from which cards, quizzes and claims are read.
import GithubSlugger from 'github-slugger';
import { largeLibraries } from '#lib/node/large-libraries.ts';
import { parseOnce, parseYamlOnce } from './parse-once.ts';
import { placeCites } from './place-cites.ts';

const { createProcessor } = await largeLibraries().mdx();
const { default: remarkGfm } = await largeLibraries().remarkGfm();

/** A node of the syntax tree, with the fields that we use. */
export type MdxNode = {
  readonly type: string;
  readonly name?: string | null;
  readonly value?: string;
  readonly depth?: number;
  /** Of a code block. */
  readonly lang?: string | null;
  /** Of a link or an image. */
  readonly url?: string;
  readonly attributes?: readonly { readonly type: string; readonly name?: string; readonly value?: unknown }[];
  readonly children?: readonly MdxNode[];
  readonly position?: { readonly start: { readonly line: number } };
};

export const remarkPlugins = [remarkGfm, placeCites];

/** Splits a file into front matter (as plain data) and body. The body keeps its line numbers for messages. */
export function splitFrontMatter(text: string): { readonly data: unknown; readonly body: string } {
  const match = /^---\r?\n([\s\S]*?)\r?\n---\r?\n/.exec(text);
  if (!match) return { data: null, body: text };
  const blank = '\n'.repeat(match[0].split('\n').length - 1);
  // The extra line stands for the opening dashes, so that the YAML parser reports the right line.
  return { data: parseYamlOnce(`\n${match[1]}`), body: blank + text.slice(match[0].length) };
}

export function parse(body: string): MdxNode {
  return parseOnce(body, (text) => createProcessor({ remarkPlugins }).parse(text) as unknown as MdxNode);
}

/** All elements of these names, in the order of the text. */
export function elements(node: MdxNode, ...names: readonly string[]): MdxNode[] {
  const inside = (node.children ?? []).flatMap((child) => elements(child, ...names));
  const isElement = node.type === 'mdxJsxFlowElement' || node.type === 'mdxJsxTextElement';
  return isElement && names.includes(node.name ?? '') ? [node, ...inside] : inside;
}

/** The attributes of an element as plain strings; an attribute without a value is `true`. Expressions are refused. */
export function attributes(node: MdxNode): Record<string, string | true> {
  return Object.fromEntries(
    (node.attributes ?? []).map((attribute) => {
      const { name, value } = attribute;
      if (
        attribute.type !== 'mdxJsxAttribute' ||
        !name ||
        (value !== null && value !== undefined && typeof value !== 'string')
      ) {
        throw new Error(
          `<${node.name}> on line ${node.position?.start.line}: attributes are plain strings, not expressions`,
        );
      }
      return [name, value ?? true];
    }),
  );
}

/** The text inside a node, with inline code in backticks. */
export function plainText(node: MdxNode): string {
  if (node.type === 'inlineCode') return `\`${node.value}\``;
  if (node.type === 'text') return node.value ?? '';
  return (node.children ?? []).map(plainText).join('');
}

export function lineOf(node: MdxNode): number {
  return node.position?.start.line ?? 0;
}

/** `anchor` is the id that the page gives it. */
export type Heading = { readonly text: string; readonly anchor: string; readonly depth: number; readonly line: number };

/** All headings in the order of the text, with the anchors that rehype-slug gives them. */
export function headingsOf(tree: MdxNode): Heading[] {
  const slugger = new GithubSlugger();
  const inside = (node: MdxNode): MdxNode[] =>
    node.type === 'heading' ? [node] : (node.children ?? []).flatMap(inside);
  return inside(tree).map((node) => {
    const text = plainText(node);
    return { text, anchor: slugger.slug(text), depth: node.depth ?? 2, line: lineOf(node) };
  });
}
