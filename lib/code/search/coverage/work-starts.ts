// The places at which the code could start its work, perhaps only after an error that no run has thrown.
import { argumentsOf } from '../../source/calls.ts';
import type { CallSite } from '../../source/lock-code.ts';
import { nameOf } from '../../source/names.ts';
import { ancestorsOf, isFunction, isInside, nodesIn, type Syntax, textOf } from '../../source/syntax.ts';
import { canEnd } from './grants.ts';

/** In the outermost function around `call`, where the work has one of the `names`. */
export function workStartsBeside(
  { file, functions }: CallSite,
  calls: readonly CallSite[],
  names: readonly string[],
): readonly Syntax[] {
  const scope = functions.at(-1);
  if (!scope) return [];
  // A variable that is given the work stands for it, and so does a function that uses it.
  const aliases = new Set(names);
  const variables = nodesIn(scope, /^VariableName$/);
  for (const name of aliases) {
    for (const use of variables.filter((one) => textOf(file, one) === name)) {
      for (const holder of [use, ...ancestorsOf(use).filter(isFunction)]) aliases.add(nameOf(file, holder) || name);
    }
  }
  const starts = calls
    .filter((call) => call.file === file && isInside(call.node, scope))
    .filter(({ name, node }) => aliases.has(name) || argumentsOf(node).some((one) => aliases.has(textOf(file, one))));
  return starts.flatMap(({ node }) => [node, ...waysBackTo(node)]);
}

/** The ends of error handlers, from which a loop returns to this call. */
function waysBackTo(call: Syntax): readonly Syntax[] {
  const around = ancestorsOf(call);
  const loopAt = around.findLastIndex(({ name }) => /^(For|While|Do)Statement$/.test(name));
  return around
    .slice(0, loopAt + 1)
    .flatMap((one) => one.getChild('CatchClause') ?? [])
    .flatMap((handler) => [
      ...(canEnd(handler.lastChild) ? [handler] : []),
      ...nodesIn(handler, /^ContinueStatement$/),
    ]);
}
