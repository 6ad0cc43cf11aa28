// Reads the file of a lock, and the files that it imports. The code may be a stranger's, so an import reaches only code
// of the same project.
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import path from 'node:path';
import { pathsFor, relativeImportsOf } from '#lib/code/entry/files/imports.ts';
import { type LockFiles, maxSourceLength, maxTotalLength } from '#lib/code/question.ts';
import { count } from '#lib/lock/index.ts';
import { decoded, encodingOf } from '#lib/node/reading/encoding.ts';
import { typedPath } from '../../typed-path.ts';
import { UsageError } from '../../usage-error.ts';

export const maxImportedFiles = 30;
export const maxImportDepth = 4;
/** A character takes at most four bytes. */
const maxBytes = 4 * maxSourceLength;

/** An import that is not read gets a stub. The nearest files come first. */
export function lockFilesOf(file: string): LockFiles {
  const source = sourceOf(file);
  const folder = path.dirname(realpathSync(typedPath(file)));
  const root = rootOf(folder);
  const imported: Record<string, string> = {};
  const queue = [{ from: '', text: source, depth: 0 }];
  let left = maxTotalLength - source.length;
  for (const { from, text, depth } of queue) {
    const isCode = depth < maxImportDepth && text.length <= maxSourceLength && !/\.(json|lua)$/.test(from);
    for (const name of isCode ? relativeImportsOf(text) : []) {
      const found = pathsFor(from, name).find((one) => isReadable(root, path.join(folder, one)));
      if (!found || Object.hasOwn(imported, found) || queue.length > maxImportedFiles) continue;
      const read = importedText(path.join(folder, found));
      if (read === null || read.length > Math.min(left, maxSourceLength)) continue;
      left -= read.length;
      imported[found] = read;
      queue.push({ from: found, text: read, depth: depth + 1 });
    }
  }
  return { source, imported };
}

/** The nearest folder with `.git` or `package.json`, or else the one above. Never a user's whole home. */
function rootOf(folder: string): string {
  const isTooWide = (one: string): boolean => one === tmpdir() || isInside(one, homedir());
  const above: string[] = [];
  for (let one = folder; !isTooWide(one) && !above.includes(one); one = path.dirname(one)) above.push(one);
  const isProject = (one: string): boolean => ['.git', 'package.json'].some((name) => existsSync(path.join(one, name)));
  return above.find(isProject) ?? above[1] ?? folder;
}

function isInside(folder: string, file: string): boolean {
  const way = path.relative(folder, file);
  return way.split(path.sep)[0] !== '..' && !path.isAbsolute(way);
}

/** A link counts as the file that it leads to. */
function isReadable(root: string, file: string): boolean {
  try {
    const real = realpathSync(file);
    const isHidden = /(^|[\\/])(\.|node_modules[\\/])/.test(path.relative(root, real));
    const stats = statSync(real);
    const isSmallFile = stats.isFile() && stats.size <= maxBytes;
    return isInside(root, real) && !isHidden && path.extname(real) === path.extname(file) && isSmallFile;
  } catch {
    return false;
  }
}

function textOf(file: string): string {
  const bytes = readFileSync(file);
  return decoded(bytes, encodingOf(bytes));
}

function importedText(file: string): string | null {
  try {
    return textOf(file);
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
    return textOf(whole);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(
      (error as NodeJS.ErrnoException).code === 'ENOENT' ? `there is no file ${file}` : `${file} cannot be read`,
    );
  }
}
