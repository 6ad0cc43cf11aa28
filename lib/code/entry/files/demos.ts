// Finds the statements with which a file uses its own lock or starts an application, such as `main()` at its end.
// They would compete with the clients of the search.
import { argumentsOf } from '../../source/calls.ts';
import {
  childrenOf,
  functionNodes,
  nodesIn,
  type ParsedText,
  type Syntax,
  textOf,
  wordsOf,
} from '../../source/syntax.ts';

const usesLock = /\b(?!define)\w*(acquire|[lL]ock|Acquire|[eE]xclusive(ly)?)\s*\(/;
const makesLock =
  /\b(new\s+[\w.]+|(create|make|get|build|init|use|setup|configure|register)\w*|require\([^)]*\))\s*\(/g;
const starts = /^\s*(await\s+|void\s+)?(setInterval|[\w.]+\.(listen|quit|disconnect|end|close)|process\.exit)\s*\(/;
const renews = /renew|extend|refresh|heartbeat|\.(p?expire|eval)\(/i;
const defines = /\bexports\b|\.prototype\b|\bdefineCommand\b|\bdefine\.amd\b/;

export function demosOf(file: ParsedText): readonly Syntax[] {
  const statements = childrenOf(file.top);
  const declared = nodesIn(file.top, /^(Function|Variable)Declaration$/, /^(Block|ClassBody)$/);
  const bodies = new Map(declared.map((node) => [textOf(file, node.getChild('VariableDefinition')), node]));
  const isUse = (text: string): boolean => usesLock.test(text.replace(makesLock, ''));
  const isDemoName = (node: Syntax): boolean => {
    const name = textOf(file, node);
    const body = /^[a-z_]/.test(name) ? bodies.get(name) : undefined;
    return body !== undefined && (/\b(main|demo|example|test)\b/.test(wordsOf(name)) || isUse(textOf(file, body)));
  };
  const dropped: string[] = [];
  return statements.filter((statement) => {
    const text = textOf(file, statement);
    const isVariable = statement.name === 'VariableDeclaration';
    if ((!isVariable && !statement.name.endsWith('Statement')) || defines.test(text)) return false;
    const outside = nodesIn(statement, /^(CallExpression|AwaitExpression|VariableName)$/, functionNodes);
    const needsDropped = outside.some((node) => dropped.includes(textOf(file, node)));
    if (!isVariable) {
      const isAssignment = statement.firstChild?.name === 'AssignmentExpression';
      const names = nodesIn(statement, /^VariableName$/);
      return (
        needsDropped ||
        (!isAssignment && ((starts.test(text) && !renews.test(text)) || isUse(text) || names.some(isDemoName)))
      );
    }
    const isDemo = needsDropped || outside.some((node) => node.name === 'AwaitExpression' && isUse(textOf(file, node)));
    if (isDemo)
      dropped.push(...nodesIn(statement, /^VariableDefinition$/, functionNodes).map((one) => textOf(file, one)));
    return isDemo;
  });
}

/** The functions without parameters that these statements call, such as `main`. */
export const demoNamesOf = (file: ParsedText, demos: readonly Syntax[]): readonly string[] =>
  demos
    .flatMap((demo) => nodesIn(demo, /^CallExpression$/, functionNodes))
    .filter((call) => argumentsOf(call).length === 0)
    .map((call) => textOf(file, call.firstChild));
