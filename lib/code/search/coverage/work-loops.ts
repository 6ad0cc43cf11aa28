// The ways in which a loop can return to the work. They may depend on a result or an error that no run has.
import type { CallSite } from '../../source/lock-code.ts';
import { ancestorsOf, childrenOf, isFunction, isInside, nodesIn, type Syntax } from '../../source/syntax.ts';
import { canEnd } from './grants.ts';

const isLoop = ({ name }: Syntax): boolean => /^(For|While|Do)Statement$/.test(name);

/** The ends of error handlers, from which a loop returns to this call. */
export function waysBackTo(call: Syntax): readonly Syntax[] {
  const around = ancestorsOf(call);
  return around
    .slice(0, around.findLastIndex(isLoop) + 1)
    .flatMap((one) => one.getChild('CatchClause') ?? [])
    .flatMap((handler) => [
      ...(canEnd(handler.lastChild) ? [handler] : []),
      ...nodesIn(handler, /^ContinueStatement$/),
    ]);
}

/**
 * The loops that could repeat this start of the work without one of the calls `taking` the lock, in a way that no run
 * has shown. `isRetried` tells whether a run has repeated work that throws.
 */
export function untriedLoopsAround(
  { file, node }: CallSite,
  taking: readonly CallSite[],
  isRetried: () => boolean,
): readonly Syntax[] {
  return ancestorsOf(node)
    .filter(isLoop)
    .filter(
      (loop) =>
        !taking.some((call) => call.file === file && call.node.from <= node.from && isInEachRound(call.node, loop)),
    )
    .filter(
      (loop) => goesRoundAfter(node, loop) || (waysBackTo(node).some((way) => isInside(way, loop)) && !isRetried()),
    );
}

const partsUpTo = (node: Syntax, loop: Syntax): readonly Syntax[] =>
  [node, ...ancestorsOf(node)].filter((one) => !isInside(loop, one));

function isInEachRound(call: Syntax, loop: Syntax): boolean {
  const isBranch = ({ name, parent, prevSibling }: Syntax): boolean =>
    /^(CatchClause|SwitchBody|ArrowFunction|ForSpec)$/.test(name) ||
    (/^(If|While|For)Statement$/.test(parent?.name ?? '') &&
      parent?.from !== loop.from &&
      name !== 'ParenthesizedExpression') ||
    /^(Logic|Update)Op$/.test(prevSibling?.name ?? '');
  return isInside(call, loop) && !partsUpTo(call, loop).some(isBranch);
}

/** After the call has succeeded. */
function goesRoundAfter(call: Syntax, loop: Syntax): boolean {
  let goesOn = true;
  let breaks = false;
  for (const part of partsUpTo(call, loop)) {
    if (/^(Return|Throw)Statement$/.test(part.name)) goesOn = false;
    if (isFunction(part) || (breaks && (isLoop(part) || /^(Switch|Labeled)Statement$/.test(part.name)))) goesOn = true;
    if (!goesOn || part.parent?.name !== 'Block') continue;
    const later = childrenOf(part.parent).filter(({ from }) => from >= part.to);
    if (later.some((one) => nodesIn(one, /^ContinueStatement$/).length > 0)) return true;
    breaks ||= later.some((one) => nodesIn(one, /^BreakStatement$/).length > 0);
    goesOn = later.every(canEnd);
  }
  return goesOn;
}
