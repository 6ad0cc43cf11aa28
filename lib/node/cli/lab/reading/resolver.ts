// Finds the file that an import means, as Node and TypeScript do in this project.
import fs from 'node:fs';
import { isBuiltin } from 'node:module';
import path from 'node:path';
import enhanced, { type FileSystem } from 'enhanced-resolve';
import { clientsAmong } from '#lib/code/entry/files/client-kind.ts';
import { foldersUpFrom, hasFile, readText } from './project-folder.ts';

const options = {
  conditionNames: ['node', 'import', 'require'],
  extensionAlias: { '.js': ['.js', '.ts'], '.mjs': ['.mjs', '.mts'], '.cjs': ['.cjs', '.cts'] },
  extensions: ['.ts', '.js', '.mts', '.mjs', '.cts', '.cjs', '.json'],
};

const findConfig = (folder: string): string | undefined =>
  foldersUpFrom(folder).flatMap((one) =>
    ['tsconfig.json', 'jsconfig.json'].filter((name) => hasFile(one, name)).map((name) => path.join(one, name)),
  )[0];

/** Returns a real path, which may be outside the project. `report` hears of each settings file that is of no use. */
export function findImport(
  folder: string,
  name: string,
  report: (file: string, problem: string) => void,
): string | null {
  // With a `baseUrl`, the project's own redis.ts would stand for the package that it imports.
  if (isBuiltin(name) || (clientsAmong([name]).length > 0 && !name.startsWith('redis/'))) return null;
  const config = name.startsWith('.') ? undefined : findConfig(folder);
  const broken = new Set<string>();
  let latest = '';
  /** A broken or missing file counts as empty, so that the others still apply. Often a base is just not installed. */
  function readFileSync(file: string): string {
    try {
      const text = broken.has(file) ? '' : readText(file);
      latest = file;
      return text.trim() ? text : '{}';
    } catch (error) {
      if (path.basename(file) === 'package.json') throw error;
      report(file, `is ${fs.existsSync(file) ? 'unreadable' : 'missing'}`);
      return '{}';
    }
  }
  const fileSystem = { ...fs, readFileSync } as unknown as FileSystem;
  const resolve = enhanced.create.sync({ ...options, fileSystem, tsconfig: config ?? false });
  for (;;) {
    try {
      return resolve(folder, name) || null;
    } catch (error) {
      const { message } = error as Error;
      if (!(error instanceof SyntaxError || message.includes('SyntaxError')) || broken.has(latest)) return null;
      // The parser's other words can quote the file.
      const position = /at position (\d+)/.exec(message)?.[1];
      const line = position && readText(latest).slice(0, Number(position)).split('\n').length;
      report(latest, `is not valid JSON${line ? ` at line ${line}` : ''}`);
      broken.add(latest);
    }
  }
}
