// Finds the functions that renew a lock or break it, and that nothing leads to from the wrapper. No run checks them.
import {
  functionNodes,
  nodesIn,
  type ParsedText,
  type Syntax,
  textOf,
  withoutComments,
  wordsOf,
} from './files/syntax.ts';

const changesLock = /\b(extend|renew|renewal|refresh|prolong|heartbeat|watchdog|keep alive|keepalive|touch|force)\b/;
/** These names are as usual for a cache. */
const vagueNames = /\b(refresh|touch|force)\b/;
const aboutLock = /\b(lock|locks|unlock|release|mutex|lease|p?expire|eval|evalsha)\b/;
const setsExpiry = /[.'"`](p?expire(at|async)?|getex|xx)\s*[('"`]|\bxx\s*:/i;
/** An acquire or a counter sets an expiry too, on a key that it has just made. */
const creates = /\bnx\b|setnx|\b(incr|hincr|[hsz]add|hm?set)/i;
const namers = /^(VariableDefinition|(Private)?PropertyDefinition|MemberExpression)$/;

const renews = (text: string): boolean => setsExpiry.test(text) && !creates.test(text);
/** As `extend` in `release.extend = …`, which calls nothing. */
const isAssigned = ({ name, parent }: Syntax): boolean =>
  name === 'PropertyName' && parent?.nextSibling?.name === 'Equals';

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
  const scripts = nodesIn(file.top, /^VariableDeclaration$/, functionNodes)
    .filter((node) => nodesIn(node, functionNodes).length === 0 && renews(textOf(file, node)))
    .map((node) => textOf(file, node.getChild('VariableDefinition')));
  const code = withoutComments(file);
  const renewing = all.filter(({ node, name }) => {
    const text = code.slice(node.from, node.to);
    const hasScript = /eval/i.test(text) && text.match(/[\w$]+/g)?.some((word) => scripts.includes(word));
    return name !== '' && (renews(text) || hasScript);
  });
  const changing = all.filter((one) => {
    const words = wordsOf(one.name);
    const isAboutLock =
      !vagueNames.test(words) || aboutLock.test(wordsOf(`${one.name} ${code.slice(one.node.from, one.node.to)}`));
    const isInnermost = !renewing.some((other) => other !== one && isInside(other.node, one.node));
    return (changesLock.test(words) && isAboutLock) || (renewing.includes(one) && isInnermost);
  });
  // Any other inner function may be a callback, so it counts as part of the one around it.
  const functions = all.filter(
    (one) => changing.includes(one) || !all.some((other) => other !== one && isInside(one.node, other.node)),
  );
  const uses = nodesIn(file.top, /^(Variable|(Private)?Property)Name$/)
    .filter((node) => !isAssigned(node))
    .map((node) => ({
      name: textOf(file, node),
      user: functions.findLast((one) => isInside(node, one.node))?.name,
    }));
  const reached = new Set(['', 'constructor', ...(wrapper.match(/[\w$]+/g) ?? [])]);
  for (const name of reached) {
    for (const use of uses) if (use.user === name) reached.add(use.name);
  }
  return [...new Set(changing.map(({ name }) => name))].filter((name) => !reached.has(name));
}
