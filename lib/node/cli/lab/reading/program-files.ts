// Reads the file of a lock, and the files that it imports. The code may be a stranger's, so an import reaches only code
// of the same project.
import { realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import { importFormsOf } from '#lib/code/entry/files/imports.ts';
import { type LockFiles, maxSourceLength, maxTotalLength } from '#lib/code/question.ts';
import { parseSource } from '#lib/code/source/syntax.ts';
import { count } from '#lib/lock/index.ts';
import { typedPath } from '../../typed-path.ts';
import { UsageError } from '../../usage-error.ts';
import { findClientPackages, findNodeRedis } from './dependencies.ts';
import { findRoot, isInside, readText } from './project-folder.ts';
import { findImport } from './resolver.ts';

export const maxImportedFiles = 30;
export const maxImportDepth = 4;
/** A character takes at most four bytes. */
const maxBytes = 4 * maxSourceLength;

const isNodeRedis = (name: string): boolean => name === 'redis' || name === '@redis/client';

/** An import that is not read gets a stub. The nearest files come first. */
export function lockFilesOf(file: string): LockFiles {
  const source = sourceOf(file);
  const main = realpathSync(typedPath(file));
  const folder = path.dirname(main);
  const root = findRoot(folder);
  const keyOf = (real: string): string => path.relative(folder, real).replaceAll(path.sep, '/');
  const imported: Record<string, string> = {};
  const links: Record<string, Record<string, string>> = {};
  const doubts: Record<string, Record<string, string>> = {};
  const problems = new Set<string>();
  const report = (settings: string, problem: string): void =>
    void problems.add(`The settings file ${keyOf(settings)} ${problem}, so any import that needs it got a stub.`);
  let nodeRedis: LockFiles['nodeRedis'];
  const queue = [{ from: '', text: source, depth: 0 }];
  let left = maxTotalLength - source.length;
  for (const { from, text, depth } of queue) {
    if (text.length > maxSourceLength || /\.(json|lua)$/.test(from)) continue;
    const own = from ? path.resolve(folder, from) : main;
    for (const [name, forms] of importFormsOf(parseSource(text))) {
      if (isNodeRedis(name)) nodeRedis ??= findNodeRedis(path.dirname(own), name);
      const resolved = findImport(own, name, forms, report);
      if (!resolved) continue;
      const { file: real, other, isBuilt } = resolved;
      const found = keyOf(real);
      const doubt = other
        ? `“${name}” was read as ${found}, but may mean ${keyOf(other)}`
        : isBuilt && `${found} is built from a file that was not read`;
      if (doubt) doubts[from] = { ...doubts[from], [name]: doubt };
      if (!Object.hasOwn(imported, found)) {
        const read = depth < maxImportDepth && queue.length <= maxImportedFiles ? readImported(root, real) : null;
        if (read === null || read.length > Math.min(left, maxSourceLength)) continue;
        left -= read.length;
        imported[found] = read;
        queue.push({ from: found, text: read, depth: depth + 1 });
      }
      links[from] = { ...links[from], [name]: found };
    }
  }
  const dependencies = findClientPackages(folder);
  nodeRedis ??= findNodeRedis(folder, dependencies.find(isNodeRedis) ?? 'redis');
  return { source, imported, links, doubts, dependencies, nodeRedis, problems: [...problems] };
}

/** Null unless it is code of the project. A link counts as the file that it leads to. */
function readImported(root: string, file: string): string | null {
  try {
    const real = realpathSync(file);
    const isHidden = /(^|[\\/])(\.|node_modules[\\/])/i.test(path.relative(root, real));
    return isInside(root, real) && !isHidden && /\.([cm]?[jt]s|json|lua)$/.test(real) ? readText(real) : null;
  } catch {
    return null;
  }
}

function sourceOf(file: string): string {
  const whole = typedPath(file);
  try {
    const stats = statSync(whole);
    if (!stats.isFile()) throw new UsageError(`${file} is not a file`);
    if (stats.size > maxBytes) throw new UsageError(`${file} is longer than ${count(maxSourceLength, 'character')}`);
    return readText(whole);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(
      (error as NodeJS.ErrnoException).code === 'ENOENT' ? `there is no file ${file}` : `${file} cannot be read`,
    );
  }
}
