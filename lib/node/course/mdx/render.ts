// Turns MDX into a component. It starts from the tree of `parse`, so the tests check what the site shows.
import { evaluate } from '@mdx-js/mdx';
import type { ComponentType } from 'react';
import * as runtime from 'react/jsx-runtime';
import rehypeSlug from 'rehype-slug';
import { highlight } from './highlight.ts';
import { keepUnits } from './keep-units.ts';
import { type MdxNode, parse, remarkPlugins } from './mdx.ts';

type MdxComponents = Readonly<Record<string, ComponentType<never>>>;

const rehypePlugins = [rehypeSlug, keepUnits, highlight];

/**
 * Evaluates a body written by the course's authors (never by a user: MDX can run code). `wraps` change its tree first.
 */
export async function render(
  body: string,
  ...wraps: readonly ((root: MdxNode) => void)[]
): Promise<ComponentType<{ components: MdxComponents }>> {
  // A plugin may replace the parser. Ours has stored the tree, and gives each call a copy of its own.
  function storedTree(this: { parser?: unknown }): void {
    this.parser = parse;
  }
  const plugins = [storedTree, ...wraps.map((wrap) => () => wrap), ...remarkPlugins];
  const { default: Body } = await evaluate(body, { ...runtime, remarkPlugins: plugins, rehypePlugins });
  return Body as ComponentType<{ components: MdxComponents }>;
}
