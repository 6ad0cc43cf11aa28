import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { maxSourceLength, maxTotalLength } from '#lib/code/question.ts';
import { needsUnix } from '../../../../../e2e/support/programs.ts';
import { lockFilesOf, maxImportDepth, maxImportedFiles } from './program-files.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'program-files-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** The names start at the project `app`, whose lock is `src/lock.ts`. */
function write(files: Record<string, string | Buffer>): void {
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...files })) {
    const file = path.join(folder, 'app', name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
}
const importing = (...paths: string[]): string => paths.map((one) => `import '${one}';`).join('\n');
const imported = (): Record<string, string> => lockFilesOf(path.join(folder, 'app/src/lock.ts')).imported ?? {};
const numbered = (count: number, textOf: (at: number) => string): Record<string, string> =>
  Object.fromEntries(Array.from({ length: count }, (_, at) => [`src/${at}.js`, textOf(at)]));
const importingAll = (count: number): string => importing(...Array.from({ length: count }, (_, at) => `./${at}`));

test('relative imports are followed, in any encoding', () => {
  write({
    'src/lock.ts': `${importing('./a.js', '../db', './drop.lua', 'b', './missing')}\n// import './b';`,
    'src/a.ts': Buffer.from(`\uFEFFrequire('./times.json'); import('./a');`, 'utf16le'),
    'src/b.ts': '',
    'src/times.json': '{}',
    'src/drop.lua': 'return 1',
    'db/index.js': '',
  });
  expect(Object.keys(imported())).toEqual(['a.ts', '../db/index.js', 'drop.lua', 'times.json']);
});

test('an import reads only code of the same project', needsUnix('links to files for ordinary users'), () => {
  const outside = path.join(folder, 'outside.json');
  const paths = ['../../outside.json', outside, './link.json', './out/outside.json', './text.js', './folder.js'];
  const hidden = ['../.env', '../.keys/a.json', '../notes.txt', '../node_modules/a.js'];
  write({ 'src/lock.ts': importing(...paths, ...hidden), '../outside.json': '"private"', 'src/folder.js/a': '' });
  write(Object.fromEntries(hidden.map((name) => [name.slice(3), '"private"'])));
  symlinkSync(outside, path.join(folder, 'app/src/link.json'));
  symlinkSync(folder, path.join(folder, 'app/src/out'));
  symlinkSync(path.join(folder, 'app/notes.txt'), path.join(folder, 'app/src/text.js'));
  expect(imported()).toEqual({});
});

test('outside a project, an import reaches one folder up', () => {
  write({ 'src/lock.ts': importing('../near.js', '../../far.js'), 'near.js': '', '../far.js': '' });
  rmSync(path.join(folder, 'app/package.json'));
  expect(Object.keys(imported())).toEqual(['../near.js']);
});

test.each([
  ['number', importingAll(40), () => '', maxImportedFiles],
  ['depth', importing('./0'), (at: number) => importing(`./${at + 1}`), maxImportDepth],
  ['size', importingAll(2), (at: number) => ' '.repeat(maxSourceLength + at), 1],
  ['size in all', importingAll(5), () => ' '.repeat(maxTotalLength / 4), 3],
])('imported files are limited in %s', { tags: 'slow' }, (_, source, textOf, count) => {
  write({ 'src/lock.ts': source, ...numbered(40, textOf) });
  expect(Object.keys(imported())).toHaveLength(count);
});
