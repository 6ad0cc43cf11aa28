// Adds calls to compiled code, so that the sandbox sees a stub that decides a branch, and errors that the code
// catches. `$watch` is in runtime/imports/watch.ts.
import { loggingIn } from '../../source/logging.ts';
import { type CompiledFile, markEdits } from '../../source/marks.ts';
import {
  applyEdits,
  childrenOf,
  errorIn,
  insertAt,
  isInside,
  nodesIn,
  type Syntax,
  type TextEdit,
  textOf,
} from '../../source/syntax.ts';

const values = /^(VariableName|MemberExpression|CallExpression|AwaitExpression)$/;
const places = /^((If|While|Do)Statement|ForSpec|(Conditional|Unary|Binary|Call)Expression|CatchClause)$/;

/** What says that Redis is connected, or where it is. */
const states = /\.(is(Ready|Open|Connected)|connected|ready|status)$|^process\.env\.\w*(REDIS|VALKEY|KV)_\w+$/;
const flags = /^((is_?)?(redis_?)?connected|(is_?(redis_?)?|redis_?)(ready|available))$/i;
/** The places in which a member is only read. */
const readers =
  /^((Parenthesized|Conditional|Binary)Expression|VariableDeclaration|ReturnStatement|ArrowFunction|ArgList|Property)$/;

export function instrument(file: CompiledFile): string {
  // An edit by a wrong tree could change what the code does.
  if (errorIn(file)) return file.text;
  const logging = loggingIn(file);
  const calls: { readonly node: Syntax; readonly name: string; readonly first?: string }[] = [];
  const edits: TextEdit[] = [];
  const tested = new Set<number>();
  const wrap = (node: Syntax, name: string): void => void calls.push({ node, name });
  const isLogic = (node: Syntax): boolean => node.name === 'BinaryExpression' && node.getChild('LogicOp') !== null;
  const test = (node: Syntax | undefined): void => {
    if (!node) return;
    const [first, second, third] = childrenOf(node);
    if (node.name === 'ParenthesizedExpression') test(second);
    else if (values.test(node.name)) wrap(node, 'test');
    else if (isLogic(node) && textOf(file, second) !== '??') {
      tested.add(second?.from ?? 0);
      test(first);
      test(third);
    }
  };
  for (const node of nodesIn(file.top, places)) {
    if (logging.some((log) => isInside(node, log))) continue;
    const children = childrenOf(node);
    const [first, second] = children;
    const sign = textOf(file, node.name === 'BinaryExpression' ? second : first);
    if (node.name.endsWith('Statement')) test(children.find(({ name }) => name === 'ParenthesizedExpression'));
    else if (node.name === 'ForSpec') test(children[children.findLastIndex(({ name }) => name === ';') - 1]);
    else if (node.name === 'ConditionalExpression') test(first);
    else if (node.name === 'UnaryExpression') test(sign === '!' ? second : undefined);
    else if (node.name === 'CatchClause') {
      const start = (children.at(-1)?.from ?? 0) + 1;
      const name = textOf(file, node.getChild('VariableDefinition'));
      if (name) edits.push(insertAt(start, `$watch.caught(${name});`));
      else if (second?.name === 'Block')
        edits.push({ from: start - 1, to: start, text: '($error) {$watch.caught($error);' });
    } else if (node.name === 'CallExpression') {
      // Sucrase's own form of `??`.
      const left = /^_(asyncN|n)ullishCoalesce$/.test(sign) && childrenOf(second)[1];
      if (left) wrap(left, 'given');
    } else if (first && second && /^([!=]==?|[<>]=?)$/.test(sign)) {
      wrap(node, 'compare');
      edits.push({ from: second.from, to: second.to, text: `, '${sign}',` });
    } else if (first && isLogic(node) && !tested.has(second?.from ?? 0)) {
      if (sign === '&&') test(first);
      else if (values.test(first.name)) wrap(first, 'given');
    }
  }
  for (const node of nodesIn(file.top, /^(MemberExpression|VariableName)$/)) {
    const text = textOf(file, node);
    const isRead = readers.test(node.parent?.name ?? '') || /^[!=]$/.test(textOf(file, node.prevSibling));
    if (!isRead || !(states.test(text) || flags.test(text))) continue;
    const label = text.replace(/[\s?]/g, '').replace(/\b_(\w+?)\d*\.default\b/, '$1');
    calls.push({ node, name: 'state', first: `${JSON.stringify(label)}, ` });
  }
  const outerFirst = calls.toSorted((a, b) => b.node.to - a.node.to);
  return applyEdits(file.text, [
    ...calls.map(({ node }) => insertAt(node.to, ')')),
    ...markEdits(file),
    ...outerFirst.map(({ node, name, first = '' }) => insertAt(node.from, ` $watch.${name}(${first}`)),
    ...edits,
  ]);
}
