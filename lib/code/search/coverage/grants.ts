// The places at which a function that takes the lock could go on as if it had it, without a further command.
import type { CallSite } from '../../source/lock-code.ts';
import { isYes, returnedBy } from '../../source/marks.ts';
import { ancestorsOf, childrenOf, isFunction, isInside, nodesIn, type Syntax, textOf } from '../../source/syntax.ts';

/** `call` leads to the command that takes the lock. `works` are the calls of the work. */
export function grantsBeside(
  { file, node, functions: [around] }: CallSite,
  works: readonly CallSite[],
): readonly Syntax[] {
  if (!around) return [];
  const hasWork = (part: Syntax): boolean => works.some((work) => work.file === file && isInside(work.node, part));
  const isNo = (value: Syntax | null | undefined): boolean =>
    /^(false|null|undefined|0|)$/.test(textOf(file, value)) || textOf(file, value?.firstChild) === 'Promise.reject';
  const refuses = (value: Syntax | undefined): boolean => {
    const members = value?.getChildren('Property').map(({ lastChild }) => lastChild) ?? [];
    return isNo(value) || (members.some(isNo) && !members.some((one) => textOf(file, one) === 'true'));
  };
  const isOwn = (part: Syntax): boolean => ancestorsOf(part).find(isFunction)?.from === around.from;
  const outer = ancestorsOf(node).filter((one) => isInside(one, around) && !hasWork(one));
  const answers = [
    ...(hasWork(around) ? [] : nodesIn(around, /^ReturnStatement$/).filter(isOwn)),
    // As in `.catch(() => …)`.
    ...outer.filter(({ name }) => name === 'CallExpression').flatMap((chain) => nodesIn(chain, /^ReturnStatement$/)),
  ];
  // The search fails a command only by a timeout, and a handler may go on after other errors.
  const handlers = outer.flatMap((one) => one.getChild('CatchClause') ?? []);
  return [
    ...answers.filter((one) => !refuses(returnedBy(one))),
    ...nodesIn(around, /^AssignmentExpression$/).filter((one) => isOwn(one) && isYes(file, one.lastChild)),
    ...handlers.filter(({ lastChild }) => canEnd(lastChild)),
  ];
}

/** The code after this statement may run next. */
export function canEnd(statement: Syntax | null): boolean {
  const parts = childrenOf(statement).filter(({ name }) => /Statement$|^Block$/.test(name));
  if (statement?.name === 'Block') return parts.every(canEnd);
  if (statement?.name === 'IfStatement') return parts.length < 2 || parts.some(canEnd);
  return !/^(Return|Throw|Break|Continue)Statement$/.test(statement?.name ?? '');
}
