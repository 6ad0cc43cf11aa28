// The code blocks of the manual's recipes, for the tests that run them. A block for a whole file names the file after
// its language.
import { readFileSync } from 'node:fs';
import path from 'node:path';

export type Example = { readonly language: string; readonly file: string | undefined; readonly text: string };

const document = ['authoring.md', 'extending.md']
  .map((name) => readFileSync(path.join(import.meta.dirname, '../../content/manual', name), 'utf8'))
  .join('\n');

export const examples: readonly Example[] = [...document.matchAll(/^```(\w+) ?(.*)\n([\s\S]*?)^```$/gm)].map(
  ([, language = '', file, text = '']) => ({ language, file: file || undefined, text }),
);

/** The one example of a file in this folder. */
export function exampleIn(folder: string): Example & { readonly file: string } {
  const [found, ...others] = examples.filter(({ file }) => file?.startsWith(`${folder}/`));
  if (!found?.file || others.length > 0) throw new Error(`The manual needs exactly one example in ${folder}`);
  return { ...found, file: found.file };
}
