// Turns MDX into a component. It starts from the tree of `parse`, so the tests check what the site shows.
import type { CompileOptions } from '@mdx-js/mdx';
import type { ComponentType } from 'react';
import * as runtime from 'react/jsx-runtime';
import rehypeSlug from 'rehype-slug';
import { makeMemo } from '#lib/memo.ts';
import { largeLibraries } from '#lib/node/large-libraries.ts';
import { highlight } from './highlight.ts';
import { keepUnits } from './keep-units.ts';
import { type MdxNode, parse, remarkPlugins } from './mdx.ts';

type MdxComponents = Readonly<Record<string, ComponentType<never>>>;
type MdxBody = ComponentType<{ components: MdxComponents }>;

const rehypePlugins = [rehypeSlug, keepUnits, highlight];

async function componentOf(body: string, first: NonNullable<CompileOptions['remarkPlugins']>): Promise<MdxBody> {
  const { evaluate } = await largeLibraries().mdx();
  const { default: Body } = await evaluate(body, {
    ...runtime,
    remarkPlugins: [...first, ...remarkPlugins],
    rehypePlugins,
  });
  return Body as MdxBody;
}

/**
 * Evaluates a body written by the course's authors (never by a user: MDX can run code). `wraps` change its tree first.
 */
export function render(body: string, ...wraps: readonly ((root: MdxNode) => void)[]): Promise<MdxBody> {
  // A plugin may replace the parser. Ours has stored the tree, and gives each call a copy of its own.
  function storedTree(this: { parser?: unknown }): void {
    this.parser = parse;
  }
  return componentOf(body, [storedTree, ...wraps.map((wrap) => () => wrap)]);
}

const rendered = makeMemo<Promise<MdxBody>>();

/** For a page that is rendered on request. It stores no tree, since a running site must not write into its folder. */
export function renderOnce(body: string): Promise<MdxBody> {
  return rendered(body, () => componentOf(body, []));
}
