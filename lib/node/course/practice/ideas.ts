// Reads content/ideas.yaml: what answers can say, where each idea is taught, and which cards drill it.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { perProcess } from '#lib/node/per-process.ts';
import type { Idea } from '#lib/practice/claim.ts';
import { parseYamlOnce } from '../mdx/parse-once.ts';
import { slug } from '../mdx/slug.ts';

const ids = z.array(slug).default([]);
const patterns = z.array(z.string().min(1)).default([]);
export const sectionAddress = z.string().regex(/^[a-z0-9-]+#[a-z0-9-]+$/, 'write it as lesson#anchor');
const idea = z.strictObject({
  id: slug,
  name: z.string().trim().min(1).max(60),
  section: sectionAddress,
  cards: z.array(slug),
  terms: patterns,
  code: patterns,
  signs: patterns,
  unless: patterns,
  contradicts: ids,
  undoes: ids,
  opposites: ids,
});
const ideasSchema = z.strictObject({
  words: z.record(slug, z.string().min(1)).default({}),
  sound: z.array(idea),
  mistake: z.array(idea),
  tool: z.array(idea),
});

export function readIdeas(file: string): readonly Idea[] {
  const parsed = ideasSchema.safeParse(parseYamlOnce(file));
  if (!parsed.success) throw new Error(`ideas.yaml: ${z.prettifyError(parsed.error)}`);
  const { words } = parsed.data;
  const spelledOut = (sign: string): string =>
    sign.replace(/<([a-z-]+)>/g, (_, name: string) => {
      if (!words[name]) throw new Error(`ideas.yaml: there is no group of words <${name}>`);
      return `(?:${words[name]})`;
    });
  return (['sound', 'mistake', 'tool'] as const).flatMap((kind) =>
    parsed.data[kind].map((one) => ({ ...one, kind, signs: one.signs.map(spelledOut) })),
  );
}

const kept = perProcess<{ file?: string; ideas?: readonly Idea[] }>('ideas', () => ({}));

/** Read once; in development, parsed again when the file changes. */
export function allIdeas(): readonly Idea[] {
  if (kept.ideas && process.env.NODE_ENV !== 'development') return kept.ideas;
  const file = readFileSync(path.join(process.cwd(), 'content', 'ideas.yaml'), 'utf8');
  const ideas = (kept.file === file && kept.ideas) || readIdeas(file);
  Object.assign(kept, { file, ideas });
  return ideas;
}
