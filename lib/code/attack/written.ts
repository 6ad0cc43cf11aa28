// What only the text of the code shows about a command: the options that its author wrote, and what handles its error.
import {
  functionNodes,
  lineAt,
  nodesIn,
  parseSource,
  type Syntax,
  textOf,
  withoutComments,
} from '../entry/files/syntax.ts';
import type { ExecutedCommand } from './commands.ts';

/** The call of `set` has NX or an expiry, and the client has not sent it. */
export function dropsOptions(text: string, { line, calls }: ExecutedCommand): boolean {
  const sent = calls.find(([name]) => name === 'SET')?.slice(3);
  if (!sent || line === null || (/\bNX\b/i.test(sent.join()) && /\b[EP]X/i.test(sent.join()))) return false;
  const file = parseSource(text);
  const call = nodesIn(file.top, /^CallExpression$/).findLast(
    (node) => /\.set$/.test(textOf(file, node.firstChild)) && covers(text, node, line),
  );
  const written = withoutComments(parseSource(textOf(file, call)));
  const options = [...written.matchAll(/,\s*['"`](NX|EX|PX)['"`]\s*[,)]|[{,]\s*(NX(?=:\s*true)|EX|PX)\s*:/gi)];
  return options.some(([, word, key]) => !sent.some((one) => one.toUpperCase() === (word ?? key)?.toUpperCase()));
}

/** The line at which the code goes on after the command at `line` has failed, if a handler is around it. */
export function handlerLine(text: string, line: number | null): number | null {
  if (line === null) return null;
  const file = parseSource(text);
  const handlerOf = (node: Syntax): Syntax | null => {
    if (!node.firstChild || (node.name !== 'TryStatement' && !/\.\s*catch$/.test(textOf(file, node.firstChild))))
      return null;
    const guarded = node.getChild('Block') ?? node.firstChild;
    return covers(text, guarded, line) ? (node.getChild('CatchClause') ?? node.getChild('ArgList')) : null;
  };
  const handler = nodesIn(file.top, /^(TryStatement|CallExpression)$/)
    .flatMap((node) => handlerOf(node) ?? [])
    .findLast((node) => !node.getChild('Block')?.getChild('ThrowStatement'));
  if (!handler) return line;
  const grant = nodesIn(handler, /^ReturnStatement$/, functionNodes).find(
    (node) => !/^return\s*(false|null|undefined)?;?$/.test(textOf(file, node)),
  );
  return lineAt(text, (grant ?? handler).from);
}

const covers = (text: string, { from, to }: Syntax, line: number): boolean =>
  lineAt(text, from) <= line && line <= lineAt(text, to);
