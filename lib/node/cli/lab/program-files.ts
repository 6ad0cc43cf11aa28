// Reads the file of a lock, and the files that it imports.
import { readFileSync, statSync } from 'node:fs';
import { type LockFiles, maxSourceLength } from '#lib/code/question.ts';
import { count } from '#lib/lock/index.ts';
import { decoded, encodingOf } from '#lib/node/reading/encoding.ts';
import { Mistake } from '../mistake.ts';
import { typedPath } from '../typed-path.ts';

export function lockFilesOf(file: string): LockFiles {
  return { source: sourceOf(file) };
}

/** A character takes at most four bytes. */
const maxBytes = 4 * maxSourceLength;

function sourceOf(file: string): string {
  const whole = typedPath(file);
  try {
    const stats = statSync(whole);
    if (!stats.isFile()) throw new Mistake(`${file} is not a file`);
    if (stats.size > maxBytes) throw new Mistake(`${file} is longer than ${count(maxSourceLength, 'character')}`);
    const bytes = readFileSync(whole);
    return decoded(bytes, encodingOf(bytes));
  } catch (error) {
    if (error instanceof Mistake) throw error;
    throw new Mistake(
      (error as NodeJS.ErrnoException).code === 'ENOENT' ? `there is no file ${file}` : `${file} cannot be read`,
    );
  }
}
