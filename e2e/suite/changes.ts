// Which files have changed, and which others import them.
import { execFileSync } from 'node:child_process';
import { importsOf, root, sources } from '#lib/testing/sources.fixture.ts';
import { programPath } from '../support/programs.ts';

/** All that differs from the commit, also new and deleted files. */
export function changedSince(commit: string, cwd: string = root): string[] {
  const git = (...args: string[]): string[] =>
    execFileSync(programPath('git'), args, { cwd, encoding: 'utf8', stdio: 'pipe' }).split('\0').filter(Boolean);
  return [
    ...git('diff', '--name-only', '--no-renames', '-z', commit, '--'),
    ...git('ls-files', '--others', '--exclude-standard', '-z'),
  ];
}

/** These files, and all that import one of them, directly or through others. */
export function withImporters(files: readonly string[]): string[] {
  const imports = sources.map((file) => ({ file, targets: new Set(importsOf(file)) }));
  const found = new Set(files);
  for (const target of found) for (const { file, targets } of imports) if (targets.has(target)) found.add(file);
  return [...found];
}
