// Finds the functions that renew a lock or break it, and that nothing leads to from the wrapper. No run checks them.
import { functionNodes, nodesIn, type ParsedText, type Syntax, textOf, wordsOf } from './files/syntax.ts';

const changesLock = /\b(extend|renew|renewal|refresh|prolong|heartbeat|watchdog|keep alive|keepalive|touch|force)\b/;
const namers = /^(VariableDefinition|(Private)?PropertyDefinition|MemberExpression)$/;

function nameOf(file: ParsedText, node: Syntax): string {
  let namer = node.name.endsWith('Declaration') ? node.firstChild : node.prevSibling;
  while (namer && !namers.test(namer.name)) {
    namer = node.name.endsWith('Declaration') ? namer.nextSibling : namer.prevSibling;
  }
  return node.parent?.name === 'ArgList' ? '' : (/[\w$#]*$/.exec(textOf(file, namer))?.[0] ?? '');
}

export function uncalledIn(file: ParsedText, wrapper: string): readonly string[] {
  const all = nodesIn(file.top, functionNodes)
    .filter(({ name }) => name !== 'ClassBody')
    .map((node) => ({ node, name: nameOf(file, node) }));
  const isInside = (inner: Syntax, outer: Syntax): boolean => outer.from <= inner.from && inner.to <= outer.to;
  // Any other inner function may be a callback, so it counts as part of the one around it.
  const functions = all.filter(
    (one) =>
      changesLock.test(wordsOf(one.name)) || !all.some((other) => other !== one && isInside(one.node, other.node)),
  );
  const uses = nodesIn(file.top, /^(Variable|(Private)?Property)Name$/).map((node) => ({
    name: textOf(file, node),
    user: functions.findLast((one) => isInside(node, one.node))?.name,
  }));
  const reached = new Set(['', 'constructor', ...(wrapper.match(/[\w$]+/g) ?? [])]);
  for (const name of reached) {
    for (const use of uses) if (use.user === name) reached.add(use.name);
  }
  const names = functions.map(({ name }) => name);
  return [...new Set(names)].filter((name) => changesLock.test(wordsOf(name)) && !reached.has(name));
}
