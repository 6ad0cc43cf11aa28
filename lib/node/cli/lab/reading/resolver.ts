// Finds the file that an import means. That can depend on how the project is run, which its files do not tell. So each
// possible way is looked up: the likeliest gives the file, and one that disagrees gives a doubt.
import { isBuiltin } from 'node:module';
import path from 'node:path';
import { clientsAmong } from '#lib/code/entry/files/client-kind.ts';
import type { ImportForm } from '#lib/code/entry/files/imports.ts';
import { type LookupRules, lookUp, type ProblemReport } from './lookup.ts';
import { findOtherBuilds } from './other-builds.ts';
import { foldersUpFrom, hasFile, isInside, readManifest, readText } from './project-folder.ts';

/** Real paths, which may be outside the project. */
export type ResolvedImport = {
  readonly file: string;
  /** The file that another way to run the project would load. */
  readonly other?: string;
  /** It is in TypeScript's `outDir`, so the next build replaces it. */
  readonly isBuilt: boolean;
};

const nodeRules: LookupRules = { extensions: ['.js', '.json', '.node'] };
const typeScriptRules: LookupRules = {
  extensions: ['.ts', '.tsx', '.js', '.jsx'],
  extensionAlias: { '.js': ['.ts', '.tsx', '.js'], '.mjs': ['.mts', '.mjs'], '.cjs': ['.cts', '.cjs'] },
  extensionAliasForExports: true,
};
/** For an import that neither Node nor TypeScript finds. */
const bundlerRules: LookupRules = { extensions: ['.mts', '.mjs', '.cts', '.cjs', '.json'] };
/** A bundler may try those endings first, and takes any file before a folder. */
const bundlerFirstRules: LookupRules = {
  extensions: ['.mjs', '.mts', '.cjs', '.cts', '.ts', '.tsx', '.js', '.jsx', '.json'],
};
const nodeConditions = ['node', 'node-addons', 'module-sync'];
/** No setting of a server turns these on or off. */
const fixedConditions = [...nodeConditions, 'import', 'require', 'default', 'browser'];

const isTypeScript = (file: string): boolean => /\.[cm]?tsx?$/.test(file);

const findNearest = (folder: string, names: readonly string[]): string | undefined =>
  foldersUpFrom(folder).flatMap((one) =>
    names.filter((name) => hasFile(one, name)).map((name) => path.join(one, name)),
  )[0];

/** The likeliest first. Outside an ES module, a compiler may turn `import` into `require`. */
function findLoaders(from: string, form: ImportForm): readonly string[] {
  if (form === 'require' || (form === 'static' && from.endsWith('.cts'))) return ['require'];
  const manifest = findNearest(path.dirname(from), ['package.json']);
  const isModule = /\.m[jt]s$/.test(from) || (manifest && readManifest(path.dirname(manifest)).type === 'module');
  if (isModule || (form === 'dynamic' && !isTypeScript(from))) return ['import'];
  return form === 'static' && isTypeScript(from) ? ['require', 'import'] : ['import', 'require'];
}

/** Those that `node --conditions`, `customConditions` or a bundler can turn on. */
function customConditionsOf(target: unknown): readonly string[] {
  if (typeof target !== 'object' || target === null) return [];
  const own = Object.keys(target).filter((key) => !/^[.#\d]/.test(key) && !fixedConditions.includes(key));
  return [...own, ...Object.values(target).flatMap(customConditionsOf)];
}

function readConditions(settings: string): readonly string[] {
  if (path.basename(settings) !== 'package.json') return [];
  const { imports, exports } = readManifest(path.dirname(settings));
  return customConditionsOf([imports, exports]);
}

function readOutDirs(settings: string): readonly string[] {
  const found = [...readText(settings).matchAll(/"outDir"\s*:\s*"([^"]*)"/g)];
  return found.map(([, name = '']) => path.resolve(path.dirname(settings), name));
}

/** `forms` are the ways in which the file `from` imports this name. */
export function findImport(
  from: string,
  name: string,
  forms: readonly ImportForm[],
  report: ProblemReport,
): ResolvedImport | null {
  // With a `baseUrl`, the project's own redis.ts would stand for the package that it imports.
  if (isBuiltin(name) || (clientsAmong([name]).length > 0 && !name.startsWith('redis/'))) return null;
  const folder = path.dirname(from);
  const config = findNearest(folder, ['tsconfig.json', 'jsconfig.json']);
  const tsconfig = !name.startsWith('.') && (config ?? false);
  const loaders = [...new Set(forms.flatMap((form) => findLoaders(from, form)))];
  const settings = new Set<string>();
  function filesWith(custom: readonly string[]): readonly string[] {
    const filesBy = (rules: LookupRules): readonly string[] =>
      loaders.flatMap((loader) => {
        const conditionNames = [...nodeConditions, loader, ...custom];
        const found = lookUp(folder, name, { ...rules, conditionNames }, report);
        for (const one of found.settings) settings.add(one);
        return found.file ?? [];
      });
    const plain = filesBy(nodeRules);
    if (plain.length > 0 && !config && !isTypeScript(from)) return plain;
    const typed = filesBy({ ...typeScriptRules, tsconfig });
    const both = isTypeScript(from) ? [...typed, ...plain] : [...plain, ...typed];
    return both.length > 0 ? both : filesBy({ ...bundlerRules, tsconfig });
  }
  const [file, ...others] = filesWith([]);
  // An installed package gets a stub, whichever of its files is meant.
  const isOwn = (one: string): boolean => !path.relative(folder, one).split(path.sep).includes('node_modules');
  if (!file || ![file, ...others].some(isOwn)) return null;
  const custom = name.startsWith('.') ? [] : [...new Set([...settings].flatMap(readConditions))];
  others.push(...custom.flatMap((one) => filesWith([one])));
  const builds = config || isTypeScript(from) ? findOtherBuilds(folder, name, typeScriptRules, config) : [];
  const mayBeBundled = config || isTypeScript(from) || loaders.includes('import');
  for (const rules of [...builds, ...(mayBeBundled ? [{ ...bundlerFirstRules, tsconfig }] : [])]) {
    const conditionNames = [...nodeConditions, ...loaders.slice(0, 1)];
    // A config that the project may never use is not worth a warning.
    others.push(lookUp(folder, name, { ...rules, conditionNames }, () => {}).file ?? file);
  }
  return {
    file,
    other: others.find((one) => path.relative(file, one) !== '' && !/\.d\.[cm]?ts$/.test(one)),
    isBuilt: [...settings].flatMap(readOutDirs).some((out) => isInside(out, file) && !isInside(out, from)),
  };
}
