// Looks up one import by one set of rules, also if a settings file of the project is broken.
import fs from 'node:fs';
import path from 'node:path';
import enhanced, { type FileSystem, type ResolveOptionsOptionalFS } from 'enhanced-resolve';
import { readText } from './project-folder.ts';

export type LookupRules = ResolveOptionsOptionalFS;
/** Is called for each settings file that is of no use. */
export type ProblemReport = (file: string, problem: string) => void;
/** `settings` are the package.json and tsconfig files that were read. */
type Lookup = { readonly file: string | null; readonly settings: readonly string[] };

export function lookUp(folder: string, name: string, rules: LookupRules, report: ProblemReport): Lookup {
  const settings: string[] = [];
  const broken = new Set<string>();
  /** A broken or missing file counts as empty, so that the others still apply. Often a base is just not installed. */
  function readFileSync(file: string): string {
    try {
      const text = broken.has(file) ? '' : readText(file);
      settings.push(file);
      return text.trim() ? text : '{}';
    } catch (error) {
      if (path.basename(file) === 'package.json') throw error;
      report(file, `is ${fs.existsSync(file) ? 'unreadable' : 'missing'}`);
      return '{}';
    }
  }
  const fileSystem = { ...fs, readFileSync } as unknown as FileSystem;
  const resolve = enhanced.create.sync({ ...rules, fileSystem });
  for (;;) {
    try {
      // The resolver escapes a `#` in a path.
      return { file: (resolve(folder, name) || '').replaceAll('\0#', '#') || null, settings };
    } catch (error) {
      const { message } = error as Error;
      const latest = settings.at(-1) ?? '';
      if (!(error instanceof SyntaxError || message.includes('SyntaxError')) || broken.has(latest))
        return { file: null, settings };
      // The parser's other words can quote the file.
      const position = /at position (\d+)/.exec(message)?.[1];
      const line = position && readText(latest).slice(0, Number(position)).split('\n').length;
      report(latest, `is not valid JSON${line ? ` at line ${line}` : ''}`);
      broken.add(latest);
    }
  }
}
