// What a file imports, and which file a relative import means.
import { childrenOf, nodesIn, type ParsedText, parseSource, textOf } from './syntax.ts';

/** `name` is the variable that holds the whole module or its default export. */
export type FileImport = { readonly path: string; readonly name: string | null };

const isRelative = (path: string): boolean => /^\.\.?(\/|$)/.test(path);

export function importsOf(file: ParsedText): readonly FileImport[] {
  return nodesIn(file.top, /^String$/).flatMap((node) => {
    const before = file.text.slice(Math.max(0, node.from - 200), node.from);
    if (!/(\b(from|import)|\b(require|import)\s*\()\s*$/.test(before)) return [];
    const declared = childrenOf(node.parent).find(({ name }) => name === 'VariableDefinition');
    const name = textOf(file, declared) || /([\w$]+)\s*=\s*require\s*\(\s*$/.exec(before)?.[1];
    return { path: textOf(file, node).slice(1, -1), name: name ?? null };
  });
}

export const relativeImportsOf = (source: string): readonly string[] =>
  [...new Set(importsOf(parseSource(source)).map(({ path }) => path))].filter(isRelative);

const endings = ['.ts', '.js', '.mts', '.mjs', '.cts', '.cjs'];

/** The files that an import in the file `from` can mean, the likeliest first. Paths start at the main file's folder. */
export function pathsFor(from: string, imported: string): readonly string[] {
  if (!isRelative(imported)) return [];
  const parts: string[] = [];
  for (const part of [...from.split('/').slice(0, -1), ...imported.split('/')]) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(part);
  }
  const path = parts.join('/');
  const inFolder = endings.map((ending) => [...parts, `index${ending}`].join('/'));
  if (/(^|\/)\.{0,2}$/.test(imported)) return inFolder;
  if (/\.([cm]?[jt]s|json|lua)$/.test(path)) return [path, path.replace(/js$/, 'ts')];
  return [...[...endings, '.json'].map((ending) => path + ending), ...inFolder];
}
