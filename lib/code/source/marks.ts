// Adds a mark to the calls, answers and error handlers of compiled code, so that the sandbox can tell which have run.
import { argumentsOf } from './calls.ts';
import {
  childrenOf,
  errorIn,
  insertAt,
  nodesIn,
  type ParsedText,
  type Syntax,
  type TextEdit,
  textOf,
} from './syntax.ts';

/** Compiled code, before any edit. `path` is empty for the main file. */
export type CompiledFile = ParsedText & { readonly path: string };

/** The object in the sandbox whose keys are the marks that have run. */
export const marksName = '$ran';

/** Calls in a chain begin at the same place, so the end tells them apart. */
export const markOf = ({ path }: CompiledFile, { from, to }: Syntax): string =>
  `${path.replace(/\W/g, '_')}:${from}:${to}`;

export const returnedBy = (statement: Syntax): Syntax | undefined =>
  childrenOf(statement).find(({ name }) => name !== 'return' && name !== ';');

export const isYes = (file: ParsedText, value: Syntax | null): boolean => /^(true|.OK.)$/.test(textOf(file, value));

export const markedIn = ({ top }: ParsedText): readonly Syntax[] =>
  nodesIn(top, /^((Call|Assignment)Expression|(Return|Continue)Statement|CatchClause)$/);

/** A call's mark stands before its first argument, where it changes nothing. A handler's stands at its end. */
export function markEdits(file: CompiledFile): readonly TextEdit[] {
  if (errorIn(file)) return [];
  return markedIn(file).flatMap((node) => {
    const mark = `(${marksName}['${markOf(file, node)}']='')`;
    if (node.name === 'CatchClause') return insertAt(node.to - 1, `;${mark};`);
    if (node.name === 'ContinueStatement')
      return { from: node.from, to: node.to, text: `{${mark};${textOf(file, node)}}` };
    if (node.name === 'AssignmentExpression')
      return node.lastChild && isYes(file, node.lastChild) ? insertAt(node.lastChild.from, `${mark}?0:`) : [];
    const list = node.getChild('ArgList');
    const value = list ? argumentsOf(node)[0] : returnedBy(node);
    if (value && value.name !== 'Spread') return insertAt(value.from, `${mark}?0:`);
    return list ? insertAt(list.from + 1, `...${mark},`) : [];
  });
}

export const withoutMarks = (text: string): string => text.replace(/(\.\.\.)?\(\$ran\['[\w:]*'\]=''\)(\?0:|[,;])/g, '');
