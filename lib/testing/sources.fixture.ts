// The project's code, for tests of its structure.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pathFrom } from './paths.fixture.ts';

export const root = path.resolve(import.meta.dirname, '../..');
const code = /\.(ts|tsx|mjs)$/;

export function filesUnder(folder: string): string[] {
  return readdirSync(path.join(root, folder), { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile() && code.test(entry.name))
    .map((entry) => pathFrom(root, path.join(entry.parentPath, entry.name)))
    .filter((file) => !file.includes('/generated/'));
}

export const sources = ['app', 'components', 'content', 'lib', 'prisma', 'e2e'].flatMap(filesUnder);
export const read = (file: string) => readFileSync(path.join(root, file), 'utf8');
export const isTest = (file: string) => /\.(test|e2e|fixture)\.tsx?$/.test(file);

/** What a file imports under this name, as a path from the root. */
export const fromRoot = (file: string, target: string) =>
  target.startsWith('#') ? target.slice(1) : path.posix.join(path.dirname(file), target);

/** The project files that a file imports, as paths from the root. */
export function importsOf(file: string): string[] {
  const found = [...read(file).matchAll(/(?:from|import)\s*\(?\s*'([.#][^']+)'/g)].map((match) => match[1]!);
  return found.map((target) => fromRoot(file, target));
}
