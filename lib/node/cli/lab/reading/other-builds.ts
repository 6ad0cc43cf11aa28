// The rules by which other builds of a project look up an import: with a second tsconfig, or with `moduleSuffixes`.
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { type LookupRules, lookUp } from './lookup.ts';
import { foldersUpFrom, isInside, readText } from './project-folder.ts';

function findConfigsIn(folder: string): readonly string[] {
  try {
    const names = readdirSync(folder).filter((name) => /^[jt]sconfig([.-].+)?\.json$/.test(name));
    return names.sort().map((name) => path.join(folder, name));
  } catch {
    return [];
  }
}

function readSuffixLists(settings: string): readonly (readonly string[])[] {
  const lists = [...readText(settings).matchAll(/"moduleSuffixes"\s*:\s*\[([^\]]*)\]/g)];
  return lists.map(([, list = '']) => [...list.matchAll(/"([^"]*)"/g)].map(([, suffix = '']) => suffix));
}

function withSuffixes(rules: LookupRules, suffixes: readonly string[]): LookupRules {
  const expand = (endings: string | readonly string[] = []): string[] =>
    [endings].flat().flatMap((ending) => suffixes.map((suffix) => suffix + ending));
  const aliases = Object.entries({ '.ts': '.ts', ...rules.extensionAlias }).map(([from, to]) => [from, expand(to)]);
  return { ...rules, extensions: expand(rules.extensions), extensionAlias: Object.fromEntries(aliases) };
}

/** Variants of TypeScript's `rules`, for each config from `folder` up to the `nearest` usual one. */
export function findOtherBuilds(
  folder: string,
  name: string,
  rules: LookupRules,
  nearest?: string,
): readonly LookupRules[] {
  return foldersUpFrom(folder)
    .filter((one) => !nearest || isInside(path.dirname(nearest), one))
    .flatMap(findConfigsIn)
    .flatMap((config) => {
      // A lookup also reads the files that the config extends.
      const { settings } = lookUp(folder, name, { ...rules, tsconfig: config }, () => {});
      const own = { ...rules, tsconfig: !name.startsWith('.') && config };
      return [own, ...settings.flatMap(readSuffixLists).map((suffixes) => withSuffixes(own, suffixes))];
    });
}
