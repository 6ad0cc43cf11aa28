// Reads content/manual, which is plain Markdown so that it can be read in the repository too.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

export type ManualPage = { readonly slug: string; readonly title: string; readonly body: string };

const folder = path.join(process.cwd(), 'content', 'manual');
const first = 'index.md';

/** On the site, a link to a page of the manual leads to its address, and one to another file is plain text. */
function withSiteLinks(text: string): string {
  return text.replace(/\[([^\]]+)\]\((?!https?:|#|\/)([^)]+)\)/g, (_, label: string, target: string) =>
    /^[\w-]+\.md/.test(target) ? `[${label}](/manual/${target.replace('.md', '')})` : label,
  );
}

/** A recipe's code block names its file after the language, which Markdown does not show. */
const withFileNames = (text: string): string => text.replace(/^(```\w+) (.+)$/gm, 'In `$2`:\n\n$1');

function readPage(name: string): ManualPage {
  const [, title, body = ''] = /^# (.+)\r?\n([\s\S]*)/.exec(readFileSync(path.join(folder, name), 'utf8')) ?? [];
  if (!title) throw new Error(`${name}: a page of the manual starts with its title`);
  return { slug: path.basename(name, '.md'), title, body: withFileNames(withSiteLinks(body)) };
}

/** It also leads to the pages for operators and authors. */
export const learnersPage = (): ManualPage => readPage(first);

export function topicPages(): readonly ManualPage[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith('.md') && name !== first)
    .map(readPage);
}
