// Finds what holds the functions of a lock: the file itself, its objects, and what its classes and factories make.
import type { ValueShape } from '../../runtime/imports/parts.ts';
import { wordsOf } from '../../source/syntax.ts';
import { makesClient } from '../files/client-kind.ts';
import { memberText } from './answer.ts';
import { type ArgumentChoices, firstChoices } from './arguments.ts';
import { functionOf, type Harness, runOf, type WrapperRun } from './harness.ts';
import {
  injectionsOf,
  type LockFunction,
  linesFor,
  lockFunctionOf,
  type Preparation,
  setUpsOf,
} from './preparations.ts';
import { isClass } from './signature.ts';

export type LockHolder = {
  /** Such as the name of a class. It is empty for the file. */
  readonly label: string;
  /** The text that names it, if it is an object. */
  readonly path: string;
  readonly isService?: boolean;
  readonly preparations: readonly Preparation[];
  readonly functions: readonly (LockFunction & { readonly isExported: boolean })[];
};

/** `failures` are the runs in which an object could not be made. */
export type LockHolders = { readonly holders: readonly LockHolder[]; readonly failures: readonly WrapperRun[] };

type Named = {
  readonly name: string;
  readonly callee: string;
  readonly shape: ValueShape;
  readonly isExported: boolean;
};
type Search = {
  readonly harness: Harness;
  readonly locals: readonly string[];
  readonly holders: LockHolder[];
  readonly failures: WrapperRun[];
};

export const lockWords = /lock|mutex|acquire|release|lease|semaphore|exclusive|guard|claim|leader|synchroni[sz]/i;
const notes = (run: WrapperRun): ValueShape | undefined => run.notes.values.A?.made;
const noteOf = (lines: readonly string[], value: string): string =>
  functionOf([...lines, `ctx.note('made', ${value});`, 'await work();']);

/** Loads the files, and describes the variables and the exports of the main one. */
export const lookAtFile = (harness: Harness): WrapperRun =>
  runOf(harness, noteOf([], '{ exports: module.exports, locals: $file.locals }'));

/** The exports by the names that they have in the file, then its other variables. */
export function namesIn(file: WrapperRun): readonly Named[] {
  const { exports, locals } = notes(file)?.members ?? {};
  const own = Object.entries(locals?.members ?? {}).filter(([, { id }]) => id !== undefined);
  const members =
    exports?.kind === 'object' || !isConstructor('', exports) ? Object.entries(exports?.members ?? {}) : [];
  const isWhole =
    exports?.kind === 'function' || exports?.className !== 'Object' || own.some(([, { id }]) => id === exports?.id);
  const exported = [
    ...(exports && isWhole ? [{ name: 'default', callee: 'module.exports', shape: exports }] : []),
    ...(exports?.kind === 'object' && isWhole ? [] : members).map(([name, shape]) => ({
      name,
      callee: `module.exports${memberText(name)}`,
      shape,
    })),
  ].map(({ name, callee, shape }) => {
    const [local] = own.find(([, { id }]) => id === shape.id) ?? [];
    const className = shape.className?.replace(/^Object$/, name);
    const written = /^(?:class|(?:async )?function)\s+(?!extends)([\w$]+)/.exec(shape.texts?.[0] ?? '')?.[1];
    return {
      name: name === 'default' ? (local ?? written ?? className ?? name) : name,
      callee: local ?? callee,
      shape,
      isExported: true,
    };
  });
  const all = [...exported, ...own.map(([name, shape]) => ({ name, callee: name, shape, isExported: false }))];
  return all.filter(
    ({ shape }, at) => shape.id !== undefined && all.findIndex((one) => one.shape.id === shape.id) === at,
  );
}

function isConstructor(name: string, shape: ValueShape | undefined): boolean {
  const [text = ''] = shape?.texts ?? [];
  return isClass(text) || Boolean(shape?.methods?.length) || (/^[A-Z]/.test(name) && /\bthis\.\w+\s*=/.test(text));
}

export function holdersOf(harness: Harness, file: WrapperRun): LockHolders {
  const locals = notes(file)?.members?.locals?.members ?? {};
  const search: Search = { harness, locals: Object.keys(locals), holders: [], failures: [] };
  const holder = {
    label: '',
    path: '',
    preparations: [...importedSetUps(harness), ...setUpsOf(harness.project, '', locals)],
  };
  add(search, holder, namesIn(file), 0);
  return search;
}

/** Such as `connect()` of an imported file, or of the one object that it exports. */
function importedSetUps(harness: Harness): readonly Preparation[] {
  const { project } = harness;
  const module = project.modules.slice(1).find(makesClient);
  if (!module) return [];
  const path = `require('./${module.path}')`;
  const { members = {} } = notes(runOf(harness, noteOf([], path))) ?? {};
  const inner = Object.entries(members).flatMap(([name, one]) =>
    setUpsOf(project, path + memberText(name), one.members),
  );
  return [...setUpsOf(project, path, members), ...inner].slice(0, 1).map((one) => ({ ...one, isImported: true }));
}

function membersOf(path: string, { members = {} }: ValueShape, isExported: boolean): readonly Named[] {
  return Object.entries(members).map(([name, shape]) => ({ name, callee: path + memberText(name), shape, isExported }));
}

function add(search: Search, holder: Omit<LockHolder, 'functions'>, named: readonly Named[], depth: number): void {
  const { project } = search.harness;
  const functions = named
    .filter(({ shape }) => shape.kind === 'function')
    .map(({ name, callee, shape, isExported }) => ({ ...lockFunctionOf(project, name, callee, shape), isExported }));
  search.holders.push({ ...holder, functions: functions.filter(({ name, shape }) => !isConstructor(name, shape)) });
  for (const { name, callee, shape, isExported } of depth === 0 ? named : []) {
    const members = membersOf(callee, shape, isExported);
    if (!members.some((one) => one.shape.kind === 'function')) continue;
    const preparations = [...holder.preparations, ...setUpsOf(project, callee, shape.members)];
    add(search, { label: name, path: callee, preparations }, members, 1);
  }
  for (const maker of depth < 3 ? functions.filter(makesLock).slice(0, 4) : []) {
    const made = madeBy(search, holder.preparations, maker);
    if (!made) continue;
    const { shape, variable, preparations } = made;
    const label =
      isConstructor(maker.name, maker.shape) || !holder.label ? maker.name : `${holder.label}.${maker.name}`;
    const itself =
      shape.kind === 'function' && !isConstructor('', shape)
        ? [{ name: 'lock', callee: variable, shape, isExported: maker.isExported }]
        : [];
    add(
      search,
      { label, path: variable, preparations, isService: /Service$/.test(label) },
      [...itself, ...membersOf(variable, shape, maker.isExported)],
      depth + 1 + Number(depth === 0),
    );
  }
}

function makesLock({ name, shape, body, parameters }: LockFunction): boolean {
  const words = wordsOf(name);
  if (isConstructor(name, shape)) {
    return (
      !/(Error|Exception)$/.test(name) && (lockWords.test(`${name} ${shape.methods}`) || /\bnx\b|setnx/i.test(body))
    );
  }
  const isFactory =
    /^(create|make|new|build|get|for|use|init\w*|default|factory|instance|of|define|redis|distributed)\b/.test(words) ||
    /^(lock|locker|mutex)$|factory$/.test(words);
  const takesWork = parameters.some(({ role, isOptional }) => role === 'callback' && !isOptional);
  const givesLock =
    /\bnew\s+[\w.]*(Lock|Mutex|this)|\breturn\s+(async\b|function\b|\([^)]*\)\s*=>)|\b(acquire|lock|withLock)\w*\s*[(:,}=]|\binstance\b/i.test(
      body.replace(/^[^(]*/, ''),
    );
  return (
    isFactory && !takesWork && givesLock && !/\b(key|name|client|error|info|status|ttl|id|token|value)$/.test(words)
  );
}

type Made = { readonly variable: string; readonly shape: ValueShape; readonly preparations: readonly Preparation[] };

function madeBy(search: Search, before: readonly Preparation[], maker: LockFunction, depth = 0): Made | null {
  const { harness, locals } = search;
  const isNew = isConstructor(maker.name, maker.shape);
  const given = new Map<string, string>();
  let earlier = before;
  for (const { name, type } of isNew && depth < 2
    ? maker.parameters.filter(({ role }) => role === 'service' || role === 'client')
    : []) {
    const own = ownClassOf(search, type);
    const made = own && madeBy(search, earlier, own, depth + 1);
    if (!made) continue;
    given.set(name, made.variable);
    earlier = made.preparations;
  }
  const taken = [...locals, ...earlier.map((one) => one.variable)];
  const stem = isNew ? maker.name.replace(/^./, (first) => first.toLowerCase()) : 'locker';
  const variable =
    [stem, ...[2, 3, 4, 5].map((count) => stem + count)].find((one) => !taken.includes(one) && one !== 'default') ??
    stem;
  const step = { variable, callee: isNew ? `new ${maker.callee}` : maker.callee, parameters: maker.parameters, given };
  const steps = [...earlier, step, ...(isNew ? injectionsOf(harness.project, maker.name, variable) : [])];
  const variants: readonly ArgumentChoices[] = [
    firstChoices,
    { ...firstChoices, level: 2, setsUp: false },
    { ...firstChoices, wrapsClient: true },
  ];
  for (const wrapper of new Set(variants.map((choices) => noteOf(linesFor(steps, choices, true), variable)))) {
    if (harness.budget.runs <= 0) break;
    const run = runOf(harness, wrapper);
    const shape = notes(run);
    // A function that takes the lock is no factory.
    if (shape && !isNew && run.lockKey !== null) break;
    if (shape)
      return { variable, shape, preparations: [...steps, ...setUpsOf(harness.project, variable, shape.members)] };
    if (isNew) search.failures.push(run);
  }
  return null;
}

/** The class of an injected service, if one of the files has it. Its own code is better than a stub. */
function ownClassOf({ harness }: Search, type: string): LockFunction | null {
  const { project } = harness;
  const declared = /^\w+$/.test(type) && new RegExp(`(export\\s+(default\\s+)?)?class\\s+${type}\\b`);
  const module = declared ? project.modules.find(({ code }) => declared.test(code)) : undefined;
  if (!declared || !module) return null;
  const name = declared.exec(module.code)?.[2] ? 'default' : type;
  const callee = module === project.main ? type : `(require('./${module.path}').${name})`;
  const shape = notes(runOf(harness, noteOf([], callee)));
  return shape?.kind === 'function' ? lockFunctionOf(project, type, callee, shape) : null;
}
