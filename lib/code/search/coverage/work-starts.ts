// The calls that could start the work, perhaps only after an error that no run has thrown. The work is followed into
// the helpers that get it. They are matched by name across all files, so it errs towards too many.
import { argumentsOf } from '../../source/calls.ts';
import type { CallSite } from '../../source/lock-code.ts';
import type { CompiledFile } from '../../source/marks.ts';
import { declaredBy, nameOf } from '../../source/names.ts';
import { ancestorsOf, childrenOf, isFunction, isInside, nodesIn, type Syntax, textOf } from '../../source/syntax.ts';

/** A function in which the work has one of the `names`. */
type WorkScope = { readonly file: CompiledFile; readonly node: Syntax; readonly names: readonly string[] };

/** It begins in the outermost functions around `some` calls, where the work has one of the `names`. */
export function workStartsBeside(
  some: readonly CallSite[],
  calls: readonly CallSite[],
  names: readonly string[],
): readonly CallSite[] {
  const scopes = new Map<string, WorkScope>();
  const add = (scope: WorkScope): void =>
    void scopes.set([scope.file.path, scope.node.from, scope.names].join(), scope);
  for (const { file, functions } of some) for (const node of functions.slice(-1)) add({ file, node, names });
  const starts = new Set<CallSite>();
  for (const scope of scopes.values()) {
    const aliases = aliasesIn(scope);
    for (const call of callsInside(scope, calls)) {
      const positions = passedBy(call).flatMap((one, at) => (holdsWork(call.file, one, aliases) ? at : []));
      if (aliases.has(call.name) || scope.names.includes(call.receiver) || positions.length > 0) starts.add(call);
      for (const at of positions) helpersOf(call, at, calls).forEach(add);
    }
  }
  return [...starts];
}

const callsInside = ({ file, node }: WorkScope, calls: readonly CallSite[]): readonly CallSite[] =>
  calls.filter((call) => call.file === file && isInside(call.node, node));

/** A variable that is given the work stands for it, and so does a function that uses it. */
function aliasesIn({ file, node, names }: WorkScope): ReadonlySet<string> {
  const aliases = new Set(names);
  const variables = nodesIn(node, /^VariableName$/);
  for (const name of aliases) {
    for (const use of variables.filter((one) => textOf(file, one) === name)) {
      for (const holder of [use, ...ancestorsOf(use).filter(isFunction)]) aliases.add(nameOf(file, holder) || name);
    }
  }
  return aliases;
}

/** Sucrase calls an imported function as `helper.call(void 0, …)`. */
const passedBy = ({ file, node }: CallSite): readonly Syntax[] =>
  argumentsOf(node).slice(textOf(file, node.firstChild).endsWith('.call') ? 1 : 0);

function holdsWork(file: CompiledFile, value: Syntax | null, aliases: ReadonlySet<string>): boolean {
  if (!value) return false;
  if (value.name === 'ObjectExpression')
    return value.getChildren('Property').some((one) => holdsWork(file, isFunction(one) ? one : one.lastChild, aliases));
  const wraps = isFunction(value) || textOf(file, value.firstChild).endsWith('.bind');
  return (wraps ? nodesIn(value, /^VariableName$/) : [value]).some((one) => aliases.has(textOf(file, one)));
}

/** The functions that `call` may mean, which get the work at this position. */
function helpersOf(call: CallSite, position: number, calls: readonly CallSite[]): readonly WorkScope[] {
  const all = [...new Set(calls.map(({ file }) => file))].flatMap((file) =>
    nodesIn(file.top, /^ParamList$/).flatMap((list) =>
      list.parent ? { file, node: list.parent, names: parametersAt(file, list, position) } : [],
    ),
  );
  const named = all.filter(({ file, node }) => nameOf(file, node) === call.name);
  if (named.length > 0 || !declaredBy(call.file, call.file.top).includes(call.name)) return named;
  // An import can give a function another name.
  return all.filter((one) => callsInside(one, calls).some(({ name }) => one.names.includes(name)));
}

function parametersAt(file: CompiledFile, list: Syntax, position: number): readonly string[] {
  const parameter = childrenOf(list).filter(({ name }) => /^VariableDefinition$|Pattern$/.test(name))[position];
  if (!parameter) return [];
  return parameter.name === 'VariableDefinition' ? [textOf(file, parameter)] : declaredBy(file, parameter);
}
