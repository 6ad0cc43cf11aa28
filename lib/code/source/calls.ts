// Finds the calls in a syntax tree, and reads their names and arguments.
import { childrenOf, lineAt, nodesIn, type ParsedText, type Syntax, textOf } from './syntax.ts';

export const coversLine = ({ text }: ParsedText, { from, to }: Syntax, line: number): boolean =>
  lineAt(text, from) <= line && line <= lineAt(text, to);

export const callsIn = ({ top }: ParsedText): readonly Syntax[] => nodesIn(top, /^(Call|New)Expression$/);

/** Without brackets and commas. */
export const itemsOf = (list: Syntax | null | undefined): readonly Syntax[] =>
  childrenOf(list)
    .slice(1, -1)
    .filter(({ name }) => name !== ',');

export const argumentsOf = (call: Syntax): readonly Syntax[] => itemsOf(call.getChild('ArgList'));

/** `set` for each of `set`, `'set'`, `redis.set` and `redis['set']`. */
export function nameIn(file: ParsedText, node: Syntax | null | undefined): string {
  if (!node) return '';
  if (node.name === 'MemberExpression')
    return nameIn(
      file,
      childrenOf(node).findLast(({ name }) => name !== ']'),
    );
  if (node.name.endsWith('String')) return textOf(file, node).slice(1, -1);
  return /(Name|Definition)$/.test(node.name) ? textOf(file, node) : '';
}

export const calleeOf = (file: ParsedText, call: Syntax): string =>
  nameIn(
    file,
    childrenOf(call).find(({ name }) => name !== 'new'),
  );
