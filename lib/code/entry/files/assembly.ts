// Joins the files of a lock and the stubs into the code that a sandbox runs.
import type { ClientKind } from '../../runtime/host.ts';
import { loadingText } from '../../runtime/imports/index.ts';
import type { ModulePlan } from '../../runtime/imports/parts.ts';
import type { Assembly } from '../../sandbox/interpreter.ts';
import { preludeOf } from '../../sandbox/prelude.ts';
import { isLogger } from '../../source/logging.ts';
import { demoNamesOf } from './demos.ts';
import type { CodeModule } from './module.ts';
import { type LockProject, resolveImport } from './project.ts';

const commandCall =
  /\b(?!multi|pipeline|batch)([\w$]+)(?:\(\))?[)!?]*\.(?:setnx|eval|evalsha|defineCommand|set(?=\([^;]{0,300}\bnx\b))\(/gi;
const objectUse = /\b(\w+)(?:\?\.|[.([])/g;
const definition = /\bdefineCommand\(\s*['"`](\w+)/g;

export function assemblyFor(project: LockProject, kind: ClientKind): Assembly {
  const { modules, text, script } = project;
  const namesAt = (pattern: RegExp): readonly string[] => [
    ...new Set(modules.flatMap(({ code }) => [...code.matchAll(pattern)].map(([, name = '']) => name))),
  ];
  const settings = {
    clientNames: namesAt(commandCall),
    definedCommands: namesAt(definition),
    objectNames: namesAt(objectUse),
  };
  const plans = modules.map((module) => planOf(modules, module));
  const prelude = preludeOf(kind, loadingText(plans, settings), project.nodeRedisVersion);
  const files = modules
    .map(({ compiled }, at) => ({ ...compiled, firstLine: project.files[at - 1]?.firstLine ?? 1 }))
    .filter((file) => !isLogger(file));
  return { text, script, prelude, files, demoNames: demoNamesOf(project.main, project.main.demos) };
}

function planOf(modules: readonly CodeModule[], module: CodeModule): ModulePlan {
  const importsOf = (one: CodeModule): readonly CodeModule[] =>
    one.requires.flatMap((path) => resolveImport(modules, one, path) ?? []);
  const awaits = (start: CodeModule): boolean => {
    const reached = new Set([start]);
    for (const one of reached) for (const other of importsOf(one)) reached.add(other);
    return [...reached].some((one) => one.awaits);
  };
  const imports = module.imports.map(({ path, name }) => {
    const file = resolveImport(modules, module, path);
    if (file && isLogger(file.compiled)) return [path, 'logger'];
    return [path, file ? modules.indexOf(file) : name];
  });
  const waitsFor = awaits(module)
    ? importsOf(module)
        .filter(awaits)
        .map((one) => modules.indexOf(one))
    : null;
  // A wrapper may need a class that the main file imports only as a type.
  const others = module.path ? [] : modules.map(({ path }, at) => [`./${path}`, at]);
  return { imports: Object.fromEntries([...others, ...imports]), freeNames: module.freeNames, waitsFor };
}
