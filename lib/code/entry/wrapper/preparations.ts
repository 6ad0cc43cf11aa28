// The calls that come before a lock is taken: making its objects, and setting them up.
import type { ValueShape } from '../../runtime/imports/parts.ts';
import { nodesIn, textOf, wordsOf } from '../../source/syntax.ts';
import type { LockProject } from '../files/project.ts';
import { memberText } from './answer.ts';
import { type ArgumentChoices, argumentsFor, flattenParameters, purposeOf } from './arguments.ts';
import { type LockParameter, parametersOf } from './roles.ts';
import { type Signature, signatureOf } from './signature.ts';

/** A function, and the text that calls it. */
export type LockFunction = Omit<Signature, 'parameters'> & {
  readonly name: string;
  readonly callee: string;
  readonly parameters: readonly LockParameter[];
  readonly shape: ValueShape;
};

export type Preparation = Pick<LockFunction, 'callee' | 'parameters'> & {
  readonly variable?: string;
  /** The code may do it by itself, and may refuse to do it twice. */
  readonly isOptional?: boolean;
  /** It sets up an imported file, which is tried only if the lock does not run without it. */
  readonly isImported?: boolean;
  /** The variables that some parameters get. */
  readonly given?: ReadonlyMap<string, string>;
};

export function lockFunctionOf(project: LockProject, name: string, callee: string, shape: ValueShape): LockFunction {
  const signature = signatureOf(project, shape);
  return { ...signature, name, callee, shape, parameters: parametersOf(project, signature) };
}

/** An object whose methods take the key serves the whole process. One that is bound to a key is made in each call. */
export function linesFor(all: readonly Preparation[], choices: ArgumentChoices, takesKey: boolean): readonly string[] {
  const steps = all.filter(({ isOptional, isImported }) =>
    isImported ? choices.starts : choices.setsUp || !isOptional,
  );
  const binds = (one: LockParameter): boolean =>
    one.role === 'text' &&
    (!one.isOptional || choices.level > 0) &&
    !one.hasDefault &&
    (!takesKey || purposeOf(one, choices) === 'owner');
  const bound = steps.findIndex(({ parameters }) => flattenParameters(parameters).some(binds));
  const from = bound < 0 && !takesKey ? steps.findLastIndex(({ variable }) => variable) : bound;
  return steps.map(({ variable, callee, parameters, given }, at) => {
    const call = `${callee}(${argumentsFor(parameters, choices, ({ name }) => given?.get(name))})`;
    const made =
      from < 0 || at < from ? `await ctx.once(() => ${call})` : call.startsWith('new ') ? call : `await ${call}`;
    return variable ? `const ${variable} = ${made};` : `${made};`;
  });
}

const setUpNames =
  /^(on module init|on application bootstrap|(init|initiali[sz]e|connect|setup|set up|configure)( (redis|client|locks?|locker|scripts?|connection|service|manager|async|distributed))*|(set|use|load|register|define) (lock )?(redis|redis client|client|(lua )?scripts|commands))$/;

/** Such as `init()`, and `connect()` on a client that is still closed. `path` is empty for the file's own names. */
export function setUpsOf(project: LockProject, path: string, members: ValueShape['members']): readonly Preparation[] {
  const entries = Object.entries(members ?? {});
  const calleeOf = (name: string): string => (path ? path + memberText(name) : name);
  const own = entries
    .filter(([name, { kind }]) => kind === 'function' && setUpNames.test(wordsOf(name)))
    .map(([name, shape]) => ({
      ...lockFunctionOf(project, name, calleeOf(name), shape),
      isOptional: !name.startsWith('on'),
    }));
  const hasHook = own.some(({ isOptional }) => !isOptional);
  const closed = entries.filter(
    ([, { kind, value }]) => kind === 'client' && !value && !/\.connect\(/.test(project.main.code),
  );
  const connects = closed.map(([name]) => ({ callee: `${calleeOf(name)}.connect`, parameters: [], isOptional: true }));
  return [...own.filter(({ isOptional }) => !(hasHook && isOptional)), ...connects];
}

/** What a framework assigns to the properties that have a decorator, such as `@InjectRedis() redis`. */
export function injectionsOf(project: LockProject, className: string, variable: string): readonly Preparation[] {
  const fields = project.modules.flatMap((module) =>
    nodesIn(module.top, /^ClassDeclaration$/, /^ClassBody$/)
      .filter((node) => textOf(module, node.getChild('VariableDefinition')) === className)
      .flatMap((node) => node.getChild('ClassBody')?.getChildren('PropertyDeclaration') ?? [])
      .filter((field) => field.getChild('Decorator') && !field.getChild('Equals'))
      .map((field) => ({
        name: textOf(module, field.getChild('PropertyDefinition')),
        type: textOf(module, field.getChild('TypeAnnotation')).slice(1).trim(),
        about: textOf(module, field.getChild('Decorator')),
        isOptional: false,
        hasDefault: false,
      })),
  );
  if (fields.length === 0) return [];
  const members = parametersOf(project, { parameters: fields, body: project.main.code, about: '', line: null }).map(
    (one): LockParameter => (one.role === 'client' ? one : { ...one, role: 'service' }),
  );
  const plain = { type: '', about: '', isOptional: false, hasDefault: false, role: 'options' } as const;
  const parameters = [
    { ...plain, name: 'target', members: [] },
    { ...plain, name: '', members },
  ];
  return [{ callee: 'Object.assign', parameters, given: new Map([['target', variable]]) }];
}
