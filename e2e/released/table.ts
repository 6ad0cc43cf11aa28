// Reads a release's table, and compares an answer with one of its lines. released.e2e.ts explains the lines.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from '@playwright/test';

export type Line = { readonly start: string; readonly texts: readonly string[] };

export function readTable(release: string): readonly Line[] {
  const table = readFileSync(path.join(import.meta.dirname, `${release}.txt`), 'utf8');
  return table
    .replaceAll('\n  | ', ' | ')
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => line.split(' | '))
    .map(([start = '', ...texts]) => ({ start, texts }));
}

export const releases = readdirSync(import.meta.dirname)
  .filter((file) => file.endsWith('.txt') && file !== 'addresses.txt')
  .map((file) => path.basename(file, '.txt'));

/** The words after `name` in the line that starts with it. */
export const settingOf = (table: readonly Line[], name: string): readonly string[] =>
  table
    .find(({ start }) => start.startsWith(`${name} `))
    ?.start.split(' ')
    .slice(1) ?? [];

const entities: Readonly<Record<string, string>> = { '&quot;': '"', '&#x27;': "'", '&amp;': '&', '&lt;': '<' };

/** Without markup, spaces and case. */
export function lettersOf(text: string): string {
  return text
    .replace(/<script\b.*?<\/script>|<!--.*?-->|<[^>]*>|\s/gs, '')
    .replace(/&(quot|#x27|amp|lt);/g, (entity) => entities[entity] ?? entity)
    .toLowerCase();
}

export function expectTexts(answer: string, { start, texts }: Line): void {
  const letters = lettersOf(answer);
  const missing = texts.filter((text) => !letters.includes(lettersOf(text)));
  expect.soft(missing, `${start} no longer says this`).toEqual([]);
}
