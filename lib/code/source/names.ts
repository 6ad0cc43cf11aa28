// What a call in a syntax tree calls, and what a function or value is called.
import { argumentsOf } from './calls.ts';
import { childrenOf, nodesIn, type ParsedText, type Syntax, textOf } from './syntax.ts';

/** `a.b().c` gives a, b and c. A name that is computed is empty. */
export function pathOf(file: ParsedText, node: Syntax | null | undefined): readonly string[] {
  const [first, second, ...rest] = childrenOf(node);
  switch (node?.name) {
    case 'MemberExpression': {
      const name = rest.find((one) => /PropertyName$|^String$/.test(one.name));
      return [...pathOf(file, first), textOf(file, name).replace(/['"]/g, '')];
    }
    case 'CallExpression':
      return pathOf(file, first);
    case 'ParenthesizedExpression':
    case 'AwaitExpression':
      return pathOf(file, second);
    case 'SequenceExpression':
      return pathOf(file, rest.at(-1));
    default:
      return [node && !first ? textOf(file, node) : ''];
  }
}

/** The path of the function that runs. For a client's `call('DEL', key)`, it ends on the command. */
export function calleePathOf(file: ParsedText, call: Syntax): readonly string[] {
  const path = pathOf(file, call);
  const [first] = argumentsOf(call);
  // Sucrase's own form of `a?.b()`.
  if (first && /^_(asyncO|o)ptionalChain$/.test(path.join())) {
    return nodesIn(first, /PropertyName$/, /^ArgList$/).map((name) => textOf(file, name));
  }
  if (path.length < 2 || !/^(call|apply)$/.test(path.at(-1) ?? '')) return path;
  return [...path.slice(0, -1), ...(first?.name === 'String' ? [textOf(file, first).slice(1, -1)] : [])];
}

/** A declared function's own name, or that of the variable or property which is given this value. */
export function nameOf(file: ParsedText, node: Syntax): string {
  const own = childrenOf(node).find(({ name }) => /^(Variable|(Private)?Property)Definition$/.test(name));
  if (own) return textOf(file, own);
  const sign = node.prevSibling;
  const isGiven = sign?.name === 'Equals' || (sign?.name === ':' && node.parent?.name === 'Property');
  return isGiven ? (pathOf(file, sign.prevSibling).at(-1) ?? '') : '';
}

/** The variables that a function, block or loop declares for itself. */
export function declaredBy(file: ParsedText, scope: Syntax): readonly string[] {
  return childrenOf(scope).flatMap((node) => {
    if (node.prevSibling?.name === 'Equals') return [];
    if (/^(ParamList|VariableDeclaration|ForSpec)$/.test(node.name)) return declaredBy(file, node);
    if (!/^(ParamList|VariableDeclaration|\w*Pattern\w*)$/.test(scope.name)) return [];
    const isShorthand = node.name === 'PropertyName' && node.nextSibling?.name !== ':';
    if (node.name === 'VariableDefinition' || isShorthand) return textOf(file, node);
    return node.name.includes('Pattern') ? declaredBy(file, node) : [];
  });
}
