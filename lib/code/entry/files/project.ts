// The files of a lock as one text, the main file first, so that a line number is enough to name a place.
import { CodeError, codeError } from '#lib/lock/index.ts';
import type { LockFiles, LockReading } from '../../question.ts';
import { maxTotalLength } from '../../sandbox/limits.ts';
import { lineAt, nodesIn, textOf } from '../../source/syntax.ts';
import { type CodeModule, moduleOf } from './module.ts';

export type LockProject = {
  readonly main: CodeModule;
  /** The main file, then those that it imports. */
  readonly modules: readonly CodeModule[];
  readonly text: string;
  /** A list of their functions, with the same lines as `text`. */
  readonly script: string;
  readonly files: LockReading['files'];
  /** A sentence for each imported file that was given, but is left out. */
  readonly replaced: readonly string[];
  /** The Redis clients that its package.json names. */
  readonly dependencies: readonly string[];
  /** The one to run with, if not the newest. */
  readonly nodeRedisVersion?: number;
};

/** Settings that one of these has checked come from its stub, so the whole file gets one, under its own name. */
const validators = /^(zod|joi|yup|envalid|convict|env-var|@t3-oss\/env.*)$/;

const namesEnv = (module: CodeModule): boolean =>
  nodesIn(module.top, /^(Variable|Property)(Name|Definition)$/).some((node) => textOf(module, node) === 'env');

const replacement = (path: string, why: string): string => `${path} got a stub, since ${why}.`;

/** Throws a `CodeError` if the main file is no code. An imported file that is none is left out. */
export function projectFrom({
  source,
  imported = {},
  links = {},
  doubts = {},
  dependencies = [],
}: LockFiles): LockProject {
  function linkedModule(path: string, text: string): CodeModule {
    const module = moduleOf(path, text);
    const files = new Map(Object.entries(links[path] ?? {}));
    const unsure = new Map(Object.entries(doubts[path] ?? {}));
    const imports = module.imports.map((one) => ({ ...one, file: files.get(one.path), doubt: unsure.get(one.path) }));
    return { ...module, imports };
  }
  const main = linkedModule('', source);
  if (Object.values(imported).reduce((sum, { length }) => sum + length, source.length) > maxTotalLength) {
    throw codeError(`The files are longer than ${maxTotalLength.toLocaleString('en-US')} characters in all.`, null);
  }
  const replaced: string[] = [];
  const others = Object.entries(imported).flatMap(([path, text]) => {
    try {
      const module = linkedModule(path, text);
      if (!module.requires.some((name) => validators.test(name)) || !namesEnv(module)) return module;
      replaced.push(replacement(path, 'it checks its settings with a package'));
    } catch (error) {
      if (!(error instanceof CodeError)) throw error;
      replaced.push(replacement(path, 'it could not be read as code'));
    }
    return [];
  });
  return { ...projectOf(main, others), replaced, dependencies };
}

/** Without the files that only the dropped ones import. */
export function projectWithout(
  { main, modules, replaced, ...settings }: LockProject,
  isDropped: (one: CodeModule) => boolean,
  why: string,
): LockProject {
  const others = modules.filter((one) => one !== main && !isDropped(one));
  const rest = projectOf(main, others);
  const lacking = rest.modules.flatMap((one) =>
    one.requires.flatMap((path) => resolveImport(modules, one, path) ?? []),
  );
  const dropped = modules.filter((one) => lacking.includes(one) && !rest.modules.includes(one));
  return { ...settings, ...rest, replaced: [...replaced, ...dropped.map(({ path }) => replacement(path, why))] };
}

function projectOf(main: CodeModule, others: readonly CodeModule[]): Omit<LockProject, 'replaced' | 'dependencies'> {
  const reached = new Set([main]);
  for (const one of reached) {
    for (const path of one.imports) reached.add(resolveImport(others, one, path.path) ?? main);
  }
  const modules = [...reached];
  const joined = (some: readonly CodeModule[]): string => some.map(({ text }) => `${text}\n`).join('');
  const files = modules.slice(1).map(({ path }, at) => {
    const before = joined(modules.slice(0, at + 1));
    return { path, firstLine: lineAt(before, before.length) };
  });
  const script = `[${modules.map((one) => one.script).join(', ')}]`;
  return { main, modules, text: joined(modules).slice(0, -1), script, files };
}

export function resolveImport(modules: readonly CodeModule[], from: CodeModule, path: string): CodeModule | undefined {
  const file = from.imports.find((one) => one.path === path)?.file;
  return modules.find((module) => module.path === file);
}

export const moduleAt = ({ modules, files }: LockProject, line: number): CodeModule =>
  modules[files.filter(({ firstLine }) => firstLine <= line).length] as CodeModule;
